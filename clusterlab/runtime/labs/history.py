"""A hosted lab's history, loaded so that a worker can play it again.

The timeline, Copy lab, traces, Why?, the rematch and replays all load the past here. Another engine could turn
the same journal into a different history, so time that ran on an earlier ENGINE is only played if the current
one arrives at the next stored checkpoint (docs/decisions/0003-history-after-an-update.md).
"""

from functools import lru_cache
from itertools import pairwise
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet
from msgspec.structs import replace

from clusterlab.runtime import limits
from clusterlab.runtime.labs.forks import find_ancestor_at, present_time
from clusterlab.runtime.models import Checkpoint, JournalEntry, Lab
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from clusterlab.transactions import unlocked
from simulation.kernel.units import SECOND, Instant
from simulation.lab import commands
from simulation.lab.genesis import ENGINE, LATE_DETECTION_ENGINE
from simulation.lab.lab import END_OF_TIME
from simulation.lab.lab import Lab as Universe
from simulation.projection.frame import FrameFolder
from simulation.scenarios.runner import Snapshot, TooMuchWork
from simulation.trace.history import History
from simulation.trace.replay import EngineUpdate, JournalItem

LEAD = 10 * SECOND
"""A real client's line in the story can come this long after its request."""
COMPARED_FIELDS = {"machine": ("power", "cut"), "office": ("holder",), "pod": ("node",)}
"""By table, the fields that a replay has to reproduce. Most engines differ a little in the rest, such as rates."""


class Interval(NamedTuple):
    """The time between two consecutive checkpoints. A `start` of None is the genesis, and an `end` of None is now."""

    lab: Lab
    start: Checkpoint | None
    end: Checkpoint | None

    @property
    def seq(self) -> int:
        """The last journal entry before the interval."""
        return int(self.start.seq) if self.start else 0

    @property
    def has_update(self) -> bool:
        """Whether a newer engine took over at the start."""
        return bool(self.start and self.start.engine != (self.end.engine if self.end else ENGINE))

    def can_replay(self) -> bool:
        """Return whether the current engine may play this time."""
        lab, start, end = self
        if start is None and lab.begins_at:
            return False
        if end is None or ENGINE in (end.engine, start and start.engine):
            return True
        return unlocked(is_reproducible)(lab.id, start and start.id, end.id)

    def open(self) -> Universe:
        """Return the lab at the start, with the rules that applied until the end."""
        universe = thaw(self.lab, self.start)
        if self.start is None:
            is_late = self.end is not None and self.end.engine <= LATE_DETECTION_ENGINE
            universe.detect_late_until(END_OF_TIME if is_late else 0)
        elif self.has_update:
            universe.update_engine(self.late_detection_end())
        return universe

    def late_detection_end(self) -> Instant:
        """Return how long an engine that detected silent nodes late kept running the lab."""
        return thaw(self.lab, self.end).late_detection_end if self.end else present_time(self.lab)


def thaw(lab: Lab, checkpoint: Checkpoint | None) -> Universe:
    """Load a lab from a checkpoint, or from its genesis if there is none."""
    genesis = archive.genesis_of(lab)
    if checkpoint is None:
        return new_lab(genesis).universe
    return archive.thaw(genesis, archive.to_cached_checkpoint(checkpoint))


def find_interval(lab: Lab, earlier: Q) -> Interval:
    """Return the interval that follows the checkpoints that a filter selects."""
    checkpoints = archive.readable_checkpoints(lab.id)
    return Interval(lab, checkpoints.filter(earlier).first(), checkpoints.exclude(earlier).last())


def list_playable(lab: Lab, since: Instant, until: Instant) -> list[Interval]:
    """Return a lab's own intervals between two instants, after the last one that can't be played."""
    checkpoints = archive.readable_checkpoints(lab.id).defer("content")
    playable: list[Interval] = []
    for end, start in pairwise([None, *checkpoints, None]):
        if start and start.at > until:
            continue
        interval = Interval(lab, start, end)
        if not interval.can_replay():
            break
        playable.insert(0, interval)
        if start and start.at <= since:
            break
    return playable


