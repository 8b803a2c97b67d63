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
MIN_PRIORITY = -(1 << 31)
"""The lowest possible priority, since priorities are int32."""


def other_scheduler(pod: Pod) -> str:
    """Return the name of the scheduler that a pod asks for, or "" if that is the built-in one."""
    name = pod.spec.rest.get("schedulerName") or SCHEDULER_NAME
    return "" if name == SCHEDULER_NAME else name


def record_event(cluster: SchedulerCluster, pod: Pod, kind: str, reason: str, message: str) -> None:
    """Record a scheduler event for a pod."""
    cluster.events.add(cluster.now, SCHEDULER_NAME, "", pod, kind, reason, message)


def build_binding(pod: Pod, node: str, queued_pod: QueuedPodInfo, now: Instant) -> Write:
    """Return the write that binds a pod to its node."""
    scheduled = Condition("PodScheduled", "True", last_transition_time=now)
    bound_pod = msgspec.structs.replace(
        pod,
        spec=msgspec.structs.replace(pod.spec, node_name=node),
        # Since v1.35 a binding clears the nomination.
        status=msgspec.structs.replace(_with_condition(pod, scheduled), nominated_node_name=""),
    )
    return Write(
        "patch",
        bound_pod,
        Reason("pod-scheduled", {"pod": queued_pod.key, "node": node}),
        fields=("spec.node_name", "status.conditions", "status.nominated_node_name"),
        require_uid=queued_pod.uid,
        require={"spec.node_name": ""},
    )


def handle_scheduling_failure(
    cluster: SchedulerCluster,
    queue: SchedulingQueue,
    pod: Pod,
    queued_pod: QueuedPodInfo,
    outcome: Unschedulable,
) -> tuple[Write, ...]:
    """Return the writes for an unschedulable pod: its condition, if it changed, and victim deletions."""
    old_condition = next(
        (each for each in pod.status.conditions if each.type == "PodScheduled"), None
    )
    since: Instant | None = cluster.now
    if old_condition is not None and old_condition.status == "False":
        since = old_condition.last_transition_time
    generation = pod.metadata.generation
    condition = Condition(
        type="PodScheduled",
        status="False",
        reason="Unschedulable",
        message=outcome.message,
        last_transition_time=since,
        observed_generation=generation,
    )
    writes: list[Write] = []
    nominated_node = queued_pod.nominated
    if old_condition != condition or nominated_node != pod.status.nominated_node_name:
        status = msgspec.structs.replace(
            _with_condition(pod, condition), nominated_node_name=nominated_node
        )
        writes.append(
            Write(
                "patch",
                msgspec.structs.replace(pod, status=status),
                Reason("pod-unschedulable", {"pod": queued_pod.key}),
                fields=("status.conditions", "status.nominated_node_name"),
                require_uid=queued_pod.uid,
                require={"spec.node_name": ""},
            )
        )
    if outcome.nomination is not None:
        writes += _clear_lower_nominations(cluster, queue, queued_pod)
        writes += _evict_victims(cluster, pod, queued_pod, outcome.nomination.victims)
    return tuple(writes)


def _clear_lower_nominations(
    cluster: SchedulerCluster, queue: SchedulingQueue, queued_pod: QueuedPodInfo
) -> list[Write]:
    """Clear the nominations of lower-priority pods on the node that this pod was nominated for."""
    view, writes = cluster.watches.view(cluster, PROCESS), []
    for key, node in queue.nominated_nodes(MIN_PRIORITY, queued_pod.key).items():
        other, pod = queue.get(key), view.get(Pod, key)
        if node != queued_pod.nominated or other is None or pod is None:
            continue
        if other.priority >= queued_pod.priority:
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


def _evict_victims(
    cluster: SchedulerCluster, pod: Pod, queued_pod: QueuedPodInfo, victims: tuple[str, ...]
) -> list[Write]:
    view = cluster.watches.view(cluster, PROCESS)
    writes = []
    for key in victims:
        victim = view.get(Pod, key)
        if not isinstance(victim, Pod) or victim.metadata.deletion_timestamp is not None:
            continue
        text = f"Preempted by pod {pod.metadata.uid} on node {victim.spec.node_name}"
        record_event(cluster, victim, "Normal", "Preempted", text)
        reason = Reason("pod-preempted", {"pod": key, "by": queued_pod.key})
        uid = victim.metadata.uid
        message = f"{SCHEDULER_NAME}: preempting to accommodate a higher priority pod"
        target = Condition(
            type="DisruptionTarget",
            status="True",
            reason="PreemptionByScheduler",
            message=message,
            last_transition_time=cluster.now,
        )
        marked_victim = msgspec.structs.replace(victim, status=_with_condition(victim, target))
        mark_reason = Reason("pod-marked", {"pod": key, "node": victim.spec.node_name})
        condition_patch = Write(
            "patch", marked_victim, mark_reason, ("status.conditions",), require_uid=uid
        )
        writes += [condition_patch, Write("delete", victim, reason, require_uid=uid)]
    return writes


def _with_condition(pod: Pod, condition: Condition) -> PodStatus:
    others = tuple(each for each in pod.status.conditions if each.type != condition.type)
    return msgspec.structs.replace(pod.status, conditions=(*others, condition))
