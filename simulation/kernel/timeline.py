"""Event queue of the discrete-event simulation.

Events are data, not closures, so they can be checkpointed, printed and compared. Handlers are looked up in
a table by purpose. Events are ordered by (due, phase, subject, purpose, data), never by insertion order.
Events are never canceled: a timer carries the attempt or term that it was set for, and its handler
ignores it if it is stale.
"""

from collections.abc import Iterable
from enum import IntEnum
from heapq import heappop, heappush

import msgspec

from simulation.kernel.records import Record
from simulation.kernel.units import Instant

Datum = str | int


class Phase(IntEnum):
    """What happens first among events that are due at the same instant."""

    REALITY = 0
    CONSENSUS = 1
    API = 2
    WATCH = 3
    CLIENT = 4
    TRAFFIC = 5
    SESSION = 6


class Event(Record, order=True):
    """Something that is due."""

    due: Instant
    phase: int
    subject: str
    purpose: str
    data: tuple[Datum, ...] = ()


class Timeline:
    """Events, earliest first.

    Thousands may lie here, few of them due at the same instant. Numbers are compared to find the
    instant; its events are sorted when it comes.
    """

    __slots__ = ("_at", "_instants", "_now")

    def __init__(self, events: Iterable[Event] = ()) -> None:
        self._instants: list[Instant] = []
        self._at: dict[Instant, list[Event]] = {}
        self._now: Instant | None = None
        """The instant whose events are in order, because they are being taken out."""
        for event in events:
            self.at(event.due, event.purpose, event.subject, event.data, event.phase)

    def __len__(self) -> int:
        return sum(map(len, self._at.values()))

    def at(
        self,
        due: Instant,
        purpose: str,
        subject: str = "",
        data: tuple[Datum, ...] = (),
        phase: int = Phase.CLIENT,
    ) -> None:
        """Put an event into the queue."""
        event = Event(due, phase, subject, purpose, data)
        there = self._at.get(due)
        if there is None:
            self._at[due] = [event]
            heappush(self._instants, due)
        elif due == self._now:
            there.insert(_place_of(event, there), event)
        else:
            there.append(event)

    def next_due(self) -> Instant | None:
        """Return the instant of the earliest event, or None when nothing is due ever."""
        while self._instants:
            due = self._instants[0]
            if self._at[due]:
                return due
            del self._at[heappop(self._instants)]
        return None

    def pop(self) -> Event:
        """Take the earliest event out."""
        due = self.next_due()
        assert due is not None, "nothing is due ever"
        return self.opened(due).pop()

    def opened(self, due: Instant) -> list[Event]:
        """Return the events due at an instant, in reverse order, for the caller to pop and handle.

        Events that are scheduled for the same instant during that time are inserted in order.
        """
        there = self._at[due]
        if due != self._now:
            there.sort(reverse=True)
            self._now = due
        return there

    def rename(self, subject: str, old: str, new: str) -> None:
        """Let the events of a subject that are about one thing follow it to its new name."""
        for due, there in self._at.items():
            for place, event in enumerate(there):
                about = event.data[0] if event.subject == subject and event.data else None
                if isinstance(about, str) and f"{about}/".startswith(f"{old}/"):
                    data = (new + about.removeprefix(old), *event.data[1:])
                    there[place] = msgspec.structs.replace(event, data=data)
            if due == self._now:
                there.sort(reverse=True)

    def events(self) -> list[Event]:
        """Return all events in order, for checkpoints and for reading."""
        return sorted(event for there in self._at.values() for event in there)


def _place_of(event: Event, latest_first: list[Event]) -> int:
    """Return where an event belongs in a list; bisect knows only those that rise."""
    low, high = 0, len(latest_first)
    while low < high:
        middle = (low + high) // 2
        if event < latest_first[middle]:
            low = middle + 1
        else:
            high = middle
    return low
