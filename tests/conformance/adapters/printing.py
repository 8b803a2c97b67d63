"""Asks the printers for the rows of printing.json."""

from typing import Any

from simulation.kernel.units import SECOND
from simulation.kube.api.printing import tables
from simulation.kube.objects.autoscaling import (
    CrossVersionObjectReference,
    HorizontalPodAutoscaler,
    HorizontalPodAutoscalerSpec,
    HorizontalPodAutoscalerStatus,
)
from simulation.kube.objects.meta import Condition, LabelSelector, ObjectMeta
from simulation.kube.objects.node import Node, NodeAddress, NodeSpec, NodeStatus, NodeSystemInfo
from simulation.kube.objects.pod import (
    Container,
    ContainerState,
    ContainerStateRunning,
    ContainerStateTerminated,
    ContainerStateWaiting,
    ContainerStatus,
    Pod,
    PodIP,
    PodReadinessGate,
    PodSpec,
    PodStatus,
    PodTemplateSpec,
)
from simulation.kube.objects.service import (
    Endpoint,
    EndpointPort,
    EndpointSlice,
    LoadBalancerIngress,
    LoadBalancerStatus,
    Service,
    ServicePort,
    ServiceSpec,
    ServiceStatus,
)
from simulation.kube.objects.workload import (
    DaemonSet,
    DaemonSetSpec,
    DaemonSetStatus,
    Deployment,
    DeploymentSpec,
    DeploymentStatus,
    Job,
    JobSpec,
    JobStatus,
    ReplicaSet,
    ReplicaSetSpec,
    ReplicaSetStatus,
    StatefulSet,
    StatefulSetSpec,
    StatefulSetStatus,
)
from simulation.kube.rules import ages

NOW = 10_000_000_000 * SECOND
Given = dict[str, Any]


def _ago(age_s: float | None) -> int | None:
    return None if age_s is None else NOW - round(age_s * SECOND)


def _meta(given: Given) -> ObjectMeta:
    return ObjectMeta(
        name=given["name"],
        labels=given.get("labels") or {},
        creation_timestamp=_ago(given.get("created_age_s")),
        deletion_timestamp=NOW if given.get("deleting") else None,
    )


def _cells(obj: Any, wide: bool = False) -> dict[str, Any]:
    names = [each.name.lower() for each in tables.table_columns(type(obj).__name__)]
    keys = [name.replace("-", "_").replace(" ", "_").replace("(s)", "s") for name in names]
    keys = [ALIASES.get(key, key) for key in keys]
    return {"cells": dict(zip(keys, tables.table_row(obj, NOW, wide=wide), strict=True))}


ALIASES = {
    "addresstype": "address_type",
    "container_runtime": "runtime",
    "kernel_version": "kernel",
    "minpods": "min_pods",
    "maxpods": "max_pods",
    "up_to_date": "up_to_date",
}


def _state(given: Given) -> ContainerState:
    if "running" in given:
        return ContainerState(running=ContainerStateRunning())
    if "waiting" in given:
        return ContainerState(waiting=ContainerStateWaiting(given["waiting"].get("reason", "")))
    if "terminated" in given:
        ended = given["terminated"]
        return ContainerState(
            terminated=ContainerStateTerminated(
                ended.get("exit_code", 0), ended.get("signal", 0), ended.get("reason", "")
            )
        )
    return ContainerState()


def _status(given: Given) -> ContainerStatus:
    last = ContainerState()
    if given.get("last_terminated_age_s") is not None:
        ended = ContainerStateTerminated(finished_at=_ago(given["last_terminated_age_s"]))
        last = ContainerState(terminated=ended)
    return ContainerStatus(
        given["name"],
        _state(given["state"]),
        last,
        given["ready"],
        given["restarts"],
        started=given.get("started"),
    )


def _conditions(given: Given) -> tuple[Condition, ...]:
    return tuple(
        Condition(each["type"], each["status"], each.get("reason", ""))
        for each in given.get("conditions", ())
    )


def pod_row(given: Given) -> Given:
    pod = given["pod"]
    spec = PodSpec(
        containers=tuple(Container(f"c{n}") for n in range(pod["containers"])),
        init_containers=tuple(
            Container(each["name"], restart_policy="Always" if each.get("sidecar") else None)
            for each in pod["init_containers"]
        ),
        node_name=pod.get("node") or "",
        readiness_gates=tuple(map(PodReadinessGate, pod.get("readiness_gates") or ())),
    )
    status = PodStatus(
        phase=pod["phase"],
        reason=pod.get("status_reason") or "",
        conditions=_conditions(pod),
        container_statuses=tuple(map(_status, pod["statuses"])),
        init_container_statuses=tuple(map(_status, pod["init_statuses"])),
        pod_ips=tuple(map(PodIP, pod.get("ips") or ())),
        nominated_node_name=pod.get("nominated_node") or "",
    )
    return _cells(Pod(metadata=_meta(pod), spec=spec, status=status))


def node_row(given: Given) -> Given:
    node = given["node"]
    info = NodeSystemInfo(
        architecture=node["arch"],
        kubelet_version=node["kubelet_version"],
        os_image=node["os_image"],
        kernel_version=node["kernel"],
        container_runtime_version=node["runtime"],
    )
    addresses = tuple(NodeAddress(each["type"], each["address"]) for each in node["addresses"])
    status = NodeStatus(conditions=_conditions(node), addresses=addresses, node_info=info)
    spec = NodeSpec(unschedulable=node["unschedulable"])
    return _cells(Node(metadata=_meta(node), spec=spec, status=status))


