"""Scheduling queue: active, backoff and unschedulable pods.

As in kube-scheduler, active pods are ordered by priority and then by age. An unschedulable pod waits for an
event that could help it, or for five minutes. It then backs off for 1, 2, 4, 8 or 10 s from its last
attempt. Since v1.33, pods in backoff are popped early when no pod is active, unless an error caused the
backoff.
"""

from simulation.kernel.records import State
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.limits import POD_BACKOFF_MAX, UNSCHEDULABLE_TIME_MAX

BACKOFF_FIRST: Duration = SECOND
FLUSH_PERIOD: Duration = 30 * SECOND


class QueuedPodInfo(State):
    """A pod in the scheduling queue."""

    key: str
    uid: str
    priority: int = 0
    queued: Instant = 0
    """When it was last put among the active: the age that counts."""
    attempts: int = 0
    tried: Instant = 0
    errors: int = 0
    failed_by_error: bool = False
    plugins: tuple[str, ...] = ()
    """Which plugins ruled nodes out at the last attempt."""
    causes: tuple[int, ...] = ()
    nominated: str = ""
    """The node on which room was or is being made for it."""


class SchedulingQueue(State):
    """The three places a pod can wait in, each by namespace/name."""

    active: dict[str, QueuedPodInfo] = {}
    backing_off: dict[str, QueuedPodInfo] = {}
    unschedulable: dict[str, QueuedPodInfo] = {}

    def __len__(self) -> int:
        return len(self.active) + len(self.backing_off) + len(self.unschedulable)

    def nominated(self, priority: int, other_than: str) -> dict[str, str]:
        """Return pod to node of those that wait for room made for them and matter as much."""
        places = (self.active, self.backing_off, self.unschedulable)
        return {
            key: each.nominated
            for place in places
            for key, each in sorted(place.items())
            if each.nominated and each.priority >= priority and key != other_than
        }

    def get(self, key: str) -> QueuedPodInfo | None:
        """Return a waiting pod, wherever it waits."""
        return self.active.get(key) or self.backing_off.get(key) or self.unschedulable.get(key)

    def add(self, waiting: QueuedPodInfo, now: Instant) -> None:
        """Put a pod among the active."""
        self.remove(waiting.key)
        waiting.queued = now
        self.active[waiting.key] = waiting

    def remove(self, key: str) -> QueuedPodInfo | None:
        """Forget a pod."""
        return (
            self.active.pop(key, None)
            or self.backing_off.pop(key, None)
            or self.unschedulable.pop(key, None)
        )

    def pop(self, now: Instant) -> QueuedPodInfo | None:
        """Take the pod whose turn it is."""
        self.wake(now)
        if self.active:
            first = min(self.active.values(), key=lambda w: (-w.priority, w.queued, w.key))
            return self.active.pop(first.key)
        early = [each for each in self.backing_off.values() if not each.failed_by_error]
        if not early:
            return None
        first = min(early, key=lambda w: (backoff_expires_at(w), -w.priority, w.key))
        return self.backing_off.pop(first.key)

    def wake(self, now: Instant) -> None:
        """Put those among the active whose back-off is over."""
        for key in sorted(self.backing_off):
            if backoff_expires_at(self.backing_off[key]) <= now:
                self.add(self.backing_off[key], now)

    def give_up(self, waiting: QueuedPodInfo, now: Instant, plugins: tuple[str, ...]) -> None:
        """Put a pod that found no node into the unschedulable pool."""
        waiting.attempts += 1
        waiting.tried = now
        waiting.failed_by_error = False
        waiting.plugins = plugins
        self.unschedulable[waiting.key] = waiting

    def retry(self, waiting: QueuedPodInfo, now: Instant) -> None:
        """Let a pod back off whose binding went wrong."""
        waiting.errors += 1
        waiting.tried = now
        waiting.failed_by_error = True
        self.backing_off[waiting.key] = waiting

    def move(self, key: str, now: Instant, causes: tuple[int, ...] = ()) -> None:
        """Something happened that may help a pod: let it try again once its back-off is over."""
        waiting = self.unschedulable.pop(key)
        waiting.causes = (waiting.causes[:1] + causes)[:4]
        if backoff_expires_at(waiting) <= now:
            self.add(waiting, now)
        else:
            self.backing_off[key] = waiting

    def next_due(self, now: Instant) -> Instant | None:
        """Return when the next pod can be served; None if that takes an event."""
        if self.active or any(not each.failed_by_error for each in self.backing_off.values()):
            return now
        return min((backoff_expires_at(each) for each in self.backing_off.values()), default=None)


def backoff_expires_at(waiting: QueuedPodInfo) -> Instant:
    """Return when a pod's backoff expires, in whole seconds as the queue counts it."""
    count = waiting.errors if waiting.failed_by_error else waiting.attempts
    if count == 0:
        return waiting.tried
    pause = min(BACKOFF_FIRST << min(count - 1, 10), POD_BACKOFF_MAX)
    return (waiting.tried + pause) // SECOND * SECOND


def flush_time(waiting: QueuedPodInfo, start: Instant) -> Instant:
    """Return when the scheduler's 30 s periodic flush requeues an unschedulable pod."""
    due = waiting.tried + UNSCHEDULABLE_TIME_MAX - start
    return start + -(-due // FLUSH_PERIOD) * FLUSH_PERIOD
