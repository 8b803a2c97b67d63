"""A learner's scores so far.

Only finished attempts and the wins on a survival level's stage count, so the grades of a running exam stay hidden.
The week's days have their own page, and don't count.
"""

from datetime import datetime, timedelta

import msgspec
from django.db.models import F, QuerySet

from clusterlab.accounts.models import Person
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import cost_of, find_budget
from clusterlab.content.tasks.schema import TOPICS, Task
from clusterlab.content.week.registry import all_days
from clusterlab.practice import coursework, limits
from clusterlab.practice.models import GRADED, Attempt, AttemptTask


def topic_scores(person: Person) -> dict[str, tuple[int, int]]:
    """Return the points earned and the points possible in each topic's recent tasks, if it has any."""
    recent: dict[str, list[tuple[int, int]]] = {}
    for topic, points, most in _graded(person).values_list("topic", "points", "max_points"):
        scores = recent.setdefault(topic, [])
        if len(scores) < limits.RECENT_TASKS:
            scores.append((points or 0, most))
    return {
        topic: (sum(each[0] for each in recent[topic]), sum(each[1] for each in recent[topic]))
        for topic in TOPICS
        if topic in recent
    }


def best_scores(person: Person) -> dict[str, tuple[int, int]]:
    """Return the points earned and the points possible in the best try at each task, by name."""
    best: dict[str, tuple[int, int]] = {}
    for name, points, most in _graded(person).values_list("name", "points", "max_points"):
        # Compare shares, because editing a task can change its points.
        if name not in best or (points or 0) * best[name][1] > best[name][0] * most:
            best[name] = (points or 0, most)
    return best | {
        name: (most, most) for name, most in _won(person).values_list("name", "max_points")
    }


def lowest_costs(person: Person, tasks: dict[str, Task]) -> dict[str, int]:
    """Return the cost of the cheapest win at each of these tasks that has a budget, by name."""
    names = [name for name, task in tasks.items() if find_budget(task.definition)]
    passed = _graded(person).filter(name__in=names, points=F("max_points"))
    won = _won(person).filter(name__in=names)
    costs: dict[str, int] = {}
    for name, grade in (
        *passed.values_list("name", "result"),
        *won.values_list("name", "best_win"),
    ):
        if (cost := cost_of(tasks[name].definition, msgspec.convert(grade, Grade))) is not None:
            costs[name] = min(cost, costs.get(name, cost))
    return costs


def last_worked_at(row: AttemptTask) -> datetime:
    """Return when a learner last did something in a task."""
    worked_s = row.commands[-1]["at"] if row.commands else 0
    started_at: datetime = row.attempt.started_at
    return started_at + timedelta(seconds=worked_s)


def own_attempts(person: Person) -> QuerySet[Attempt]:
    """Return the attempts that a learner started in Practice."""
    return coursework.unassigned().filter(person=person).exclude(tasks__name__in=_day_names())


def _day_names() -> list[str]:
    return [each.task_name for each in all_days()]


def _won(person: Person) -> QuerySet[AttemptTask]:
    return AttemptTask.objects.filter(attempt__person=person, best_win__isnull=False).exclude(
        name__in=_day_names()
    )


def _graded(person: Person) -> QuerySet[AttemptTask]:
    """Return the graded tasks of finished attempts, newest first."""
    finished = own_attempts(person).filter(finished_at__isnull=False)
    tasks = AttemptTask.objects.filter(attempt__in=finished, status=GRADED)
    return tasks.order_by("-attempt__finished_at", "-number")
