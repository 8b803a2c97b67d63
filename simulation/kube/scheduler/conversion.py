"""Conversion from API objects to the scheduler's PodInfo, NodeInfo and BudgetInfo."""

from typing import Any

from msgspec.structs import replace

from simulation.kernel.memoize import memoize_by_identity
from simulation.kernel.records import Record
from simulation.kernel.units import Bytes, Instant, MilliCpu
from simulation.kube.objects.kinds import KINDS
from simulation.kube.objects.meta import LabelSelector, Resources, as_selector
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.service import Service
from simulation.kube.rules.label_selectors import (
    REQUIRED_DURING_SCHEDULING,
    AffinityTerm,
    Requirement,
    Selector,
    SpreadConstraint,
    parse_node_term,
    parse_selector,
    required_node_terms,
    selector_from_labels,
)
from simulation.kube.rules.pod_resources import (
    is_pod_level_resource,
    parse_quantities,
    with_scheduling_requests,
)
from simulation.kube.rules.pods import is_sidecar
from simulation.kube.rules.resource_list import add_amounts, peak_amounts
from simulation.kube.rules.volumes import claim_names
from simulation.kube.scheduler.framework import (
    ANY_ADDRESS,
    DEFAULT_CPU_REQUEST,
    DEFAULT_MEMORY_REQUEST,
    NOT_STARTED,
    BudgetInfo,
    HostPort,
    NodeInfo,
    PodInfo,
)
from simulation.kube.scheduler.plugins.image_locality import normalize_image_name
from simulation.kube.store.view import View

Amounts = dict[str, int]
DEFAULT_REQUESTS: Amounts = {"cpu": DEFAULT_CPU_REQUEST, "memory": DEFAULT_MEMORY_REQUEST}
"""The requests that scoring assumes for a container that sets none."""
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


class ContainerRequests(Record):
    """The requests of each container in a pod."""

    containers: tuple[Amounts, ...] = ()
    init_containers: tuple[tuple[Amounts, bool], ...] = ()
    """Each init container's requests, and whether it's a sidecar."""
    overhead: Amounts = {}
    pod_level: Amounts = {}
    """Pod-level requests, which override the containers' total."""


class PodRequirements(Record):
    """Values derived from a pod's containers. Thousands of pods from one template share one instance."""

    requests: Amounts
    scored_cpu: MilliCpu
    scored_memory: Bytes
    incoming_requests: tuple[MilliCpu, Bytes] | None
    host_ports: tuple[HostPort, ...]
    images: tuple[str, ...]


def effective_requests(requests: ContainerRequests) -> Amounts:
    """Return a pod's peak request for each resource."""
    return _sum_requests(requests, {})


def requests_of(pod: Pod) -> Amounts:
    """Return the resources that a pod needs on a node."""
    return _pod_requirements(pod).requests


def non_zero_requests(requests: ContainerRequests) -> tuple[MilliCpu, Bytes]:
    """Return the CPU and memory that count on a pod's node, with defaults for missing container requests.

    If the pod has pod-level requests, a default applies only to a resource that nothing requests
    (getNonMissingContainerRequests).
    """
    defaults = DEFAULT_REQUESTS
    if any(map(is_pod_level_resource, requests.pod_level)):
        requested = _sum_requests(requests, {})
        defaults = {name: amount for name, amount in defaults.items() if name not in requested}
    return _cpu_and_memory(_sum_requests(requests, defaults))


def incoming_pod_requests(requests: ContainerRequests) -> tuple[MilliCpu, Bytes] | None:
    """Return the CPU and memory used to score the pod being scheduled, if they differ.

    The NodeResourcesFit score ignores pod-level requests (NewFit).
    """
    if not requests.pod_level:
        return None
    return _cpu_and_memory(_sum_requests(replace(requests, pod_level={}), DEFAULT_REQUESTS))


def _cpu_and_memory(amounts: Amounts) -> tuple[MilliCpu, Bytes]:
    return amounts.get("cpu", 0), amounts.get("memory", 0)


def _sum_requests(requests: ContainerRequests, defaults: Amounts) -> Amounts:
    totals = peak_amounts(
        ({**defaults, **container_requests} for container_requests in requests.containers),
        (
            ({**defaults, **container_requests}, keeps_running)
            for container_requests, keeps_running in requests.init_containers
        ),
    )
    totals.update(
        {
            resource: amount
            for resource, amount in requests.pod_level.items()
            if is_pod_level_resource(resource)
        }
    )
    add_amounts(totals, requests.overhead)
    return totals


