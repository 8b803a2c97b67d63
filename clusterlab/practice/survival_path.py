"""The survival challenges as a path of levels, with a learner's lowest cost beside the best known."""

from typing import Any

import msgspec
from django.db import transaction
from django.utils.translation import get_language, ngettext

from clusterlab.accounts.models import Person
from clusterlab.content.tasks import registry
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import cost_of, find_budget
from clusterlab.content.tasks.schema import CPU, Task
from clusterlab.practice import history
from clusterlab.practice.models import AttemptTask


def list_levels(person: Person | None) -> list[dict[str, Any]]:
    """Return the levels in order. The first one that isn't solved is marked as next."""
    tasks = [each for each in registry.listed_tasks().values() if each.definition.survival]
    tasks.sort(key=lambda task: task.definition.survival)
    wins = history.winning_grades(person, [each.name for each in tasks]) if person else {}
    upcoming = next((each for each in tasks if each.name not in wins), None)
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
    """Return the name of the first level that a learner hasn't solved, or ""."""
    return next((each["name"] for each in list_levels(person) if each["is_next"]), "")


@transaction.atomic
def save_win(row: AttemptTask, grade: Grade) -> None:
    """Keep a passing try's grade, unless an earlier try in the same attempt cost less."""
    this, definition = AttemptTask.objects.filter(pk=row.pk), row.task.definition
    stored = this.select_for_update().values_list("best_win", flat=True).first()
    wins = [msgspec.convert(stored, Grade), grade] if stored else [grade]
    this.update(best_win=msgspec.to_builtins(min(wins, key=lambda e: cost_of(definition, e) or 0)))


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
