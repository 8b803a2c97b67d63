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
UNREQUESTED: Amounts = {"cpu": DEFAULT_CPU_REQUEST, "memory": DEFAULT_MEMORY_REQUEST}
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


class ContainerRequests(Record):
    """The requests of each container in a pod."""

    containers: tuple[Amounts, ...] = ()
    init_containers: tuple[tuple[Amounts, bool], ...] = ()
    """In order, each with whether it is a sidecar."""
    overhead: Amounts = {}
    of_pod: Amounts = {}
    """Requests of the pod as a whole; they win over the sum."""


class Asked(Record):
    """What follows from a pod's containers alone, which thousands of pods share."""

    requests: Amounts
    scored_cpu: MilliCpu
    scored_memory: Bytes
    own_score: tuple[MilliCpu, Bytes] | None
    host_ports: tuple[HostPort, ...]
    images: tuple[str, ...]


def effective_requests(needs: ContainerRequests) -> Amounts:
    """Return a pod's peak request for each resource."""
    return _effective(needs, {})


def requests_of(pod: Pod) -> Amounts:
    """Return what has to be free on a node for a pod to fit."""
    return _asked(pod).requests


def non_zero_requests(needs: ContainerRequests) -> tuple[MilliCpu, Bytes]:
    """Return the CPU and memory that count on a pod's node, with defaults for missing container requests.

    If the pod has pod-level requests, a default applies only to a resource that nothing requests
    (getNonMissingContainerRequests).
    """
    missing = UNREQUESTED
    if any(map(is_pod_level_resource, needs.of_pod)):
        asked = _effective(needs, {})
        missing = {name: amount for name, amount in missing.items() if name not in asked}
    return _core(_effective(needs, missing))


def incoming_pod_requests(needs: ContainerRequests) -> tuple[MilliCpu, Bytes] | None:
    """Return the CPU and memory used to score the pod being scheduled, if they differ.

    The NodeResourcesFit score ignores pod-level requests (NewFit).
    """
    if not needs.of_pod:
        return None
    return _core(_effective(replace(needs, of_pod={}), UNREQUESTED))


def _core(amounts: Amounts) -> tuple[MilliCpu, Bytes]:
    return amounts.get("cpu", 0), amounts.get("memory", 0)


def _effective(needs: ContainerRequests, missing: Amounts) -> Amounts:
    running = peak_amounts(
        ({**missing, **own} for own in needs.containers),
        (({**missing, **own}, is_sidecar) for own, is_sidecar in needs.init_containers),
    )
    running.update(
        {
            resource: amount
            for resource, amount in needs.of_pod.items()
            if is_pod_level_resource(resource)
        }
    )
    add_amounts(running, needs.overhead)
    return running


def build_pod_info(pod: Pod, default_selector: Selector | None = None) -> PodInfo:
    """Convert a Pod to a PodInfo."""
    spec, meta = pod.spec, pod.metadata
    asked = _asked(pod)
    affinity = spec.affinity or {}
    of_nodes = affinity.get("nodeAffinity") or {}
    beside = affinity.get("podAffinity") or {}
    apart = affinity.get("podAntiAffinity") or {}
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
        requests=asked.requests,
        scored_cpu=asked.scored_cpu,
        scored_memory=asked.scored_memory,
        own_score=asked.own_score,
        host_ports=asked.host_ports,
        wants_devices=bool(pod.spec.rest.get("resourceClaims")),
        tolerations=spec.tolerations,
        node_selector=spec.node_selector,
        required_nodes=required_node_terms(spec.affinity),
        preferred_nodes=tuple(
            (int(each["weight"]), parse_node_term(each.get("preference") or {}))
            for each in of_nodes.get(PREFERRED) or ()
        ),
        required_affinity=_required(beside, pod),
        required_anti_affinity=_required(apart, pod),
        preferred_affinity=_preferred(beside, pod),
        preferred_anti_affinity=_preferred(apart, pod),
        spread=tuple(_constraint(each, pod) for each in spec.topology_spread_constraints),
        default_selector=default_selector,
        images=asked.images + _volume_images(pod),
        claims=claim_names(pod),
    )


def _volume_images(pod: Pod) -> tuple[str, ...]:
    sources = (each.get("image") or {} for each in pod.spec.rest.get("volumes") or ())
    return tuple(each["reference"] for each in sources if each.get("reference"))


def started_at(pod: Pod) -> Instant:
    """Return when a kubelet took a pod up."""
    since = pod.status.start_time
    return NOT_STARTED if since is None else since


def _asked(pod: Pod) -> Asked:
    spec = with_scheduling_requests(pod).spec
    return _asked_by(
        spec.init_containers, spec.containers, spec.overhead, spec.rest.get("resources")
    )


@memoize_by_identity
def _asked_by(
    init_containers: tuple[Container, ...],
    containers: tuple[Container, ...],
    overhead: Resources | None,
    of_pod: dict[str, Any] | None,
) -> Asked:
    needs = ContainerRequests(
        tuple(amounts_of(each.resources.requests) for each in containers),
        tuple(
            (amounts_of(each.resources.requests), each.restart_policy == "Always")
            for each in init_containers
        ),
        amounts_of(overhead) if overhead else {},
        parse_quantities((of_pod or {}).get("requests")),
    )
    return Asked(
        effective_requests(needs),
        *non_zero_requests(needs),
        incoming_pod_requests(needs),
        _host_ports(init_containers, containers),
        tuple(each.image for each in init_containers + containers),
    )


