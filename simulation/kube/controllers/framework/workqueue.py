"""Controller work queue.

Holds deduplicated keys and the time at which each may be synced again. It is level-triggered, like
client-go's work queue: a key that is queued twice is synced once, and a key is never synced while its last
write is still waiting for a response. Each key remembers the oldest change that queued it, which is the
cause of its next sync. A key for a whole namespace remembers every change, because each write has its own cause.
"""

import msgspec

from simulation.kernel.records import State
from simulation.kernel.units import Instant
from simulation.kube.limits import LEDGER_ENTRIES_MAX, REQUEUE_BACKOFF_MAX
from simulation.kube.rules.autoscaling.decision import Decision
from simulation.kube.store.writes import Write

INITIAL_BACKOFF = 5
"""client-go's default per-item backoff starts at 5 ms. It doubles up to REQUEUE_BACKOFF_MAX."""
NAMESPACE_KEY_PREFIX = "namespace:"
"""Prefix of the queue key that syncs all of a controller's objects in a namespace where a pod changed."""


Note = tuple[int, ...]
"""Timestamps or counts that a controller remembers between syncs."""


class QueueItem(State):
    """A key that is waiting to be synced."""

    due: Instant
    causes: tuple[int, ...] = ()


class InFlightWrites(State):
    """The writes of one sync that are still waiting for responses."""

    batches: tuple[tuple[Write, ...], ...]
    index: int = 0
    unanswered: int = 0
    failed: bool = False
    attempt: int = 0
    causes: tuple[int, ...] = ()
    """For a namespace's key: each write's cause in order, followed by the changes that queued the key."""
    first_batch_is_cause: bool = msgspec.field(name="follows", default=False)
    """Whether the ledger should record the first batch as the cause of the later ones."""


class QueueState(State):
    """The state that one controller keeps between syncs."""

    queued: dict[str, QueueItem] = {}
    in_flight: dict[str, InFlightWrites] = msgspec.field(name="flights", default_factory=dict)
    failures: dict[str, int] = {}
    write_errors: dict[str, str] = msgspec.field(name="refused", default_factory=dict)
    """The API server's error for each key whose last sync had a pod write rejected."""
    wait_for: dict[str, int] = {}
    """Maps a key to the resourceVersion of its last write. The key is synced once the watch reaches it."""
    sync_count: int = msgspec.field(name="visits", default=0)
    """Counts the syncs that made writes, to match each response to its sync."""
    tokens_at: Instant = 0
    """When the rate limiter's last reserved token becomes available (virtual scheduling)."""
    scheduled_runs: list[Instant] = msgspec.field(name="wakes", default_factory=list)
    """Scheduled wake-up times, earliest first. Each one is on the timeline only once."""
    notes: dict[str, Note] = {}
    """What the controller remembers between syncs. It's lost when the process exits."""
    decisions: dict[str, Decision] = {}
    """Each autoscaler's last decision, including its inputs."""

    def add(
        self, key: str, due: Instant, causes: tuple[int, ...] = (), is_edit: bool = False
    ) -> None:
        """Queue a key, or merge with its existing entry.

        The earlier due time wins. A key keeps its oldest causes, except that a namespace key collects all
        of them, and a spec edit replaces the causes of a timer, such as a stuck rollout's deadline.
        """
        item = self.queued.get(key)
        if item is None or (is_edit and due < item.due):
            self.queued[key] = QueueItem(due, causes)
        else:
            item.due = min(item.due, due)
            if key.startswith(NAMESPACE_KEY_PREFIX):
                item.causes = (item.causes + causes)[-LEDGER_ENTRIES_MAX:]
            else:
                item.causes = item.causes or causes

    def apply_updates(
        self, notes: dict[str, Note | None], decisions: dict[str, Decision | None] = {}
    ) -> None:
        """Apply a sync's updates to the notes and decisions."""
        _update(self.notes, notes)
        _update(self.decisions, decisions)

    def ready_keys(self, now: Instant, seen: int) -> list[str]:
        """Return the keys that can be synced now, in the order they were queued."""
        return [
            key
            for key, item in self.queued.items()
            if item.due <= now and key not in self.in_flight and self.wait_for.get(key, 0) <= seen
        ]

    def next_due(self) -> Instant | None:
        """Return when the earliest key that is not in flight becomes due."""
        due_times = [item.due for key, item in self.queued.items() if key not in self.in_flight]
        return min(due_times) if due_times else None

    def record_failure(self, key: str) -> int:
        """Count a failure and return how long the key must wait."""
        failures = self.failures.get(key, 0)
        self.failures[key] = failures + 1
        return min(INITIAL_BACKOFF << min(failures, 20), REQUEUE_BACKOFF_MAX)


def _update[T](stored: dict[str, T], new: dict[str, T | None]) -> None:
    for key, value in new.items():
        if value is None:
            stored.pop(key, None)
        else:
            stored[key] = value
