"""A class's control over lesson runs: how far learners may advance, and where they start."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

import msgspec
from django.db.models import QuerySet

from clusterlab.accounts.models import Person
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.content.lessons.scenes import RETRY
from clusterlab.content.lessons.schema import FIRST, NEW
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import learner_work, notes, progress, run_labs, task_outcomes
from clusterlab.runtime.actors import CLASS_ACTOR
from clusterlab.runtime.labs import forks
from clusterlab.runtime.models import JournalEntry, Lab, Link

MERGED_FIELDS = (
    "answers",
    "values",
    "outcomes",
    "ways",
    "missed",
    "hints",
    "files",
    "marks",
)
"""The dictionaries in which a run records progress that holds in every edition of a lesson."""
THROUGH_ENDING = "/ending"
"""A limit that stops nobody. It tells the challenge that a class has covered the steps before it."""


class ClassPosition(msgspec.Struct):
    """Where a class is in a lesson: the step, the pinned lab, and the answers and outcomes so far."""

    step: str
    lab: Lab | None = None
    pin: str = ""
    outcomes: dict[str, str] = {}
    answers: dict[str, Any] = {}
    """The learner's own."""


def limit_progress(lesson: str, persons: Iterable[int], until: str) -> None:
    """Stop these learners' runs at a step/phase position. An empty position removes the limit."""
    Run.objects.filter(lesson=lesson, person__in=persons).update(until=until)


def class_runs(lesson: str, persons: Iterable[int]) -> QuerySet[Run]:
    """Return the runs of a class's learners in its lesson."""
    return Run.objects.filter(lesson=lesson, person__in=persons)


def mark_left_open(lesson: str, persons: Iterable[int], since: datetime) -> None:
    """Flag the unfinished runs that changed since the class started, because the class is ending."""
    class_runs(lesson, persons).filter(changed_at__gte=since).exclude(step="").update(
        left_open=True
    )


def is_valid_position(lesson: Lesson, place: str) -> bool:
    """Return whether a lesson has this position. An empty position means the end of the lesson."""
    return not place or place in lesson.positions()


def set_frozen(lesson: str, persons: Iterable[int], is_frozen: bool) -> None:
    """Freeze or unfreeze these learners' lessons."""
    class_runs(lesson, persons).update(frozen=is_frozen)


def take_over(person: int, link: Link | None) -> None:
    """Keep a learner in the lab that their instructor has taken over. With None, release the learner."""
    end_takeover([person])
    if link is not None:
        Run.objects.filter(person=person, link=link).update(taken=True, had_instructor=True)


def note_fault(links: Iterable[Link]) -> None:
    """Record that an instructor is injecting a fault into these labs, which might solve a task."""
    Run.objects.filter(link__in=links).update(had_instructor=True)


def end_takeover(persons: Iterable[int]) -> None:
    """Release learners whose labs an instructor has taken over."""
    Run.objects.filter(person__in=persons, taken=True).update(taken=False)


def has_failed(run: Run) -> bool:
    """Return whether a learner has to try their step again, because its goal is out of reach."""
    return (run.phase == "do" and RETRY in run.read) or progress.is_at_dead_end(run)


def disrupted_runs(runs: Iterable[Run]) -> set[int]:
    """Return the IDs of the runs that have failed in a lab into which the instructor injected a fault."""
    failed = {run.link.lab_id: run.pk for run in runs if has_failed(run) and run.link is not None}
    faults = JournalEntry.objects.filter(lab__in=failed, actor=CLASS_ACTOR)
    return {failed[lab] for lab in faults.values_list("lab", flat=True)}


def transfer_run(run: Run, person: Person) -> None:
    """Give a run to another person. If they have started the lesson too, merge the two runs.

    The merged run continues from the position that is further along. Someone who has finished the lesson
    continues with the class, and has still finished it.
    """
    own = Run.objects.select_for_update().filter(person=person, lesson=run.lesson).first()
    if own is not None:
        is_same_edition = _edition(own) is _edition(run)
        # A class's limit is a position in the class's edition.
        keeps_own = _progress(own) > _progress(run) >= 0 and (is_same_edition or not run.until)
        own.until, own.frozen = run.until, run.frozen
        run, other = (own, run) if keeps_own else (run, own)
        if edition := _edition(run):
            notes.inherit(run, edition, other)
        for name in MERGED_FIELDS:
            setattr(run, name, getattr(other, name) | getattr(run, name))
        if is_same_edition:
            _merge_labs(run, other)
        run.shop_source = run.shop_source or other.shop_source
        run.file_copies = [*other.file_copies, *run.file_copies]
        for line in other.commands:
            learner_work.record_command(run, line)
        task_outcomes.merge(run, other.task_outcomes)
        run.done_at = min(filter(None, (run.done_at, other.done_at)), default=None)
        other.delete()
    run.person = person
    run.save()


def _merge_labs(run: Run, other: Run) -> None:
    lesson, pins = _edition(run), dict(other.pins)
    if run.challenge and lesson and (step := lesson.structure.challenge_step):
        # A challenge's lab only suits its own variant.
        pins.pop(step.id, None)
    run.pins, run.challenge = pins | run.pins, run.challenge or other.challenge
    run.solved = list(dict.fromkeys([*other.solved, *run.solved]))


def _edition(run: Run) -> Lesson | None:
    lesson = all_lessons().get(run.lesson)
    return lesson and progress.edition_of(run, lesson)


def _progress(run: Run) -> float:
    """Return the share of its edition that a run has done, or -1 if it's finished or the position is unknown."""
    lesson, place = _edition(run), f"{run.step}/{run.phase}"
    if progress.is_at_opening_review(run) and not run.done_at:
        return 0
    positions = lesson.positions() if lesson else []
    return positions.index(place) / len(positions) if place in positions else -1


def join_lesson(person: Person, lesson: Lesson, moment: ClassPosition, until: str) -> Run:
    """Move a learner to the class's position, unless they're already past it in the class's edition.

    A step that starts with a fresh lab gets one. Any other step starts in a fork of the class's lab. Raise
    Refused if that pin hasn't been saved yet.
    """
    run = Run.objects.select_for_update().filter(person=person, lesson=lesson.name).first()
    run = run or Run(person=person, lesson=lesson.name, edition=lesson.edition)
    is_same_edition = progress.edition_of(run, lesson).edition == lesson.edition
    if not is_same_edition:
        progress.change_edition(run, lesson)
    step = lesson.structure.step(moment.step) or lesson.structure.steps[0]
    run.plays_first = False
    run.until = until or (THROUGH_ENDING if step.challenge else "")
    has_passed = (
        step.challenge and is_same_edition and not run.step and task_outcomes.passed_at(run)
    )
    if _is_before(lesson, run, step.id) and not has_passed:
        run.answers = {**run.answers, **moment.answers}
        run.outcomes = {**run.outcomes, **moment.outcomes}
        if step.challenge:
            progress.enter_step(run, lesson, step)
        elif step.start in (FIRST, NEW) or moment.lab is None:
            run.link, run.pins = None, {}
            progress.enter_step(run, lesson, step)
        else:
            run_labs.switch_lab(run, forks.fork_lab(moment.lab, moment.pin))
            progress.start_step(run, lesson, step)
    run.save()
    return run


def _is_before(lesson: Lesson, run: Run, step: str) -> bool:
    """Tell whether a run has not come to a step yet, or was over before the class began."""
    ids = [each.id for each in lesson.structure.steps]
    here = progress.story_step(run, lesson.structure.steps)
    return here is None or ids.index(here.id) < ids.index(step)
