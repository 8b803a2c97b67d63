"""What each learner did in their own labs during a class, and what the instructor did there.

A lab's journal names the link that sent each command. The instructor takes control through a private link, and
faults are sent on behalf of the class. When a class ends, the work is saved with each member, so that grades
don't change when learners continue at home or their labs are deleted.
"""

from collections import defaultdict
from datetime import datetime
from typing import Any, NamedTuple

import msgspec
from django.db.models import Q
from django.dispatch import receiver

from clusterlab.accounts.models import OwnedLab
from clusterlab.classroom.models import Classroom, Member
from clusterlab.content.lessons.schema import Step, step_numbers
from clusterlab.content.lessons.text_validation import HINT_COUNT
from clusterlab.content.sheets.cues import Sheet
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, progress, run_labs
from clusterlab.lessons.runs.task_outcomes import (
    CHALLENGE,
    HELPED,
    SOLUTION,
    SOLVED,
    challenge_outcome,
    check_for_help,
)
from clusterlab.runtime.actors import CLASS_ACTOR
from clusterlab.runtime.models import JournalEntry, Link, Pin

DISRUPTED, OPEN = "disrupted", "open"
"""The outcomes of an unsolved task, with or without a fault from the instructor. task_outcomes.py has the others."""
LEARNER, INSTRUCTOR, FAULT = "learner", "instructor", "fault"


class Work(msgspec.Struct):
    """One learner's work in a class."""

    step: int = 0
    """The lesson step that they reached, or 0 if they did nothing in the lesson."""
    is_done: bool = False
    tasks: dict[int, str] = {}
    """The outcome of each task that they were given, by step number."""
    earlier_tasks: list[int] = []
    """The tasks that they worked on before they joined the class."""
    instructor_commands: int = 0
    faults: int = 0


class Entry(NamedTuple):
    """A command in a lab's journal."""

    seq: int
    at: int
    sender: str
    id: str


class Journals:
    """The journals and pins of some labs, loaded in bulk."""

    def __init__(self, labs: set[str]) -> None:
        senders = {
            each.actor: INSTRUCTOR for each in Link.objects.filter(lab__in=labs, is_private=True)
        }
        senders[CLASS_ACTOR] = FAULT
        # Loading the app's page, pressing Ctrl-C or saving a file isn't work on the cluster.
        rows = JournalEntry.objects.filter(lab__in=labs).exclude(
            command__do__in=("visit", "cancel", "save-file")
        )
        self.entries: dict[str, list[Entry]] = defaultdict(list)
        for lab, seq, at, actor, id in rows.values_list("lab", "seq", "at", "actor", "command_id"):
            self.entries[lab].append(Entry(seq, at, senders.get(actor, LEARNER), id))
        pins = Pin.objects.filter(lab__in=labs).values_list("lab", "name", "seq")
        self.pins: dict[tuple[str, str], int] = {(lab, name): seq for lab, name, seq in pins}

    def count(self, labs: set[str], sender: str) -> int:
        """Count a sender's commands. A line that became several commands counts once."""
        sent = (each for lab in labs for each in self.entries[lab] if each.sender == sender)
        return len({each.id.partition(".")[0] for each in sent})

    def senders(self, run: Run, step: Step) -> set[str]:
        """Return who sent commands between the start of a step and its goal."""
        solved_pin = run_labs.solved_pin(step)
        lab = run.pins.get(solved_pin) or run.pins.get(step.id, "")
        return self.senders_in(lab, run, step, self.pins.get((lab, solved_pin)))

    def senders_in(self, lab: str, run: Run, step: Step, last: int | None = None) -> set[str]:
        """Like `senders`, for one of the run's labs. `last` is the last journal entry to consider."""
        first = self.pins.get((lab, step.id), 0)
        return {
            each.sender
            for each in self.entries[lab]
            if first < each.seq <= (each.seq if last is None else last)
            and each.at <= run.marks.get(step.id, each.at)
        }


def load_work(room: Classroom, sheet: Sheet, members: list[Member]) -> dict[int, Work]:
    """Return each member's work, by member: as saved when the class ended, or else as it is now."""
    saved = {
        each.pk: msgspec.convert(each.work, Work, strict=False) for each in members if each.work
    }
    return saved | _collect(room, sheet, [each for each in members if not each.work])


def save_work(room: Classroom, sheet: Sheet) -> None:
    """Save every member's work, because the class is ending."""
    members = list(room.members.all())
    work = _collect(room, sheet, members)
    for each in members:
        each.work = msgspec.to_builtins(work[each.pk], str_keys=True)
    Member.objects.bulk_update(members, ["work"])


