"""Spells the scheduler's cases as API objects. Defaults and all interpretation are left to the product."""

from typing import Any

from simulation.kube.objects.meta import ObjectMeta, Resources
from simulation.kube.objects.node import ContainerImage, Node, NodeSpec, NodeStatus, Taint
from simulation.kube.objects.pod import (
    Container,
    ContainerPort,
    Pod,
    PodSpec,
    ResourceRequirements,
    Toleration,
)

Given = dict[str, Any]

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
API_NAMES = {
    "expressions": "matchExpressions",
    "fields": "matchFields",
    "op": "operator",
    "selector": "labelSelector",
}
GATES = {
    "match_label_keys": "match_label_keys_enabled",
    "node_affinity_policy": "node_inclusion_policy_enabled",
    "node_taints_policy": "node_inclusion_policy_enabled",
    "pod_level_requests": "pod_level_resources_enabled",
}
"""Each field's feature gate. An API server drops the field if the gate is off."""


def _stated(given: Given, gates: Given | None = None) -> Given:
    """Return the fields that are set and enabled."""
    return {
        key: value
        for key, value in given.items()
        if value is not None and (gates or {}).get(GATES.get(key, ""), True)
    }


def _json(given: Any) -> Any:
    """Return part of a case with the API's field names."""
    if isinstance(given, list):
        return [_json(each) for each in given]
    if not isinstance(given, dict):
        return given
    return {
        API_NAMES.get(key, key[0] + key.title().replace("_", "")[1:]): (
            value if key == "match_labels" else _json(value)
        )
        for key, value in _stated(given).items()
    }


def _affinity(given: Given, term: str) -> Given:
    preferred = [
        {"weight": each["weight"], term: _json(each)} for each in given.get("preferred") or ()
    ]
    required = _json(given.get("required"))
    if term == "preference" and required is not None:
        required = {"nodeSelectorTerms": required}
    return _stated({REQUIRED: required, PREFERRED: preferred})


def _resources(given: Given | None) -> Resources:
    rest = dict(given or {})
    named = [rest.pop(name, None) for name in ("cpu", "memory", "ephemeral-storage", "pods")]
    return Resources(*named, rest)


def _container(given: Given) -> Container:
    fields = ("host_ip", "host_port", "protocol")
    return Container(
        "app",
        given.get("image", ""),
        ports=tuple(
            ContainerPort(80, **{key: port[key] for key in fields if port.get(key)})
            for port in given.get("ports") or ()
        ),
        resources=ResourceRequirements(_resources(given.get("requests"))),
        restart_policy="Always" if given.get("sidecar") else None,
    )


def build_pod(given: Given, gates: Given | None = None) -> Pod:
    """Return the Pod that a case describes."""
    given = _stated(given, gates)
    requests = {
        name: f"{amount}m" if name == "cpu" else str(amount)
        for name, amount in given.get("pod_level_requests", {}).items()
    }
    meta = ObjectMeta(
        name=given["name"],
        namespace=given.get("namespace", ""),
        uid=given["name"],
        labels=given.get("labels", {}),
        deletion_timestamp=1 if given.get("terminating") else None,
    )
    spec = PodSpec(
        containers=tuple(map(_container, given.get("containers", ()))),
        init_containers=tuple(map(_container, given.get("init_containers", ()))),
        overhead=_resources(given.get("overhead")),
        node_name=given.get("node", ""),
        priority=given.get("priority"),
        tolerations=tuple(Toleration(**_stated(each)) for each in given.get("tolerations", ())),
        node_selector=given.get("node_selector", {}),
        affinity={
            "nodeAffinity": _affinity(given.get("node_affinity", {}), "preference"),
            "podAffinity": _affinity(given.get("pod_affinity", {}), "podAffinityTerm"),
            "podAntiAffinity": _affinity(given.get("pod_anti_affinity", {}), "podAffinityTerm"),
        },
        topology_spread_constraints=tuple(
            _json(_stated(each, gates)) for each in given.get("topology_spread", ())
        ),
        rest={"resources": {"requests": requests}, "volumes": given.get("volumes", [])},
    )
    return Pod(meta, spec=spec)


def build_node(given: Given) -> Node:
    """Return the Node that a case describes."""
    given = _stated(given)
    taints = tuple(Taint(**_stated(each)) for each in given.get("taints", ()))
    images = tuple(
        ContainerImage(tuple(each["names"]), each["size_bytes"]) for each in given.get("images", ())
    )
    return Node(
        ObjectMeta(name=given["name"], labels=given.get("labels", {})),
        spec=NodeSpec(taints=taints, unschedulable=given.get("unschedulable", False)),
        status=NodeStatus(allocatable=_resources(given.get("allocatable")), images=images),
    )
