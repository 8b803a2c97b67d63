"""Checkpointed scheduler state."""

import msgspec

from simulation.kernel.records import State
from simulation.kernel.units import Instant
from simulation.kube.scheduler.decisions import Decision
from simulation.kube.scheduler.queue import QueuedPodInfo, SchedulingQueue


class AssumedPod(State):
    """A pod whose binding is in flight or hasn't appeared in the watch yet."""

    node: str
    waiting: QueuedPodInfo
    claims: tuple[str, ...] = ()
    """Claims that have to get their volumes before the binding is sent."""


class SchedulerState(State):
    """What a checkpoint keeps of the scheduler."""

    holder: str = ""
    term: int = 0
    """Counts holders, so that timers of an earlier one are stale."""
    since: Instant = 0
    queue: SchedulingQueue = msgspec.field(default_factory=SchedulingQueue)
    assumed: dict[str, AssumedPod] = {}
    start_index: int = 0
    """Where the next cycle begins its search."""
    wake_at: Instant = -1
    tokens_at: Instant = 0
    """When the client's rate limiter would have been empty (virtual scheduling)."""
    decisions: dict[str, Decision] = {}
    """By pod, oldest first. They're the lab's own record, so they outlive the scheduler's process."""
