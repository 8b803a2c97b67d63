"""The encores as a path of levels, with a learner's lowest cost beside the best known."""

from datetime import datetime, timedelta
from functools import partial
from typing import Any

import msgspec
from django.db import transaction
from django.dispatch import receiver
from django.urls import reverse
from django.utils.translation import get_language, gettext, ngettext

from clusterlab.accounts.models import Person
from clusterlab.content.tasks import registry
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import cost_of, find_budget
from clusterlab.content.tasks.schema import CPU, Task
from clusterlab.lessons.pages.left_off import ENCORE, Activity, NextStep, find_activities
from clusterlab.practice import attempts, history, series_hooks
from clusterlab.practice.models import PRACTICE, AttemptTask


def list_levels(person: Person | None) -> list[dict[str, Any]]:
    """Return the levels in order. The next one is the first unsolved one from where the learner last played."""
    tasks = [each for each in registry.listed_tasks().values() if each.definition.survival]
    tasks.sort(key=lambda task: task.definition.survival)
    wins = history.winning_grades(person, [each.name for each in tasks]) if person else {}
    latest = _find_latest(person)
    # The first level is the same puzzle as Saturday.
    first = int(bool(series_hooks.series.list_won_days(person)))
    place = next((n for n, e in enumerate(tasks) if latest and e.name == latest.name), first)
    upcoming = next((each for each in tasks[place:] + tasks if each.name not in wins), None)
    return [
        {
            "name": task.name,
            "number": task.definition.survival,
            "text": task.texts[get_language()],
            "only": task.only_in,
            "is_solved": task.name in wins,
            "is_next": task is upcoming,
            **_costs(task, wins.get(task.name, [])),
        }
        for task in tasks
    ]


def next_level(person: Person | None) -> str:
    """Return the name of the level that a learner should play next, or ""."""
    return next((each["name"] for each in list_levels(person) if each["is_next"]), "")


@receiver(find_activities)
def find_encores(person: Person | None, **_: object) -> list[Activity]:
    """Return the encores as one activity, unless an exam has closed them."""
    if attempts.running_exam(person):
        return []
    row = _find_latest(person)
    return [
        Activity(ENCORE, row and last_worked_at(row), partial(describe_next_encore, person, row))
    ]


def last_worked_at(row: AttemptTask) -> datetime:
    """Return when a learner last did something in a task."""
    worked_s = row.commands[-1]["at"] if row.commands else 0
    started_at: datetime = row.attempt.started_at
    return started_at + timedelta(seconds=worked_s)


def _find_latest(person: Person | None) -> AttemptTask | None:
    """Return the level that a learner started last."""
    mine = history.own_attempts(person).filter(mode=PRACTICE) if person else None
    # The home page shouldn't wait for all tasks to load if the visitor has never tried one.
    if mine is None or not mine.exists():
        return None
    names = [name for name, task in registry.listed_tasks().items() if task.definition.survival]
    rows = AttemptTask.objects.filter(attempt__in=mine, name__in=names).select_related("attempt")
    latest: AttemptTask | None = (
        rows.defer("variant", "result").order_by("attempt__started_at").last()
    )
    return latest


def describe_next_encore(person: Person | None, row: AttemptTask | None) -> NextStep | None:
    """Continue the level in `row` if it's open, or else start the next one."""
    is_open = row is not None and not (row.best_win or row.attempt.finished_at)
    levels = list_levels(person)
    target: dict[str, Any]
    if row and is_open:
        level = next(each for each in levels if each["name"] == row.name)
        label = gettext("Continue encore %(number)s") % level
        target = {"href": reverse("attempt", args=[row.attempt_id])}
    elif level := next((each for each in levels if each["is_next"]), {}):
        label = gettext("Start encore %(number)s") % level
        target = {
            "href": f"{reverse('tasks')}#survival",
            "start": reverse("attempt-start"),
            "fields": {"mode": PRACTICE, "task": level["name"]},
        }
    else:
        return None
    text = level["text"]
    return NextStep(kind=ENCORE, title=text.title, sentence=text.summary, label=label, **target)


@transaction.atomic
def save_win(row: AttemptTask, grade: Grade) -> None:
    """Keep a passing try's grade, unless an earlier try in the same attempt cost less."""
    this, definition = AttemptTask.objects.filter(pk=row.pk), row.task.definition
    stored = this.select_for_update().values_list("best_win", flat=True).first()
    wins = [msgspec.convert(stored, Grade), grade] if stored else [grade]
    best = min(wins, key=lambda each: cost_of(definition, each) or 0)
    this.update(best_win=msgspec.to_builtins(best))


def _costs(task: Task, wins: list[Grade]) -> dict[str, str]:
    """Return the best known cost and the learner's lowest, for the task's first budget."""
    if (found := find_budget(task.definition)) is None:
        return {}
    costs = [cost for each in wins if (cost := cost_of(task.definition, each)) is not None]
    return {
        "known": _amount(found[1].best, found[1].unit),
        "mine": _amount(min(costs), found[1].unit) if costs else "",
    }


def _amount(cost: int, unit: str) -> str:
    if unit == CPU:
        return f"{cost}m"
    return ngettext("%(n)s worker", "%(n)s workers", cost) % {"n": cost}
