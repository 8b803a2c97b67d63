"""Scheduler writes and events: pod bindings, scheduling failures and the deletion of preemption victims."""

from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.units import Instant
from simulation.kube.objects.meta import Condition
from simulation.kube.objects.pod import Pod, PodStatus
from simulation.kube.scheduler.cycle import Unschedulable
from simulation.kube.scheduler.queue import QueuedPodInfo, SchedulingQueue
from simulation.kube.store.writes import Write

if TYPE_CHECKING:
    from simulation.kube.scheduler.cluster import SchedulerCluster

PROCESS = "kube-scheduler"
SCHEDULER_NAME = "default-scheduler"
LEAST_PRIORITY = -(1 << 31)
"""Priorities are int32: everything matters as much as this."""


def other_scheduler(pod: Pod) -> str:
    """Return the name of the scheduler that a pod asks for, or "" if that is the built-in one."""
    name = pod.spec.rest.get("schedulerName") or SCHEDULER_NAME
    return "" if name == SCHEDULER_NAME else name


def record_event(
    cluster: "SchedulerCluster", pod: Pod, kind: str, reason: str, message: str
) -> None:
    """Record a scheduler event for a pod."""
    cluster.events.add(cluster.now, SCHEDULER_NAME, "", pod, kind, reason, message)


def build_binding(pod: Pod, node: str, waiting: QueuedPodInfo, now: Instant) -> Write:
    """Return the write that binds a pod to its node."""
    scheduled = Condition("PodScheduled", "True", last_transition_time=now)
    bound = msgspec.structs.replace(
        pod,
        spec=msgspec.structs.replace(pod.spec, node_name=node),
        # Since v1.35 a binding clears the nomination.
        status=msgspec.structs.replace(_with_condition(pod, scheduled), nominated_node_name=""),
    )
    return Write(
        "patch",
        bound,
        Reason("pod-scheduled", {"pod": waiting.key, "node": node}),
        fields=("spec.node_name", "status.conditions", "status.nominated_node_name"),
        require_uid=waiting.uid,
        require={"spec.node_name": ""},
    )


def handle_scheduling_failure(
    cluster: "SchedulerCluster",
    queue: SchedulingQueue,
    pod: Pod,
    waiting: QueuedPodInfo,
    outcome: Unschedulable,
) -> tuple[Write, ...]:
    """Return the writes for an unschedulable pod: its condition, if it changed, and victim deletions."""
    earlier = next((each for each in pod.status.conditions if each.type == "PodScheduled"), None)
    same = earlier is not None and earlier.status == "False"
    since = earlier.last_transition_time if same and earlier is not None else cluster.now
    seen = pod.metadata.generation
    condition = Condition(
        *("PodScheduled", "False", "Unschedulable", outcome.message, since),
        observed_generation=seen,
    )
    writes: list[Write] = []
    nominated = waiting.nominated
    if earlier != condition or nominated != pod.status.nominated_node_name:
        status = msgspec.structs.replace(
            _with_condition(pod, condition), nominated_node_name=nominated
        )
        writes.append(
            Write(
                "patch",
                msgspec.structs.replace(pod, status=status),
                Reason("pod-unschedulable", {"pod": waiting.key}),
                fields=("status.conditions", "status.nominated_node_name"),
                require_uid=waiting.uid,
                require={"spec.node_name": ""},
            )
        )
    if outcome.nomination is not None:
        writes += _outdone(cluster, queue, waiting)
        writes += _preemptions(cluster, pod, waiting, outcome.nomination.victims)
    return tuple(writes)


def _outdone(
    cluster: "SchedulerCluster", queue: SchedulingQueue, waiting: QueuedPodInfo
) -> list[Write]:
    """Take back the nominations of pods that matter less than the one that gets their node."""
    view, writes = cluster.watches.view(cluster, PROCESS), []
    for key, node in queue.nominated(LEAST_PRIORITY, waiting.key).items():
        other, pod = queue.get(key), view.get(Pod, key)
        if node != waiting.nominated or other is None or pod is None:
            continue
        if other.priority >= waiting.priority:
            continue
        other.nominated = ""
        status = msgspec.structs.replace(pod.status, nominated_node_name="")
        writes.append(
            Write(
                "patch",
                msgspec.structs.replace(pod, status=status),
                Reason("pod-unschedulable", {"pod": key}),
                fields=("status.nominated_node_name",),
                require_uid=other.uid,
            )
        )
    return writes


def _preemptions(
    cluster: "SchedulerCluster", pod: Pod, waiting: QueuedPodInfo, victims: tuple[str, ...]
) -> list[Write]:
    view = cluster.watches.view(cluster, PROCESS)
    writes = []
    for key in victims:
        victim = view.get(Pod, key)
        if not isinstance(victim, Pod) or victim.metadata.deletion_timestamp is not None:
            continue
        text = f"Preempted by pod {pod.metadata.uid} on node {victim.spec.node_name}"
        record_event(cluster, victim, "Normal", "Preempted", text)
        reason = Reason("pod-preempted", {"pod": key, "by": waiting.key})
        uid = victim.metadata.uid
        told = f"{SCHEDULER_NAME}: preempting to accommodate a higher priority pod"
        target = Condition("DisruptionTarget", "True", "PreemptionByScheduler", told, cluster.now)
        marked = msgspec.structs.replace(victim, status=_with_condition(victim, target))
        why = Reason("pod-marked", {"pod": key, "node": victim.spec.node_name})
        mark = Write("patch", marked, why, ("status.conditions",), require_uid=uid)
        writes += [mark, Write("delete", victim, reason, require_uid=uid)]
    return writes


def _with_condition(pod: Pod, condition: Condition) -> PodStatus:
    others = tuple(each for each in pod.status.conditions if each.type != condition.type)
    return msgspec.structs.replace(pod.status, conditions=(*others, condition))
