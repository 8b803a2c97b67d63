"""Decides what a person may see of an exercise: its solution, hints, cause, starting files and review.

Every page, query, download and class asks `disclose`, and the server leaves out whatever it withholds. The apps that
have a reason to withhold something, such as courses, register a rule.

An open socket remembers whether its cause is withheld. A rule that withholds causes must therefore announce the writes
that change its answer (labs/rule_changes.py), and register the dates that do.
"""

import math
from collections.abc import Callable, Sequence
from itertools import chain
from typing import NamedTuple

from django.conf import settings
from django.utils.translation import gettext

from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.registry import is_listed
from clusterlab.content.tasks.schema import BUNDLED, Task

NOBODY = 0
"""Stands for the ID of a visitor who has no Person yet."""


class Withheld(NamedTuple):
    """Why a person can't see each part of an exercise now, in the active language. "" means that they can."""

    solution: str = ""
    """Any run of an alert gives away a cause, so this closes an alert in On call, and an assigned one's review."""
    cause: str = ""
    """The last hint, and everything with which the lab or a failed check explains a problem."""
    hints: str = ""
    """Even the first hints."""
    files: str = ""
    """The known good files that it starts with, which solve the exercises before it."""
    review: str = ""
    """The review of an alert that a class has handed out."""

    def merge(self, other: Withheld) -> Withheld:
        """Return what either withholds. These reasons come first."""
        return Withheld(*(mine or theirs for mine, theirs in zip(self, other, strict=True)))


Rule = Callable[[int, set[str], str], dict[str, Withheld]]
"""Takes a person's ID, some exercises' names, and the lesson whose challenge is meant, if any. Returns by name.

A challenge that isn't also a task has the name "".
"""
_RULES: list[Rule] = []
_SCHEDULES: list[Callable[[], float]] = []


def rule(function: Rule) -> Rule:
    """Register a reason to withhold something."""
    _RULES.append(function)
    return function


def schedule(function: Callable[[], float]) -> Callable[[], float]:
    """Register a rule's part of `next_change`."""
    _SCHEDULES.append(function)
    return function


def next_change() -> float:
    """Return the next Unix time at which the clock alone can withhold or release a cause, or infinity."""
    return min((each() for each in _SCHEDULES), default=math.inf)


def disclose(
    person_id: int | None, exercises: Sequence[Task | str], lesson: Lesson | None = None
) -> list[Withheld]:
    """Return what a person can't see of some exercises, given as tasks or by name. Pass `lesson` for its challenge.

    A name only gets the registered rules, so pass the task to ask about a solution or starting files.
    """
    names = [_shared_task(lesson) if lesson else _name(each) for each in exercises]
    # A job's solution is a whole shop, and so is the file that it starts with.
    earlier = list(map(_list_earlier_jobs, exercises))
    found = dict.fromkeys(chain(names, *earlier), Withheld())
    for each in _RULES:
        for name, withheld in each(
            person_id or NOBODY, set(found), lesson.name if lesson else ""
        ).items():
            found[name] = found[name].merge(withheld)

    def decide(exercise: Task | str, name: str, jobs: Sequence[str]) -> Withheld:
        before = next(filter(None, (found[each].solution for each in jobs)), "")
        site = _site_reason(exercise) if isinstance(exercise, Task) else ""
        return (
            Withheld(site, files=site if jobs else "")
            .merge(found[name])
            .merge(Withheld(before, files=before))
        )

    return list(map(decide, exercises, names, earlier, strict=False))


def withheld_from(
    person_id: int | None, exercise: Task | str, lesson: Lesson | None = None
) -> Withheld:
    """Return `disclose` for one exercise."""
    return disclose(person_id, [exercise], lesson)[0]


def public_solutions(tasks: dict[str, Task]) -> set[str]:
    """Return the names of the tasks whose solutions a visitor can read unless an assignment withholds them."""
    in_lessons = challenge_tasks()
    return {
        name
        for name, task in tasks.items()
        if (is_listed(task) or name in in_lessons) and not _site_reason(task)
    }


def challenge_tasks() -> dict[str, list[str]]:
    """Return the names of the lessons that use a task as their challenge, by the task's name."""
    found: dict[str, list[str]] = {}
    for lesson in all_lessons().values():
        if name := _shared_task(lesson):
            found.setdefault(name, []).append(lesson.name)
    return found


def _name(exercise: Task | str) -> str:
    return exercise if isinstance(exercise, str) else exercise.name


def _list_earlier_jobs(exercise: Task | str) -> Sequence[str]:
    """A school's task can take a job's name without being one."""
    return SHOP_JOB_NAMES[: max(exercise.shop_job - 1, 0)] if isinstance(exercise, Task) else ()


def _shared_task(lesson: Lesson) -> str:
    step = lesson.structure.challenge_step
    return step.challenge.task if step and step.challenge else ""


def _site_reason(task: Task) -> str:
    is_hidden = settings.HIDE_SOLUTIONS and task.source == BUNDLED
    return str(gettext("Solutions are turned off on this site.")) if is_hidden else ""