def build_pod_info(pod: Pod, default_selector: Selector | None = None) -> PodInfo:
    """Convert a Pod to a PodInfo."""
    spec, meta = pod.spec, pod.metadata
    requirements = _pod_requirements(pod)
    affinity = spec.affinity or {}
    node_affinity = affinity.get("nodeAffinity") or {}
    pod_affinity = affinity.get("podAffinity") or {}
    anti_affinity = affinity.get("podAntiAffinity") or {}
    return PodInfo(
        name=meta.name,
        namespace=meta.namespace,
        uid=meta.uid,
        labels=meta.labels,
        node_name=spec.node_name,
        priority=spec.priority or 0,
        started=started_at(pod),
        terminating=meta.deletion_timestamp is not None,
        never_preempts=spec.preemption_policy == "Never",
        requests=requirements.requests,
        scored_cpu=requirements.scored_cpu,
        scored_memory=requirements.scored_memory,
        incoming_requests=requirements.incoming_requests,
        host_ports=requirements.host_ports,
        has_resource_claims=bool(pod.spec.rest.get("resourceClaims")),
        tolerations=spec.tolerations,
        node_selector=spec.node_selector,
        required_nodes=required_node_terms(spec.affinity),
        preferred_nodes=tuple(
            (int(each["weight"]), parse_node_term(each.get("preference") or {}))
            for each in node_affinity.get(PREFERRED) or ()
        ),
        required_affinity=_required_terms(pod_affinity, pod),
        required_anti_affinity=_required_terms(anti_affinity, pod),
        preferred_affinity=_preferred_terms(pod_affinity, pod),
        preferred_anti_affinity=_preferred_terms(anti_affinity, pod),
        spread=tuple(_spread_constraint(each, pod) for each in spec.topology_spread_constraints),
        default_selector=default_selector,
        images=requirements.images + _volume_images(pod),
        claims=claim_names(pod),
    )


def _volume_images(pod: Pod) -> tuple[str, ...]:
    sources = (each.get("image") or {} for each in pod.spec.rest.get("volumes") or ())
    return tuple(each["reference"] for each in sources if each.get("reference"))


def started_at(pod: Pod) -> Instant:
    """Return a pod's start time, or NOT_STARTED if no kubelet has accepted it yet."""
    since = pod.status.start_time
    return NOT_STARTED if since is None else since


def _pod_requirements(pod: Pod) -> PodRequirements:
    spec = with_scheduling_requests(pod).spec
    return _container_requirements(
        spec.init_containers, spec.containers, spec.overhead, spec.rest.get("resources")
    )


@memoize_by_identity
def _container_requirements(
    init_containers: tuple[Container, ...],
    containers: tuple[Container, ...],
    overhead: Resources | None,
    pod_resources: dict[str, Any] | None,
) -> PodRequirements:
    requests = ContainerRequests(
        tuple(amounts_of(each.resources.requests) for each in containers),
        tuple((amounts_of(each.resources.requests), is_sidecar(each)) for each in init_containers),
        amounts_of(overhead) if overhead else {},
        parse_quantities((pod_resources or {}).get("requests")),
    )
    return PodRequirements(
        effective_requests(requests),
        *non_zero_requests(requests),
        incoming_pod_requests(requests),
        _host_ports(init_containers, containers),
        tuple(each.image for each in init_containers + containers),
    )


def amounts_of(resources: Resources) -> Amounts:
    """Return the amounts that are set, by resource name."""
    standard_amounts = {
        "cpu": resources.cpu,
        "memory": resources.memory,
        "ephemeral-storage": resources.ephemeral_storage,
        "pods": resources.pods,
    }
    return {
        **{name: amount for name, amount in standard_amounts.items() if amount is not None},
        **resources.extended,
    }


def _host_ports(
    init_containers: tuple[Container, ...], containers: tuple[Container, ...]
) -> tuple[HostPort, ...]:
    sidecars = tuple(each for each in init_containers if is_sidecar(each))
    return tuple(
        (port.host_ip or ANY_ADDRESS, port.protocol, port.host_port)
        for each in sidecars + containers
        for port in each.ports
        if port.host_port
    )


def _selector(raw: dict[str, Any] | None) -> Selector | None:
    return None if raw is None else parse_selector(raw)


def _selector_with_label_keys(raw: dict[str, Any], pod: Pod) -> Selector | None:
    selector = _selector(raw.get("labelSelector"))
    if selector is None:
        return None
    labels = pod.metadata.labels
    match_keys = [key for key in raw.get("matchLabelKeys") or () if key in labels]
    mismatch_keys = [key for key in raw.get("mismatchLabelKeys") or () if key in labels]
    extra = [Requirement(key, "In", (labels[key],)) for key in match_keys]
    extra += [Requirement(key, "NotIn", (labels[key],)) for key in mismatch_keys]
    return Selector(selector.requirements + tuple(extra))


def _affinity_term(raw: dict[str, Any], pod: Pod) -> AffinityTerm:
    namespaces = tuple(raw.get("namespaces") or ())
    namespace_selector = _selector(raw.get("namespaceSelector"))
    if not namespaces and namespace_selector is None:
        namespaces = (pod.metadata.namespace,)
    return AffinityTerm(
        raw["topologyKey"], _selector_with_label_keys(raw, pod), namespaces, namespace_selector
    )