def open_updated(intervals: list[Interval]) -> Universe:
    """Return the lab at the start of some intervals, already updated, so that a copy of it can run on."""
    universe = intervals[0].open()
    universe.update_engine(END_OF_TIME)
    for each in intervals:
        if each.start and each.has_update and each.start.engine <= LATE_DETECTION_ENGINE:
            universe.detect_late_until(each.late_detection_end())
    return universe


def load_history(lab: Lab, since: Instant, until: Instant, commands_max: int) -> History | None:
    """Return the history between two instants, or None if the current engine can't play it. Raise TooMuchWork."""
    intervals = _list_inherited(lab, since, until)
    if not intervals:
        return None
    universe, journal = intervals[0][0].open(), list[JournalItem]()
    for number, (interval, last) in enumerate(intervals):
        if number and interval.start and interval.has_update:
            update = EngineUpdate(interval.start.engine, interval.late_detection_end())
            journal.append(JournalItem(interval.start.at, update, "", ""))
        entries = _entries(interval, last)[: commands_max + 1 - len(journal)]
        journal += [
            JournalItem(e.at, commands.parse(e.command), e.command_id, e.actor) for e in entries
        ]
        if len(journal) > commands_max:
            raise TooMuchWork
    # An update adds an entry to the ledger, so it has to come where it did for later entries to keep their IDs.
    universe.genesis = replace(universe.genesis, engine=ENGINE)
    return History(Snapshot.take_uncompressed(universe), journal)


def _list_inherited(lab: Lab, since: Instant, until: Instant) -> list[tuple[Interval, Instant]]:
    """Return the intervals of a lab and its ancestors, each with the last instant that counts, or none."""
    source, _ = find_ancestor_at(lab, since)
    found: list[tuple[Interval, Instant]] = []
    while True:
        own = list_playable(lab, since - LEAD, until)
        start = own[0].start if own else None
        if until >= lab.begins_at and (not own or (start and start.at > max(since, lab.begins_at))):
            return []
        found[:0] = [(each, until) for each in own]
        if lab == source or lab.parent is None:
            return found if not start or start.at <= since else []
        # What a parent did after the fork isn't part of this lab's history.
        lab, until = lab.parent, min(until, lab.begins_at - 1)


def _entries(interval: Interval, until: Instant) -> QuerySet[JournalEntry]:
    entries = interval.lab.journal.filter(seq__gt=interval.seq, at__lte=until)
    return entries.filter(seq__lte=interval.end.seq) if interval.end else entries


@lru_cache(maxsize=limits.PROOFS_KEPT)
def is_reproducible(lab: str, start: int | None, end: int) -> bool:
    """Return whether the current engine reproduces a checkpoint from the previous one, or from the genesis."""
    row, last = Lab.objects.get(id=lab), Checkpoint.objects.get(id=end)
    interval = Interval(row, Checkpoint.objects.get(id=start) if start else None, last)
    universe, left = interval.open(), limits.PROOF_EVENTS_MAX
    for until, entry in [*((e.at, e) for e in _entries(interval, last.at)), (last.at, None)]:
        progress = universe.advance(max(universe.now, until), left)
        left -= progress.events
        if not progress.done:
            return False
        if entry:
            archive.resubmit(universe, entry)
    stored = thaw(row, last)
    # It may have been stored between two events of one instant.
    stored.advance(last.at)
    return _summarize(universe) == _summarize(stored)


def _summarize(universe: Universe) -> dict[str, dict[str, list[Any]]]:
    """Return which machines run, who leads, and where each pod is."""
    tables = FrameFolder(universe).snapshot()
    return {
        name: {key: [row[field] for field in fields] for key, row in tables.get(name, {}).items()}
        for name, fields in COMPARED_FIELDS.items()
    }
