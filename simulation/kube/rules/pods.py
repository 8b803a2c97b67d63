"""Pod helpers: conditions, readiness, restarts, label matching and QoS class."""

from collections.abc import Sequence

from simulation.kernel.memoize import memoize_by_identity
from simulation.kernel.units import SECOND, Instant
from simulation.kube.objects.meta import Condition, LabelSelector, Resources
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.rules.pod_resources import pod_level_resources

TERMINAL_PHASES = ("Succeeded", "Failed")
MIRROR_ANNOTATION = "kubernetes.io/config.mirror"
"""The annotation of a pod that only mirrors a file on a control plane node's disk."""

BUILT_IN_CONDITIONS = (
    "PodReadyToStartContainers",
    "Initialized",
    "Ready",
    "ContainersReady",
    "PodScheduled",
)
"""Those that a kubelet writes whenever it reports, in the order in which it lists them."""

REPLICA_FAILURE = "ReplicaFailure"
"""The condition of a ReplicaSet or Deployment whose pods cannot be created or deleted."""

DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"


def get_condition(obj: object, type: str) -> Condition | None:
    """Return a condition of an object's status by its type."""
    for each in obj.status.conditions:  # type: ignore[attr-defined]
        if each.type == type:
            return each
    return None


def is_ready(pod: Pod) -> bool:
    """Tell whether a pod's Ready condition is true."""
    # As `get_condition`, without a call: it is asked of each pod before and after each change.
    for each in pod.status.conditions:
        if each.type == "Ready":
            return each.status == "True"
    return False


def ready_since(pod: Pod) -> Instant | None:
    """Return since when a pod is ready, or None if it is not."""
    found = get_condition(pod, "Ready")
    return found.last_transition_time if found and found.status == "True" else None


def is_available(pod: Pod, min_ready_seconds: int, now: Instant) -> bool:
    """Tell whether a pod has been ready for long enough."""
    if not is_ready(pod):
        return False
    since = ready_since(pod)
    return min_ready_seconds == 0 or (
        since is not None and since + min_ready_seconds * SECOND <= now
    )


def is_finished(pod: Pod) -> bool:
    """Tell whether a pod has run to its end."""
    return pod.status.phase in TERMINAL_PHASES


def is_active(pod: Pod) -> bool:
    """Tell whether a pod counts for its controller: neither finished nor being deleted."""
    return pod.metadata.deletion_timestamp is None and pod.status.phase not in TERMINAL_PHASES


def is_terminating(pod: Pod) -> bool:
    """Tell whether a pod is being deleted."""
    return pod.metadata.deletion_timestamp is not None


def max_container_restarts(pod: Pod) -> int:
    """Return the restarts of a pod's most restarted container."""
    return max((each.restart_count for each in pod.status.container_statuses), default=0)


def max_sidecar_restarts(pod: Pod) -> int:
    """Return the restarts of a pod's most restarted sidecar."""
    sidecars = [each.name for each in pod.spec.init_containers if each.restart_policy == "Always"]
    if not sidecars:
        return 0
    statuses = pod.status.init_container_statuses
    return max((each.restart_count for each in statuses if each.name in sidecars), default=0)


def matches_selector(selector: LabelSelector | None, labels: dict[str, str]) -> bool:
    """Return whether labels satisfy a selector. A missing selector matches nothing."""
    if selector is None:
        return False
    if any(labels.get(key) != value for key, value in selector.match_labels.items()):
        return False
    return all(
        _OPERATORS[each.operator](labels.get(each.key), each.values)
        for each in selector.match_expressions
    )


def _number(text: str | None) -> int:
    """Return a whole number that a label holds, -1 if it holds none."""
    return int(text) if text and text.isdecimal() and text.isascii() else -1


_OPERATORS = {
    "In": lambda value, values: value is not None and value in values,
    "NotIn": lambda value, values: value is None or value not in values,
    "Exists": lambda value, values: value is not None,
    "DoesNotExist": lambda value, values: value is None,
    "Gt": lambda value, values: _number(value) > _number(values[0]) >= 0,
    "Lt": lambda value, values: 0 <= _number(value) < _number(values[0]),
}


def set_condition(
    conditions: tuple[Condition, ...], new: Condition, now: Instant
) -> tuple[Condition, ...]:
    """Return the conditions with one set; its transition time moves only if its status does."""
    for number, old in enumerate(conditions):
        if old.type == new.type:
            moved = now if old.status != new.status else old.last_transition_time
            merged = Condition(
                new.type,
                new.status,
                new.reason,
                new.message,
                moved,
                new.last_heartbeat_time or old.last_heartbeat_time,
                None,
                new.last_update_time,
                new.observed_generation,
            )
            return (*conditions[:number], merged, *conditions[number + 1 :])
    fresh = Condition(
        new.type,
        new.status,
        new.reason,
        new.message,
        now,
        new.last_heartbeat_time,
        None,
        new.last_update_time,
        new.observed_generation,
    )
    return (*conditions, fresh)


def qos_class(pod: Pod) -> str:
    """Return a pod's QoS class, which decides what is killed first when memory runs low."""
    requests, limits = pod_level_resources(pod)
    if requests or limits:
        # What the pod says as a whole counts alone (ComputePodQOS).
        pairs = [(requests.get(name, 0), limits.get(name, 0)) for name in ("cpu", "memory")]
        return _class_of(pairs)
    return _class_by(pod.spec.init_containers, pod.spec.containers)


@memoize_by_identity
def _class_by(init_containers: tuple[Container, ...], containers: tuple[Container, ...]) -> str:
    amounts = [
        (_amount(each.resources.requests, name), _amount(each.resources.limits, name))
        for each in init_containers + containers
        for name in ("cpu", "memory")
    ]
    return _class_of(amounts)


def _class_of(amounts: Sequence[tuple[int, int]]) -> str:
    if all(not request and not limit for request, limit in amounts):
        return "BestEffort"
    if all(limit and (request or limit) == limit for request, limit in amounts):
        return "Guaranteed"
    return "Burstable"


def _amount(resources: Resources, name: str) -> int:
    return getattr(resources, name) or 0