def amounts_of(resources: Resources) -> Amounts:
    """Return the amounts that are set, by the resource's name."""
    named = {
        "cpu": resources.cpu,
        "memory": resources.memory,
        "ephemeral-storage": resources.ephemeral_storage,
        "pods": resources.pods,
    }
    return {
        **{name: amount for name, amount in named.items() if amount is not None},
        **resources.extended,
    }


def _host_ports(
    init_containers: tuple[Container, ...], containers: tuple[Container, ...]
) -> tuple[HostPort, ...]:
    sidecars = tuple(each for each in init_containers if each.restart_policy == "Always")
    return tuple(
        (port.host_ip or ANY_ADDRESS, port.protocol, port.host_port)
        for each in sidecars + containers
        for port in each.ports
        if port.host_port
    )


def _selector(given: dict[str, Any] | None) -> Selector | None:
    return None if given is None else parse_selector(given)


def _with_keys(given: dict[str, Any], pod: Pod) -> Selector | None:
    selector = _selector(given.get("labelSelector"))
    if selector is None:
        return None
    labels = pod.metadata.labels
    same = [key for key in given.get("matchLabelKeys") or () if key in labels]
    other = [key for key in given.get("mismatchLabelKeys") or () if key in labels]
    extra = [Requirement(key, "In", (labels[key],)) for key in same]
    extra += [Requirement(key, "NotIn", (labels[key],)) for key in other]
    return Selector(selector.requirements + tuple(extra))


def _affinity_term(given: dict[str, Any], pod: Pod) -> AffinityTerm:
    namespaces = tuple(given.get("namespaces") or ())
    namespace_selector = _selector(given.get("namespaceSelector"))
    if not namespaces and namespace_selector is None:
        namespaces = (pod.metadata.namespace,)
    return AffinityTerm(
        given["topologyKey"], _with_keys(given, pod), namespaces, namespace_selector
    )


def _required(given: dict[str, Any], pod: Pod) -> tuple[AffinityTerm, ...]:
    return tuple(_affinity_term(each, pod) for each in given.get(REQUIRED_DURING_SCHEDULING) or ())


def _preferred(given: dict[str, Any], pod: Pod) -> tuple[tuple[int, AffinityTerm], ...]:
    return tuple(
        (int(each["weight"]), _affinity_term(each["podAffinityTerm"], pod))
        for each in given.get(PREFERRED) or ()
    )


def _constraint(given: dict[str, Any], pod: Pod) -> SpreadConstraint:
    return SpreadConstraint(
        given["topologyKey"],
        int(given["maxSkew"]),
        _with_keys(given, pod),
        given.get("whenUnsatisfiable", "DoNotSchedule") == "DoNotSchedule",
        int(given.get("minDomains") or 1),
        given.get("nodeAffinityPolicy", "Honor") == "Honor",
        given.get("nodeTaintsPolicy", "Ignore") == "Honor",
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

    __slots__ = ("_known",)

    def __init__(self) -> None:
        self._known: tuple[Pod, PodInfo, int | None, LabelSelector | None] | None = None

    def info(self, pod: Pod, view: View) -> PodInfo:
        """Return what the scheduler keeps in mind about a pod, with its default selector."""
        services, wanted = view.changed_at("Service"), _owner_selector(pod, view)
        if self._known is not None and services is not None:
            other, info, version, selector = self._known
            if version == services and selector is wanted and _are_siblings(pod, other):
                return replace(info, name=pod.metadata.name, uid=pod.metadata.uid)
        info = build_pod_info(pod, default_selector(pod, view))
        # The claims of a pod may bear its name.
        self._known = None if info.claims else (pod, info, services, wanted)
        return info


def _are_siblings(pod: Pod, other: Pod) -> bool:
    mine, theirs = pod.metadata, other.metadata
    return (
        pod.spec is other.spec
        and pod.status is other.status
        and mine.labels == theirs.labels
        and mine.namespace == theirs.namespace
        and mine.deletion_timestamp is theirs.deletion_timestamp is None
    )


def _owner_selector(pod: Pod, view: View) -> LabelSelector | None:
    """Return what the owner of a pod selects, if its pods are to be spread."""
    owner = next((each for each in pod.metadata.owner_references if each.controller), None)
    if owner is None or owner.kind not in KINDS or not KINDS[owner.kind].scalable:
        return None
    found = view.get(owner.kind, f"{pod.metadata.namespace}/{owner.name}")
    return as_selector(getattr(getattr(found, "spec", None), "selector", None))


def default_selector(pod: Pod, view: View) -> Selector | None:
    """Return the labels that all pods of the same Services and the same owner have."""
    merged: dict[str, str] = {}
    for service in view.list(Service):
        assert isinstance(service, Service), f"{service} is no Service"
        wanted = service.spec.selector
        labels = pod.metadata.labels
        if (
            service.metadata.namespace == pod.metadata.namespace
            and wanted
            and all(labels.get(key) == wanted[key] for key in wanted)
        ):
            merged.update(wanted)
    selector = selector_from_labels(merged)
    wanted_by_owner = _owner_selector(pod, view)
    if wanted_by_owner is not None:
        selector = Selector(selector.requirements + _compiled(wanted_by_owner).requirements)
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
