"""Pod-level resources and in-place resize.

Pod-level resources are shared by all containers, in addition to each container's own. Follows
k8s.io/component-helpers/resource (helpers.go, IsSupportedPodLevelResource).
"""

from collections.abc import Mapping
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from simulation.formats import quantities
from simulation.kube.objects.meta import Resources
from simulation.kube.objects.pod import Container, ContainerStatus, Pod, ResourceRequirements

Amounts = dict[str, int]
RESIZABLE = ("cpu", "memory")
"""What can be changed of a container that runs."""


def is_pod_level_resource(resource: str) -> bool:
    """Return whether a resource can be set at the pod level."""
    return resource in ("cpu", "memory") or resource.startswith("hugepages-")


def parse_quantities(given: Mapping[str, Any] | None) -> Amounts:
    """Parse quantities: CPU in millicores, everything else in whole units."""
    return {
        name: quantities.milli_value(text) if name == "cpu" else quantities.int_value(text)
        for name, text in (given or {}).items()
        if is_pod_level_resource(name)
    }


def pod_level_resources(pod: Pod) -> tuple[Amounts, Amounts]:
    """Return a pod's pod-level requests and limits."""
    given = pod.spec.rest.get("resources")
    if not given:
        return {}, {}
    return parse_quantities(given.get("requests")), parse_quantities(given.get("limits"))


def with_container_resources(pod: Pod, amounts: Mapping[str, ResourceRequirements]) -> Pod:
    """Return a copy of a pod with different container resources."""

    def given(containers: tuple[Container, ...]) -> tuple[Container, ...]:
        return tuple(
            replace(each, resources=amounts.get(each.name, each.resources)) for each in containers
        )

    spec = pod.spec
    changed = {
        "containers": given(spec.containers),
        "init_containers": given(spec.init_containers),
    }
    return replace(pod, spec=replace(spec, **changed))


def has_pending_resize(pod: Pod) -> bool:
    """Return whether a pod's spec differs from the resources that its containers have."""
    # A loop, for it is asked of every pod before and after each change.
    for each in _statuses(pod):  # noqa: SIM110
        if each.resources is not UNSET:
            return True
    return False


def with_actual_resources(pod: Pod) -> Pod:
    """Return a copy of a pod whose spec has the resources that its containers have now."""
    if not has_pending_resize(pod):
        return pod
    has = {each.name: each.resources for each in _statuses(pod) if each.resources is not UNSET}
    return with_container_resources(pod, has)


def with_scheduling_requests(pod: Pod) -> Pod:
    """Return a copy of a pod with the requests that the scheduler counts: the larger of desired and actual.

    An infeasible resize isn't counted (determineContainerReqs).
    """
    if not has_pending_resize(pod):
        return pod
    is_infeasible = any(
        each.type == "PodResizePending" and each.reason == "Infeasible"
        for each in pod.status.conditions
    )
    asked = {each.name: each.resources for each in pod.spec.init_containers + pod.spec.containers}
    amounts = {}
    for each in _statuses(pod):
        if each.resources is UNSET or each.allocated_resources is UNSET:
            continue
        several = [each.resources.requests, each.allocated_resources]
        several += [] if is_infeasible else [asked[each.name].requests]
        amounts[each.name] = replace(each.resources, requests=_most(several))
    return with_container_resources(pod, amounts)


def _statuses(pod: Pod) -> tuple[ContainerStatus, ...]:
    return pod.status.container_statuses + pod.status.init_container_statuses


def _most(several: list[Resources]) -> Resources:
    most = {
        name: max((getattr(each, name) or 0 for each in several), default=0) for name in RESIZABLE
    }
    return replace(several[0], **most)
