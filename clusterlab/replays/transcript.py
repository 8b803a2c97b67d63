"""The transcript of a lab or a class: where it can be replayed from, and what was typed."""

from collections.abc import Iterator
from typing import NamedTuple

from clusterlab.accounts.models import OwnedLab
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.courses.models import LabCopy
from clusterlab.lessons.models import Run
from clusterlab.practice.models import AttemptTask
from clusterlab.replays import limits
from clusterlab.runtime.labs.forks import count_shared_commands, present_time
from clusterlab.runtime.labs.history import Interval, list_playable
from clusterlab.runtime.models import JournalEntry, Lab, Link, Pin
from clusterlab.runtime.storage import read_lines
from clusterlab.runtime.storage.read_lines import ReadLine
from simulation.kernel.units import Instant
from simulation.replay.recorder import TooLong

Step = JournalEntry | ReadLine


class Segment(NamedTuple):
    """A stretch of one lab's history."""

    intervals: list[Interval]
    steps: list[Step]
    until: Instant


def list_lineage(lab: Lab) -> list[Lab]:
    """Return the labs that a lab was forked from, oldest first, and then the lab itself."""
    labs = [lab]
    while parent := labs[-1].parent:
        labs.append(parent)
    return labs[::-1]


def is_free_lab(lab: Lab) -> bool:
    """Return whether none of a lab's history is from a task, a lesson or a class, which may all be graded."""
    labs = list_lineage(lab)
    uses = (
        AttemptTask.objects.filter(lab__in=labs),
        AttemptTask.objects.filter(link__lab__in=labs),
        LabCopy.objects.filter(link__lab__in=labs),
        Run.objects.filter(link__lab__in=labs),
        OwnedLab.objects.filter(link__lab__in=labs).exclude(lesson=""),
        # A lab that a lesson or a class has left behind has no links, but keeps its pins.
        Pin.objects.filter(lab__in=labs),
    )
    return not any(each.is_from_task for each in labs) and not any(e.exists() for e in uses)


def is_free_class(room: Classroom) -> bool:
    """Return False if a class began in a copy of work that may be graded."""
    first = Lab.objects.filter(id__in=_list_lab_ids(room)).order_by("created_at").first()
    if first is None:
        return True
    return not first.is_from_task and (first.parent is None or is_free_lab(first.parent))


def _list_lab_ids(room: Classroom) -> set[str]:
    ids = {*room.steps.values_list("lab", flat=True), *(lab for lab, _ in room.pins.values())}
    return ids | {room.link.lab_id} if room.link else ids


class Transcript:
    """What happened in some labs, oldest first, including the read-only lines that no journal has."""

    def __init__(self, labs: list[Lab]) -> None:
        links = Link.objects.filter(lab__in=labs)
        self.labs, self.keys = labs, [each.secret for each in links]
        self.segments: list[Segment] = []
        self.is_partial = False

    @classmethod
    def of_lab(cls, lab: Lab) -> Transcript:
        """Return what led to a lab's present. Whatever was undone isn't part of it."""
        history = cls(list_lineage(lab))
        history.is_partial = bool(history.labs[0].begins_at)
        reads: list[ReadLine] = []
        for each, fork in zip(history.labs, [*history.labs[1:], None], strict=True):
            journal = _load_journal(each)
            reads += read_lines.load(each.id)
            if fork is None:
                history._add(each, [*journal, *reads], present_time(each))
            else:
                shared = count_shared_commands(each, fork)
                steps: list[Step] = [*journal, *reads]
                history._add(each, [e for e in steps if e.seq <= shared], fork.begins_at)
                reads = list(_inherit(reads, journal, fork, shared))
        return history

    @classmethod
    def of_class(cls, room: Classroom) -> Transcript:
        """Return everything that happened in a class's shared labs, including what the class went back from."""
        ids = _list_lab_ids(room)
        history = cls(list(Lab.objects.filter(id__in=ids).order_by("created_at")))
        history.keys.append(room.secret)
        history.is_partial = len(history.labs) < len(ids)
        # A demo only gets an unrelated lab when it reveals an alert's cause, which other classes still have to find.
        is_demo, origins = load_sheet(room).is_demo, [list_lineage(e)[0] for e in history.labs]
        for lab, origin in zip(history.labs, origins, strict=True):
            if is_demo and origin != origins[0] and origin.begins_at:
                continue
            reads = read_lines.load(lab.id)
            history._add(lab, [*_load_journal(lab), *reads], present_time(lab))
        return history

    def _add(self, lab: Lab, steps: list[Step], until: Instant) -> None:
        """Add the part of a lab's history that the current engine can play."""
        intervals = list_playable(lab, lab.begins_at - 1, until)
        start = intervals[0].start if intervals else None
        self.is_partial |= not intervals or bool(start and start.at > lab.begins_at)
        if not intervals:
            return
        if start:
            # A checkpoint includes the entry with its number, but a line with that number came later.
            steps = [e for e in steps if _order(e) >= (start.seq, True, start.at)]
        steps = sorted((each for each in steps if each.at <= until), key=_order)
        self.segments.append(Segment(intervals, steps, until))


def _order(step: Step) -> tuple[int, bool, Instant]:
    return step.seq, isinstance(step, ReadLine), step.at


def _load_journal(lab: Lab) -> list[JournalEntry]:
    if lab.head > limits.REPLAY_COMMANDS_MAX:
        raise TooLong("commands")
    return list(lab.journal.defer("command"))


def _inherit(
    reads: list[ReadLine], journal: list[JournalEntry], fork: Lab, shared: int
) -> Iterator[ReadLine]:
    """Yield a parent's lines from the stretch that a fork's journal repeats."""
    ids, entries = {each.command_id for each in journal}, _load_journal(fork)
    own = [each for each in entries if each.command_id not in ids]
    for read in reads:
        is_repeated = 0 <= read.seq - shared <= len(entries) - len(own)
        is_later = read.seq > shared or read.at > fork.begins_at
        if is_repeated and is_later and not (own and read.at > own[0].at):
            yield ReadLine(read.seq - shared, read.at, read.query)