def _template(given: Given) -> PodTemplateSpec:
    containers = tuple(Container(each["name"], each["image"]) for each in given["template"])
    return PodTemplateSpec(spec=PodSpec(containers=containers))


def _selector(given: Given) -> LabelSelector:
    return LabelSelector(given.get("selector") or {})


def deployment_row(given: Given) -> Given:
    spec = DeploymentSpec(
        replicas=given["desired"], selector=_selector(given), template=_template(given)
    )
    status = DeploymentStatus(
        replicas=given["replicas"],
        updated_replicas=given["updated"],
        ready_replicas=given["ready"],
        available_replicas=given["available"],
    )
    return _cells(Deployment(metadata=_meta(given), spec=spec, status=status))


def replicaset_row(given: Given) -> Given:
    spec = ReplicaSetSpec(given["desired"], _selector(given), _template(given))
    status = ReplicaSetStatus(replicas=given["replicas"], ready_replicas=given["ready"])
    return _cells(ReplicaSet(metadata=_meta(given), spec=spec, status=status))


def statefulset_row(given: Given) -> Given:
    spec = StatefulSetSpec(given["desired"], template=_template(given))
    status = StatefulSetStatus(given["replicas"], given["ready"])
    return _cells(StatefulSet(metadata=_meta(given), spec=spec, status=status))


def daemonset_row(given: Given) -> Given:
    status = DaemonSetStatus(
        current_number_scheduled=given["current"],
        desired_number_scheduled=given["desired"],
        number_ready=given["ready"],
        number_available=given["available"],
        updated_number_scheduled=given["updated"],
    )
    spec = DaemonSetSpec(_selector(given), _template(given))
    return _cells(DaemonSet(metadata=_meta(given), spec=spec, status=status))


def _service(given: Given) -> Service:
    addresses = given["cluster_ips"]
    spec = ServiceSpec(
        selector=given["selector"],
        ports=tuple(
            ServicePort(each["port"], protocol=each["protocol"], node_port=each["node_port"])
            for each in given["ports"]
        ),
        type=given["type"],
        cluster_ip=addresses[0] if addresses else "",
        external_name=given["external_name"],
        external_ips=tuple(given["external_ips"]),
    )
    balancer = LoadBalancerStatus(tuple(LoadBalancerIngress(ip) for ip in given["lb_ingress"]))
    return Service(metadata=_meta(given), spec=spec, status=ServiceStatus(balancer))


def service_row(given: Given) -> Given:
    if given["selector"] and given["lb_ingress"]:
        # Upstream's table asks these rows with the wide option, which the case does not carry.
        return service_row_wide(given)
    return _cells(_service(given))


def service_row_wide(given: Given) -> Given:
    return _cells(_service(given), wide=True)


def endpointslice_row(given: Given) -> Given:
    slice = EndpointSlice(
        metadata=_meta(given),
        address_type=given["address_type"],
        ports=tuple(EndpointPort(port=port) for port in given["ports"]),
        endpoints=tuple(Endpoint(tuple(each["addresses"])) for each in given["endpoints"]),
    )
    return _cells(slice)


def job_row(given: Given) -> Given:
    spec = JobSpec(completions=given["completions"], parallelism=given["parallelism"])
    status = JobStatus(
        succeeded=given["succeeded"],
        start_time=_ago(given["start_age_s"]),
        completion_time=_ago(given["completed_age_s"]),
        conditions=_conditions(given),
    )
    return _cells(Job(metadata=_meta(given), spec=spec, status=status))


def _target(given: Given) -> Given:
    names = {
        "value": "value",
        "average_value": "averageValue",
        "average_utilization": "averageUtilization",
        "type": "type",
    }
    return {names[key]: value for key, value in given.items() if value is not None}


def _source(kind: str) -> str:
    return kind[:1].lower() + kind[1:]


def hpa_row(given: Given) -> Given:
    kind, name = given["target_ref"].split("/")
    metrics = tuple(
        {
            "type": each["source"],
            _source(each["source"]): {"name": each["name"], "target": _target(each["target"])},
        }
        for each in given["metrics"]
    )
    current = [
        {"type": each["source"], _source(each["source"]): {"current": _target(each["current"])}}
        for each in given["current_metrics"]
    ]
    spec = HorizontalPodAutoscalerSpec(
        CrossVersionObjectReference(kind, name), given["min"], given["max"], metrics
    )
    status = HorizontalPodAutoscalerStatus(
        current_replicas=given["current_replicas"], current_metrics=tuple(current)
    )
    return _cells(HorizontalPodAutoscaler(metadata=_meta(given), spec=spec, status=status))


def age(given: Given) -> Given:
    return {"text": ages.human_duration(_whole(given["seconds"]))}


def _whole(seconds: float) -> int:
    return int(seconds)


def age_since(given: Given) -> Given:
    return {"text": ages.format_age_since(_ago(given["timestamp_age_s"]), NOW)}


ADAPTERS = {
    "pod_row": pod_row,
    "pod_row_wide": pod_row,
    "node_row": node_row,
    "node_row_wide": node_row,
    "deployment_row": deployment_row,
    "deployment_row_wide": deployment_row,
    "replicaset_row": replicaset_row,
    "replicaset_row_wide": replicaset_row,
    "statefulset_row": statefulset_row,
    "statefulset_row_wide": statefulset_row,
    "daemonset_row": daemonset_row,
    "daemonset_row_wide": daemonset_row,
    "service_row": service_row,
    "service_row_wide": service_row_wide,
    "endpointslice_row": endpointslice_row,
    "hpa_row": hpa_row,
    "job_row": job_row,
    "age": age,
    "age_since": age_since,
}
