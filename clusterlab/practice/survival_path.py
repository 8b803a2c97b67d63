"""The survival challenges as a path of levels, with a learner's lowest cost beside the best known."""

from typing import Any

from django.utils.translation import get_language, ngettext

from clusterlab.accounts.models import Person
from clusterlab.content.tasks import registry
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.schema import COST, CPU, Task
from clusterlab.practice import history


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


def _costs(task: Task, wins: list[Grade]) -> dict[str, str]:
    """Return the best known cost and the learner's lowest, for the task's first budget."""
    for name, check in task.definition.checks.items():
        if budget := check.budget:
            values = [each.checks[name].values for each in wins if name in each.checks]
            costs = [int(each[COST]) for each in values if each.get(COST)]
            return {
                "known": _amount(budget.best, budget.unit),
                "mine": _amount(min(costs), budget.unit) if costs else "",
            }
    return {}


def _amount(cost: int, unit: str) -> str:
    if unit == CPU:
        return f"{cost}m"
    return ngettext("%(n)s worker", "%(n)s workers", cost) % {"n": cost}