def _collect(room: Classroom, sheet: Sheet, members: list[Member]) -> dict[int, Work]:
    steps, persons = sheet.steps, [each.person_id for each in members]
    runs = {
        run.person_id: run for run in Run.objects.filter(lesson=sheet.lesson, person__in=persons)
    }
    owned = OwnedLab.objects.filter(Q(lesson=sheet.lesson) | Q(opened_at__gte=room.begun_at))
    if room.ended_at is not None:
        owned = owned.filter(opened_at__lte=room.ended_at)
    labs: dict[int, dict[str, datetime]] = defaultdict(dict)
    rows = owned.filter(person__in=persons).values_list("person", "link__lab", "opened_at")
    for person, lab, opened_at in rows:
        labs[person][lab] = opened_at
    journals = Journals({lab for each in labs.values() for lab in each})

    found = {}
    for member in members:
        run, work = runs.get(member.person_id), Work()
        in_class = {lab for lab, at in labs[member.person_id].items() if at >= member.joined_at}
        if run is not None and steps:
            work = _lesson_work(run, steps, journals)
            if run.begun_at < member.joined_at:
                work.earlier_tasks = [
                    each for each in work.tasks if run.pins.get(steps[each - 1].id) not in in_class
                ]
                # They may have continued in the lab that they had before.
                in_class |= set(run.pins.values())
        work.instructor_commands = journals.count(in_class, INSTRUCTOR)
        work.faults = journals.count(in_class, FAULT)
        found[member.pk] = work
    return found


def step_number(run: Run, steps: list[Step]) -> int:
    """Return the place of a run's step, from 1. A finished run is at the last one, and another edition's step is 0."""
    if here := progress.story_step(run, steps):
        return steps.index(here) + 1
    return len(steps) if is_past_end(run, steps) else 0


def shown_number(place: int, steps: list[Step]) -> int:
    """Return the number that the lesson's page shows for the step at a place."""
    return step_numbers(steps)[steps[place - 1].id] if 0 < place <= len(steps) else place


def is_past_end(run: Run, steps: list[Step]) -> bool:
    """Return whether a run has finished these steps. It may have gone on to others, such as the optional part."""
    return not run.step or (run.done_at is not None and all(run.step != each.id for each in steps))


def has_reached_goal(run: Run, step: Step) -> bool:
    """Return whether a step's goal was reached in the learner's own lab.

    The mark alone doesn't show that, because a fork of the shared lab inherits the marks of earlier steps.
    """
    if step.challenge:
        return CHALLENGE in run.task_outcomes
    return bool(step.do and step.do.goal) and step.id in run.marks and step.id in run.values


def _lesson_work(run: Run, steps: list[Step], journals: Journals) -> Work:
    tasks = {
        number: _outcome(run, step, journals)
        for number, step in enumerate(steps, 1)
        if step.challenge or (step.do and step.do.goal)
        if step.id in run.pins or has_reached_goal(run, step)
    }
    # The class puts learners at its own step, so their position alone says nothing about their work.
    has_worked = (
        any((run.values, run.hints, run.commands, run.task_outcomes, not run.step))
        or challenge.get_attempt(run).tests > 0
        or len(run.pins.keys() - {step.id for step in steps if step.is_only_review}) > 1
        or journals.count(set(run.pins.values()), LEARNER) > 0
    )
    is_done = is_past_end(run, steps) or progress.is_looking_back(run, steps)
    return Work(step_number(run, steps) if has_worked else 0, is_done, tasks)


def _outcome(run: Run, step: Step, journals: Journals) -> str:
    if not has_reached_goal(run, step):
        return DISRUPTED if journals.count({run.pins[step.id]}, FAULT) else OPEN
    if step.challenge:
        return challenge_outcome(run)
    if _is_help(journals.senders(run, step)):
        return HELPED
    return SOLUTION if run.hints.get(f"{step.id}/do") == HINT_COUNT else SOLVED


def _is_help(senders: set[str]) -> bool:
    return INSTRUCTOR in senders or senders == {FAULT}


@receiver(check_for_help, sender=Run)
def was_helped(run: Run, step: Step, **_: Any) -> bool:
    """Return whether an instructor solved the task whose goal a run has just reached."""
    assert run.link is not None
    lab = run.link.lab_id
    # Undo copies commands into a new lab, while the instructor's link stays with the earlier one.
    owned = OwnedLab.objects.filter(person=run.person_id, lesson=run.lesson)
    return _is_help(
        Journals({lab, *owned.values_list("link__lab", flat=True)}).senders_in(lab, run, step)
    )


def best_outcomes(run: Run, steps: list[Step]) -> dict[str, str]:
    """Return the best outcome of each of these steps whose goal the learner has reached, by step ID."""
    recorded = run.task_outcomes
    keys = {step.id: CHALLENGE if step.challenge else step.id for step in steps}
    return {id: recorded[key][0] for id, key in keys.items() if key in recorded}
