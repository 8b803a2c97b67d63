"""The results of a finished attempt: what each check found, what the learner did, and a solution."""

import re
import threading
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab import clock
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.causes import keep_symptoms
from clusterlab.content.tasks.check_text import describe_checks, describe_cost
from clusterlab.content.tasks.registry import all_tasks, listed_tasks
from clusterlab.content.tasks.schema import ALERT, AUTHORED, TOPICS, Task
from clusterlab.disclosure import disclose
from clusterlab.labs.threads import wait_for_writes
from clusterlab.practice import attempts, coursework, limits, timing
from clusterlab.practice.catalog_views import attempt_title
from clusterlab.practice.kinds import kind_of
from clusterlab.practice.models import GRADED, NOT_GRADED, PRACTICE, Attempt, AttemptTask, SavedWork
from clusterlab.practice.scores import PASS_PERCENT, Score, never_started, total_score
from simulation.scenarios.script import is_wait

_RENDERING = threading.Lock()
"""A class that submits together gets its pages one at a time. Sharing the interpreter would be no faster, and
would stall the web server's sockets and any thread that holds SQLite's write lock."""


@require_safe
@never_cache
def results(request: HttpRequest, attempt_id: str) -> HttpResponse:
    """Show the results. During grading, the page polls with ?seen=VERSION and gets 204 until that changes."""
    attempt = attempts.find_attempt(request, attempt_id)
    if not attempt.finished_at:
        return redirect("attempt", attempt.id)
    if request.GET.get("seen") == "-".join(attempt.tasks.values_list("status", flat=True)):
        return HttpResponse(status=HTTPStatus.NO_CONTENT)
    with _RENDERING:
        wait_for_writes()
        return _render_results(request, attempt)


def _render_results(request: HttpRequest, attempt: Attempt) -> HttpResponse:
    tasks = list(attempt.tasks.all())
    assigned = coursework.hooks.find(attempt)
    unlisted = [each.name for each in tasks if each.task.source in (AUTHORED, ALERT)]
    offered = [*all_tasks(), *unlisted] if assigned else listed_tasks()
    available = set(offered) if not assigned or assigned.may_retry(tasks[0].name) else set()
    saved = SavedWork.objects.filter(task__attempt=attempt, task__cutoff=None).exclude(final=None)
    with_lab = set(saved.values_list("task", flat=True))
    cards: list[dict[str, Any]] = [
        task_card(each) | {"can_retry": each.name in available, "has_lab": each.pk in with_lab}
        for each in tasks
    ]
    if not (assigned and assigned.hides_results):
        _offer_solutions(attempt.person_id, tasks, cards)
    missed = [each for each in cards if each["score"].points < each["score"].most]
    total = total_score(tasks)
    unscaled = str(total.points), str(total.most)
    score = assigned.scale_exam_score(tasks) if assigned and attempt.mode != PRACTICE else unscaled
    context = {
        "attempt": attempt,
        "assigned": assigned,
        "credit": assigned and attempt.mode == PRACTICE and assigned.describe_credit(tasks[0]),
        "attempts_note": assigned and assigned.describe_attempts(tasks[0].name),
        "title": attempt_title(attempt),
        "version": "-".join(each.status for each in tasks),
        "total": total,
        "final_score": score,
        "is_scaled": total.most and score != unscaled,
        "has_ungraded": any(each.status == NOT_GRADED for each in tasks),
        "done": len(tasks) - total.waiting,
        "used": max(1, round(attempt.used_s / 60)),
        "limit": attempt.limit_s // 60,
        "outage_minutes": timing.outage_minutes(attempt),
        "pass_mark": Score(PASS_PERCENT, 100),
        "topics": {
            gettext(label): total_score(group)
            for key, label in TOPICS.items()
            if (group := [each for each in tasks if each.topic == key])
        },
        "cards": cards,
        "ending": attempt.mode == PRACTICE and kind_of(tasks[0]).describe_ending(tasks[0]),
        "has_missed": any(each["can_retry"] for each in missed),
        "expanded": ([each for each in missed if each["commands"]] or missed or cards)[0]["number"],
    }
    return render(request, "practice/results.html", context)


def _offer_solutions(person_id: int, tasks: list[AttemptTask], cards: list[dict[str, Any]]) -> None:
    """Mark the cards whose solutions are withheld, and record that the learner has seen the others."""
    reasons = disclose(person_id, [row.task for row in tasks])
    for row, card, reason in zip(tasks, cards, reasons, strict=True):
        card["withheld"] = reason.solution
        if reason.solution and row.is_alert:
            card |= {"has_lab": False, "review": ""}
        elif reason.cause:
            card |= task_card(row, hides_causes=True) | {"has_lab": False}
    record_views([row for row, reason in zip(tasks, reasons, strict=True) if not reason.solution])


def record_views(rows: list[AttemptTask]) -> None:
    """Record that a learner is being shown these tasks' solutions."""
    now, unseen = clock.time(), []
    for row in rows:
        if row.solution_seen_at is None:
            unseen.append(row.pk)
        elif now - max([row.solution_seen_at, *row.solution_rereads]) >= limits.REREAD_AFTER_S:
            rereads = [*row.solution_rereads, now][-limits.REREADS_MAX :]
            AttemptTask.objects.filter(pk=row.pk).update(solution_rereads=rereads)
    AttemptTask.objects.filter(pk__in=unseen).update(solution_seen_at=now)


def task_card(entry: AttemptTask, hides_causes: bool = False) -> dict[str, Any]:
    """Return what practice/results_task.html shows about one task."""
    task, language = entry.task, get_language()
    grade = keep_symptoms(task, entry.grade) if hides_causes else entry.grade
    checks = describe_checks(task, grade, language)
    if entry.status != GRADED:
        # An earlier grade may describe a lab that the learner changed afterward.
        checks = [each | {"passed": None, "found": None} for each in checks]
    lesson = all_lessons().get(task.definition.lesson)
    solution = [line.rstrip() for line in task.definition.solution if not is_wait(line)]
    return {
        "number": entry.number,
        "name": entry.name,
        "status": entry.status,
        "never_started": never_started(entry),
        "text": task.texts[language],
        "only": task.only_in,
        "score": total_score([entry]),
        "checks": checks,
        "cost": entry.status == GRADED and describe_cost(task, entry.grade),
        "review": _find_review(entry),
        "has_variants": kind_of(entry).has_variants,
        "is_zeroed": any(
            each["passed"] is False and not (each["points"] or "is_shared" in each)
            for each in checks
        ),
        "commands": [each | {"at": _clock(each["at"])} for each in entry.commands],
        "solution": solution,
        "files": _solution_files(task, solution),
        "lesson": lesson
        and {
            "name": lesson.name,
            "number": lesson.shown_number,
            "title": lesson.words[language].title,
        },
    }


def _find_review(row: AttemptTask) -> str:
    """Return the ID of an alert's investigation, once its attempt has ended."""
    has_review = row.is_alert and row.attempt.finished_at and row.status == GRADED
    return str(row.investigation.pk) if has_review else ""


def _solution_files(task: Task, solution: list[str]) -> list[tuple[str, str]]:
    """Return the name and text of each file that the solution uses and that the learner didn't get."""
    words = set(re.findall(r"[\w.-]+", " ".join(solution))) - set(task.definition.files)
    return [(name, text.rstrip()) for name, text in task.files.items() if name in words]


def _clock(seconds: float) -> str:
    minutes, rest = divmod(int(seconds), 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours}:{minutes:02}:{rest:02}" if hours else f"{minutes}:{rest:02}"
