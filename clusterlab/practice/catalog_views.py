"""The catalog at /tasks: a suggested task, On call, the practice exam and all tasks."""

from datetime import datetime, timedelta
from math import ceil
from typing import Any

from django.conf import settings
from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.timesince import timesince
from django.utils.translation import get_language, gettext, ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks import registry
from clusterlab.content.tasks.level import find_budget
from clusterlab.content.tasks.schema import BUILD, CPU, LEVELS, SCHOOL, SURVIVAL_TITLE, TOPICS, Task
from clusterlab.practice import attempts, coursework, history, limits, timing
from clusterlab.practice.kinds import KINDS, kind_for
from clusterlab.practice.models import PRACTICE, Attempt, AttemptTask
from clusterlab.practice.scores import Score, total_score

SURVIVAL = "survival"
"""The topic that lists the survival tasks, whatever their own."""


@require_safe
@never_cache
def catalog(request: HttpRequest) -> HttpResponse:
    """Show the catalog. An unknown topic or level doesn't filter anything."""
    person = visitors.get_person(request)
    if exam := attempts.running_exam(person):
        return resume_exam_page(request, exam)
    topic, level = request.GET.get("topic", ""), request.GET.get("level", "")
    topics = {SURVIVAL: SURVIVAL_TITLE, **TOPICS}
    topic, level = topic if topic in topics else "", level if level in LEVELS else ""
    context: dict[str, Any] = {"running": _list_unfinished(person) if person else []}
    rows = _rows(person)
    context["suggested"] = _suggest(rows)
    rows = [each for each in rows if level in ("", each["level"])]
    context |= {
        "topic": topic,
        "level": level,
        "topics": {key: gettext(label) for key, label in topics.items()},
        "levels": {key: gettext(label) for key, label in LEVELS.items()},
        "groups": {
            gettext(label): group
            for key, label in topics.items()
            if topic in ("", key) and (group := [each for each in rows if each["topic"] == key])
        },
        "short": {"tasks": limits.SHORT_EXAM_TASKS, "minutes": limits.SHORT_EXAM_S // 60},
        "exam": {"tasks": settings.EXAM_TASKS, "minutes": settings.EXAM_MINUTES},
    }
    return render(request, "practice/catalog.html", context)


def resume_exam_page(request: HttpRequest, exam: Attempt, status: int = 200) -> HttpResponse:
    """Return the page that replaces the catalog and all results during an exam."""
    context = {
        "exam": exam,
        "title": attempt_title(exam),
        "minutes": _minutes_left(exam),
        "assigned": coursework.hooks.find(exam),
    }
    return render(request, "practice/catalog_exam.html", context, status=status)


def attempt_title(attempt: Attempt) -> str:
    """Return the name of an attempt's assignment or mode, or the title of its task if it's practice."""
    if assigned := coursework.hooks.find(attempt):
        return assigned.title
    if attempt.mode != PRACTICE:
        return gettext("Practice exam")
    return AttemptTask.objects.get(attempt=attempt).task.texts[get_language()].title


def describe_running(attempt: Attempt) -> dict[str, Any]:
    """Return what the banner of an unfinished attempt shows."""
    return {"id": attempt.id, "title": attempt_title(attempt), "minutes": _minutes_left(attempt)}


def _rows(person: Person | None) -> list[dict[str, Any]]:
    """Return the entries of the task list, easiest first."""
    listed = registry.listed_tasks()
    best = history.best_scores(person) if person else {}
    costs = history.lowest_costs(person, listed) if person else {}
    tasks = sorted(listed.values(), key=lambda task: task.definition.survival)
    rows = [_row(task, best.get(task.name)) for task in tasks if kind_for(task).is_in_practice]
    for row in rows:
        row["level_label"] = gettext(LEVELS[row["level"]])
        if row["name"] in costs:
            row["cost"] = _describe_cost(listed[row["name"]], costs[row["name"]])
    return sorted(rows, key=lambda row: list(LEVELS).index(row["level"]))


def _describe_cost(task: Task, cost: int) -> str:
    """Every win has full marks, so what it cost is the result to beat."""
    budget = find_budget(task.definition)
    if budget and budget[1].unit == CPU:
        return str(gettext("Best: %(cost)sm CPU") % {"cost": cost})
    return str(ngettext("Best: %(n)s worker", "Best: %(n)s workers", cost) % {"n": cost})


def _suggest(rows: list[dict[str, Any]]) -> dict[str, Any]:
    """Return the first task that the learner hasn't solved, or the first of all if they've solved every one."""

    def is_solved(row: dict[str, Any]) -> bool:
        best = row["best"]
        return bool(best and best.points == best.most)

    row = min(rows, key=is_solved)
    lesson = all_lessons().get(row["lesson"])
    picture = lesson.structure.picture if lesson else "lesson"
    return row | {"drawing": [f"drawings/{picture}.svg", "drawings/lesson.svg"]}


def _row(task: Task, best: tuple[int, int] | None) -> dict[str, Any]:
    text, definition = task.texts[get_language()], task.definition
    return {
        "name": task.name,
        "title": text.title,
        "summary": text.summary,
        "topic": SURVIVAL if definition.survival else definition.topic,
        "level": definition.level,
        "lesson": definition.lesson,
        "is_build": definition.kind == BUILD,
        "minutes": definition.minutes,
        "best": Score(*best) if best else None,
        "is_school": task.source == SCHOOL,
        "only": task.only_in,
    }


def _list_unfinished(person: Person) -> list[dict[str, Any]]:
    mine = history.own_attempts(person).filter(finished_at=None, mode=PRACTICE)
    listed = [name for name, kind in KINDS.items() if kind.is_in_practice]
    unsolved = mine.filter(tasks__best_win__isnull=True, tasks__kind__in=listed)
    return [describe_running(each) for each in unsolved[: limits.RESUMABLE_SHOWN_MAX]]


def describe_results(person: Person) -> dict[str, Any]:
    """Return a learner's scores by topic and their finished attempts."""
    mine = history.own_attempts(person)
    return {
        "topic_scores": [
            {"key": key, "label": gettext(TOPICS[key]), "score": Score(*score)}
            for key, score in history.topic_scores(person).items()
        ],
        "past": _past(mine.exclude(finished_at=None)),
    }


def _past(finished: QuerySet[Attempt]) -> list[dict[str, Any]]:
    tasks = Prefetch("tasks", AttemptTask.objects.defer("variant", "commands", "result"))
    recent = finished.order_by("-finished_at").prefetch_related(tasks)
    return [
        {
            "id": each.id,
            "title": attempt_title(each),
            "ago": _ago(each.finished_at or each.started_at),
            "score": total_score(each.tasks.all()),
        }
        for each in recent[: limits.PAST_ATTEMPTS_SHOWN_MAX]
    ]


def _ago(moment: datetime) -> str:
    if timezone.now() - moment < timedelta(minutes=1):
        return gettext("just now")
    return gettext("%(span)s ago") % {"span": timesince(moment, depth=1)}


def _minutes_left(attempt: Attempt) -> int | None:
    left = timing.seconds_left(attempt)
    return None if left is None else ceil(left / 60)
