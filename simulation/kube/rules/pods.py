"""Pod helpers: conditions, readiness, restarts, label matching and QoS class."""

from collections.abc import Sequence

from simulation.kernel.memoize import memoize_by_identity
from simulation.kernel.units import SECOND, Instant
from simulation.kube.objects.meta import Condition, LabelSelector, Resources
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.pod_resources import pod_level_resources

TERMINAL_PHASES = ("Succeeded", "Failed")
MIRROR_ANNOTATION = "kubernetes.io/config.mirror"
"""Marks a mirror pod, which is the API's copy of a static pod."""

BUILT_IN_CONDITIONS = (
    "PodReadyToStartContainers",
    "Initialized",
    "Ready",
    "ContainersReady",
    "PodScheduled",
)
"""The conditions in every kubelet status update, in the order that the kubelet lists them."""

REPLICA_FAILURE = "ReplicaFailure"
"""The condition of a ReplicaSet or Deployment whose pods cannot be created or deleted."""

DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"


def get_condition(obj: object, type: str) -> Condition | None:
    """Return a condition of an object's status by its type."""
    for condition in obj.status.conditions:  # type: ignore[attr-defined]
        if condition.type == type:
            return condition
    return None


def is_ready(pod: Pod) -> bool:
    """Return whether a pod's Ready condition is true."""
    # `get_condition` is inlined here, because this runs before and after every pod change.
    for condition in pod.status.conditions:
        if condition.type == "Ready":
            return condition.status == "True"
    return False


def ready_since(pod: Pod) -> Instant | None:
    """Return when a pod became ready, or None if it isn't ready."""
    condition = get_condition(pod, "Ready")
    return condition.last_transition_time if condition and condition.status == "True" else None


def is_available(pod: Pod, min_ready_seconds: int, now: Instant) -> bool:
    """Return whether a pod has been ready for at least `min_ready_seconds`."""
    if not is_ready(pod):
        return False
    since = ready_since(pod)
    return min_ready_seconds == 0 or (
        since is not None and since + min_ready_seconds * SECOND <= now
    )


def is_finished(pod: Pod) -> bool:
    """Return whether a pod has succeeded or failed."""
    return pod.status.phase in TERMINAL_PHASES


def is_active(pod: Pod) -> bool:
    """Return whether a pod counts as a replica: it's neither finished nor terminating."""
    return pod.metadata.deletion_timestamp is None and pod.status.phase not in TERMINAL_PHASES


def is_terminating(pod: Pod) -> bool:
    """Return whether a pod is being deleted."""
    return pod.metadata.deletion_timestamp is not None


def max_container_restarts(pod: Pod) -> int:
    """Return the restarts of a pod's most restarted container."""
    return max((status.restart_count for status in pod.status.container_statuses), default=0)


def is_sidecar(container: Container) -> bool:
    """Return whether an init container is a sidecar, which keeps running next to the app."""
    return container.restart_policy == "Always"


def max_sidecar_restarts(pod: Pod) -> int:
    """Return the restarts of a pod's most restarted sidecar."""
    sidecars = [container.name for container in pod.spec.init_containers if is_sidecar(container)]
    if not sidecars:
        return 0
    statuses = pod.status.init_container_statuses
    return max((status.restart_count for status in statuses if status.name in sidecars), default=0)


def matches_selector(selector: LabelSelector | None, labels: dict[str, str]) -> bool:
    """Return whether labels satisfy a selector. A missing selector matches nothing."""
    if selector is None:
        return False
    if not selector.match_labels.items() <= labels.items():
        return False
    return not selector.match_expressions or all(
        _OPERATORS[each.operator](labels.get(each.key), each.values)
        for each in selector.match_expressions
    )


def selects(service: Service, pod: Pod) -> bool:
    """Return whether a Service's selector matches a pod. A Service without a selector matches none."""
    selector, meta = service.spec.selector, pod.metadata
    in_same_namespace = meta.namespace == service.metadata.namespace
    return bool(selector and in_same_namespace and selector.items() <= meta.labels.items())


def _parse_number(text: str | None) -> int:
    """Parse a label value as a non-negative integer, or return -1."""
    return int(text) if text and text.isdecimal() and text.isascii() else -1


_OPERATORS = {
    "In": lambda value, values: value is not None and value in values,
    "NotIn": lambda value, values: value is None or value not in values,
    "Exists": lambda value, values: value is not None,
    "DoesNotExist": lambda value, values: value is None,
    "Gt": lambda value, values: _parse_number(value) > _parse_number(values[0]) >= 0,
    "Lt": lambda value, values: 0 <= _parse_number(value) < _parse_number(values[0]),
}


def set_condition(
    conditions: tuple[Condition, ...], new: Condition, now: Instant
) -> tuple[Condition, ...]:
    """Add or update a condition. Its transition time changes only if its status does."""
    for index, old in enumerate(conditions):
        if old.type == new.type:
            transition_time = now if old.status != new.status else old.last_transition_time
            merged = Condition(
                type=new.type,
                status=new.status,
                reason=new.reason,
                message=new.message,
                last_transition_time=transition_time,
                last_heartbeat_time=new.last_heartbeat_time or old.last_heartbeat_time,
                last_probe_time=None,
                last_update_time=new.last_update_time,
                observed_generation=new.observed_generation,
            )
            return (*conditions[:index], merged, *conditions[index + 1 :])
    added_condition = Condition(
        type=new.type,
        status=new.status,
        reason=new.reason,
        message=new.message,
        last_transition_time=now,
        last_heartbeat_time=new.last_heartbeat_time,
        last_probe_time=None,
        last_update_time=new.last_update_time,
        observed_generation=new.observed_generation,
    )
    return (*conditions, added_condition)


def qos_class(pod: Pod) -> str:
    """Return a pod's QoS class, which decides what is killed first when memory runs low."""
    requests, limits = pod_level_resources(pod)
    if requests or limits:
        # Pod-level resources override those of the containers (ComputePodQOS).
        pairs = [(requests.get(name, 0), limits.get(name, 0)) for name in ("cpu", "memory")]
        return _qos_from_amounts(pairs)
    return _qos_from_containers(pod.spec.init_containers, pod.spec.containers)


@memoize_by_identity
def _qos_from_containers(
    init_containers: tuple[Container, ...], containers: tuple[Container, ...]
) -> str:
    amounts = [
        (_amount(container.resources.requests, name), _amount(container.resources.limits, name))
        for container in init_containers + containers
        for name in ("cpu", "memory")
    ]
    return _qos_from_amounts(amounts)


def _qos_from_amounts(amounts: Sequence[tuple[int, int]]) -> str:
    if all(not request and not limit for request, limit in amounts):
        return "BestEffort"
    if all(limit and (request or limit) == limit for request, limit in amounts):
        return "Guaranteed"
    return "Burstable"


def _amount(resources: Resources, name: str) -> int:
    return getattr(resources, name) or 0
