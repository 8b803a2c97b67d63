"""Controller work queue.

Holds deduplicated keys and the time at which each may be synced again. It is level-triggered, like
client-go's work queue: a key that is queued twice is synced once, and a key is never synced while its last
write is still waiting for a response. Each key remembers the oldest change that queued it, which is the
cause of its next sync. A key for a whole namespace remembers every change, because each write has its own cause.
"""

from typing import TypeVar

from simulation.kernel.records import State
from simulation.kernel.units import Instant
from simulation.kube.limits import LEDGER_ENTRIES_MAX, REQUEUE_BACKOFF_MAX
from simulation.kube.rules.autoscaling.decision import Decision
from simulation.kube.store.writes import Write

BACKOFF_FIRST = 5
"""client-go's default item back-off: 5 ms, doubling up to REQUEUE_BACKOFF_MAX."""
NAMESPACE = "namespace:"
"""Prefix of a key that stands for all of a controller's objects in a namespace, where a pod changed."""


T = TypeVar("T")
Note = tuple[int, ...]
"""What a controller notes about one thing, as instants and counts."""


class Queued(State):
    """A key that waits for its visit."""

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
    follows: bool = False
    """Whether the later batches are caused by what the first has changed."""


class QueueState(State):
    """The state that one controller keeps between syncs."""

    queued: dict[str, Queued] = {}
    flights: dict[str, InFlightWrites] = {}
    failures: dict[str, int] = {}
    refused: dict[str, str] = {}
    """Key to why the API server refused a pod that its last visit wanted."""
    wait_for: dict[str, int] = {}
    """Maps a key to the resourceVersion of its last write. The key is synced once the watch reaches it."""
    visits: int = 0
    tokens_at: Instant = 0
    """When the client's rate limiter would have been empty (virtual scheduling)."""
    wakes: list[Instant] = []
    """Scheduled wake-up times, earliest first. Each one is on the timeline only once."""
    notes: dict[str, Note] = {}
    """What the controller remembers between visits; it dies with the process."""
    decisions: dict[str, Decision] = {}
    """By autoscaler: its latest look, with all that led to the result."""

    def add(
        self, key: str, due: Instant, causes: tuple[int, ...] = (), is_edit: bool = False
    ) -> None:
        """Queue a key. The earliest instant wins, and so do the oldest causes unless the key is a namespace's.

        An edit replaces the causes of a timer, such as a stuck rollout's deadline.
        """
        waiting = self.queued.get(key)
        if waiting is None or (is_edit and due < waiting.due):
            self.queued[key] = Queued(due, causes)
        else:
            waiting.due = min(waiting.due, due)
            if key.startswith(NAMESPACE):
                waiting.causes = (waiting.causes + causes)[-LEDGER_ENTRIES_MAX:]
            else:
                waiting.causes = waiting.causes or causes

    def remember(
        self, notes: dict[str, Note | None], decisions: dict[str, Decision | None] = {}
    ) -> None:
        """Note what a visit wants remembered, and forget what it wants forgotten."""
        _update(self.notes, notes)
        _update(self.decisions, decisions)

    def ready(self, now: Instant, seen: int) -> list[str]:
        """Return the keys that may be visited now, in the order they were queued."""
        return [
            key
            for key, waiting in self.queued.items()
            if waiting.due <= now and key not in self.flights and self.wait_for.get(key, 0) <= seen
        ]

    def next_due(self) -> Instant | None:
        """Return when the earliest key that is not in flight becomes due."""
        dues = [waiting.due for key, waiting in self.queued.items() if key not in self.flights]
        return min(dues) if dues else None

    def backoff(self, key: str) -> int:
        """Count a failure and return how long the key must wait."""
        failures = self.failures.get(key, 0)
        self.failures[key] = failures + 1
        return min(BACKOFF_FIRST << min(failures, 20), REQUEUE_BACKOFF_MAX)


def _update(held: dict[str, T], new: dict[str, T | None]) -> None:
    for key, value in new.items():
        if value is None:
            held.pop(key, None)
        else:
            held[key] = value