def _required_terms(raw: dict[str, Any], pod: Pod) -> tuple[AffinityTerm, ...]:
    return tuple(_affinity_term(each, pod) for each in raw.get(REQUIRED_DURING_SCHEDULING) or ())


def _preferred_terms(raw: dict[str, Any], pod: Pod) -> tuple[tuple[int, AffinityTerm], ...]:
    return tuple(
        (int(each["weight"]), _affinity_term(each["podAffinityTerm"], pod))
        for each in raw.get(PREFERRED) or ()
    )


def _spread_constraint(raw: dict[str, Any], pod: Pod) -> SpreadConstraint:
    return SpreadConstraint(
        topology_key=raw["topologyKey"],
        max_skew=int(raw["maxSkew"]),
        selector=_selector_with_label_keys(raw, pod),
        hard=raw.get("whenUnsatisfiable", "DoNotSchedule") == "DoNotSchedule",
        min_domains=int(raw.get("minDomains") or 1),
        honor_affinity=raw.get("nodeAffinityPolicy", "Honor") == "Honor",
        honor_taints=raw.get("nodeTaintsPolicy", "Ignore") == "Honor",
    )


def update_node_info(node: Node, info: NodeInfo) -> None:
    """Update a NodeInfo from its Node, keeping its pods."""
    info.labels = node.metadata.labels
    info.taints = node.spec.taints
    info.unschedulable = node.spec.unschedulable
    info.allocatable = amounts_of(node.status.allocatable)
    info.images = {
        normalize_image_name(name): image.size_bytes
        for image in node.status.images
        for name in image.names
    }


class PodInfoCache:
    """Caches the last PodInfo, to reuse it for the next pod of the same template.

    Unscheduled pods of one template differ only in name and UID.
    """

    __slots__ = ("_last",)

    def __init__(self) -> None:
        self._last: tuple[Pod, PodInfo, int | None, LabelSelector | None] | None = None

    def info(self, pod: Pod, view: View) -> PodInfo:
        """Return a pod's PodInfo, including its default spreading selector."""
        services_version, owner_selector = view.changed_at("Service"), _owner_selector(pod, view)
        if self._last is not None and services_version is not None:
            other, info, version, selector = self._last
            if (
                version == services_version
                and selector is owner_selector
                and _are_siblings(pod, other)
            ):
                return replace(info, name=pod.metadata.name, uid=pod.metadata.uid)
        info = build_pod_info(pod, default_selector(pod, view))
        # Don't cache a pod with claims, because their names may include the pod's name.
        self._last = None if info.claims else (pod, info, services_version, owner_selector)
        return info


def _are_siblings(pod: Pod, other: Pod) -> bool:
    pod_meta, other_meta = pod.metadata, other.metadata
    return (
        pod.spec is other.spec
        and pod.status is other.status
        and pod_meta.labels == other_meta.labels
        and pod_meta.namespace == other_meta.namespace
        and pod_meta.deletion_timestamp is None
        and other_meta.deletion_timestamp is None
    )


def _owner_selector(pod: Pod, view: View) -> LabelSelector | None:
    """Return the selector of a pod's controller, if default spreading applies to that kind."""
    owner = next((each for each in pod.metadata.owner_references if each.controller), None)
    if owner is None or owner.kind not in KINDS or not KINDS[owner.kind].scalable:
        return None
    controller = view.get(owner.kind, f"{pod.metadata.namespace}/{owner.name}")
    return as_selector(getattr(getattr(controller, "spec", None), "selector", None))


def default_selector(pod: Pod, view: View) -> Selector | None:
    """Return the selector for default spreading, merged from the pod's Services and its controller."""
    merged: dict[str, str] = {}
    for service in view.list(Service):
        assert isinstance(service, Service), f"{service} is no Service"
        service_selector = service.spec.selector
        labels = pod.metadata.labels
        if (
            service.metadata.namespace == pod.metadata.namespace
            and service_selector
            and all(labels.get(key) == service_selector[key] for key in service_selector)
        ):
            merged.update(service_selector)
    selector = selector_from_labels(merged)
    owner_selector = _owner_selector(pod, view)
    if owner_selector is not None:
        selector = Selector(selector.requirements + _compiled(owner_selector).requirements)
    return selector if selector.requirements else None


@memoize_by_identity
def _compiled(selector: LabelSelector) -> Selector:
    expressions = tuple(
        Requirement(each.key, each.operator, each.values) for each in selector.match_expressions
    )
    return Selector(selector_from_labels(selector.match_labels).requirements + expressions)


def build_budget_info(budget: PodDisruptionBudget) -> BudgetInfo:
    """Convert a PodDisruptionBudget to a BudgetInfo."""
    status = budget.status
    return BudgetInfo(
        budget.metadata.namespace,
        _compiled(budget.spec.selector or LabelSelector()),
        status.disruptions_allowed,
        tuple(sorted(status.disrupted_pods)),
    )
