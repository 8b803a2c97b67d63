"""Pod readiness and resource requests, as the autoscaler reads them."""

from collections.abc import Sequence

from simulation.formats import quantities
from simulation.kube.objects.meta import Resources
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.autoscaling.replica_calculator import CPU, MetricsError, Milli, PodState
from simulation.kube.rules.pods import get_condition, is_sidecar, is_terminating


def to_pod_state(pod: Pod) -> PodState:
    """Return the fields of a pod that the autoscaler uses."""
    ready = get_condition(pod, "Ready")
    return PodState(
        name=pod.metadata.name,
        phase=pod.status.phase,
        ready=ready.status if ready is not None else None,
        ready_changed=(ready.last_transition_time or 0) if ready is not None else 0,
        started=pod.status.start_time,
        is_terminating=is_terminating(pod),
    )


def calculate_requests(pods: Sequence[Pod], resource: str, container: str = "") -> dict[str, Milli]:
    """Return each pod's request for a resource by pod name, optionally for a single container.

    Raises MetricsError if a request is missing, because utilization is undefined without one.
    """
    return {pod.metadata.name: _request(pod, resource, container) for pod in pods}


def _request(pod: Pod, resource: str, container: str) -> Milli:
    sidecars = (container for container in pod.spec.init_containers if is_sidecar(container))
    containers = (*pod.spec.containers, *sidecars)
    pod_requests = (pod.spec.rest.get("resources") or {}).get("requests") or {}
    if pod_requests and not container:
        amounts = [amount_of(each.resources.requests, resource) for each in containers]
        if resource in pod_requests:
            return quantities.milli_value(pod_requests[resource])
        if not any(amounts):
            raise MetricsError(
                f"missing pod-level request for {resource} in Pod {pod.metadata.name}"
            )
        return sum(amount or 0 for amount in amounts)
    selected_containers = [each for each in containers if container in ("", each.name)]
    if container and not selected_containers:
        raise MetricsError(f"container {container} not found in Pod {pod.metadata.name}")
    total = 0
    for each in selected_containers:
        amount = amount_of(each.resources.requests, resource)
        if amount is None:
            raise MetricsError(
                f"missing request for {resource} in container {each.name} of Pod {pod.metadata.name}"
            )
        total += amount
    return total


def amount_of(amounts: Resources, resource: str) -> Milli | None:
    """Return the amount of a resource in thousandths, or None if it isn't set."""
    if resource == CPU:
        return amounts.cpu
    if resource in ("memory", "ephemeral-storage"):
        units = amounts.memory if resource == "memory" else amounts.ephemeral_storage
    else:
        units = amounts.extended.get(resource)
    return None if units is None else units * 1_000
