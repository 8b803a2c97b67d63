"""The life of an attempt: starting it, moving between its tasks, and finishing it.

Every change locks the attempt's row first, so that requests from two tabs or devices run one after the other.
"""

from collections.abc import Callable
from typing import Any

import msgspec
from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest
from django.utils import timezone
from django.utils.translation import gettext, override

from clusterlab import clock
from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.content.tasks.causes import keep_symptoms
from clusterlab.content.tasks.check_text import describe_checks, describe_cost
from clusterlab.content.tasks.schema import Task
from clusterlab.disclosure import Withheld
from clusterlab.practice import (
    check_limit,
    coursework,
    grading,
    limits,
    snapshots,
    task_labs,
    timing,
)
from clusterlab.practice.kinds import kind_for, kind_of
from clusterlab.practice.models import (
    EXAM,
    FAILED,
    NOT_GRADED,
    ON_THE_CLOCK,
    PENDING,
    PRACTICE,
    UNOPENED,
    Attempt,
    AttemptTask,
)
from clusterlab.runtime.models import ID_PATTERN, Link
from clusterlab.transactions import restartable


class AccessEnded(Http404):
    """An attempt's owner can no longer open it. The message is a translated explanation."""


class OnAnotherDevice(Http404):
    """An exam is open in another browser. The page at `url` can move it to this one."""

    def __init__(self, url: str) -> None:
        super().__init__()
        self.url = url


def start_attempt(
    person: Person,
    mode: str,
    tasks: list[Task],
    limit_s: int = 0,
    *,
    admit: Callable[[Person], Attempt | None] = lambda person: None,
    record: Callable[[Attempt], None] = lambda attempt: None,
) -> Attempt:
    """Start an attempt, with the files that its person may see. Nothing else starts one.

    `admit` and `record` run while the person is locked. `admit` can raise, or return an attempt to continue instead.
    A person can only have one timed attempt, so starting a second returns the first.
    """
    names = [each.name for each in tasks]
    tasks = [kind_for(each).build(person, each, mode, names) for each in tasks]
    if limit_s:
        timing.record_heartbeat()
    with transaction.atomic():
        # Lock the person, so that the two requests of a double click run one after the other.
        person = Person.objects.select_for_update().get(pk=person.pk)
        if earlier := admit(person):
            return earlier
        if limit_s and (running := person.attempts.filter(ON_THE_CLOCK).first()):
            return running
        attempt = Attempt.objects.create(person=person, mode=mode, limit_s=limit_s)
        AttemptTask.objects.bulk_create(
            AttemptTask(
                attempt=attempt,
                number=number,
                name=task.name,
                kind=kind_for(task).name,
                topic=task.definition.topic,
                variant=msgspec.to_builtins(task),
                max_points=task.points,
            )
            for number, task in enumerate(tasks, 1)
        )
        record(attempt)
    return attempt


def own_attempt(person: Person | None, id: str) -> Attempt | None:
    """Return a person's attempt as it's stored, without checking its deadline or its assignment."""
    return person.attempts.filter(id=id).first() if person and ID_PATTERN.fullmatch(id) else None


def find_attempt(request: HttpRequest, id: str) -> Attempt:
    """Return one of the visitor's attempts, or raise Http404. Finish it if its time has run out."""
    attempt = own_attempt(visitors.get_person(request), id)
    if attempt is None:
        raise Http404
    if (assigned := coursework.hooks.find(attempt)) and not assigned.may_open(request):
        explanation = assigned.explain_refusal(request)
        raise AccessEnded(explanation) if explanation else Http404
    enforce_deadline(attempt)
    if assigned and not attempt.finished_at and assigned.is_on_another_device(request):
        raise OnAnotherDevice(assigned.url)
    return attempt


def find_row(attempt: Attempt, number: int) -> AttemptTask:
    """Return one of an attempt's tasks, or raise Http404."""
    row = attempt.tasks.filter(number=number).first()
    if row is None:
        raise Http404
    return row


def running_exam(person: Person | None) -> Attempt | None:
    """Return the exam that a person is taking."""
    attempt = person.attempts.filter(ON_THE_CLOCK).first() if person else None
    if attempt:
        enforce_deadline(attempt)
    return attempt if attempt and not attempt.finished_at else None


def enforce_deadline(attempt: Attempt) -> None:
    """Bring an attempt's clock up to date, and finish the attempt if its time has run out."""
    if attempt.finished_at or not attempt.limit_s:
        return
    timing.record_heartbeat()
    attempt.refresh_from_db(
        fields=("clock_start", "stopped_at", "outage_s", "finished_at", "used_s")
    )
    # An instructor can change the time limit during an exam.
    assigned = None if attempt.finished_at else coursework.hooks.find(attempt)
    if assigned and assigned.limit_s not in (0, attempt.limit_s):
        # Time that has been used stays used, in case the exam is reopened.
        attempt.limit_s = max(assigned.limit_s, timing.seconds_used(attempt))
        attempt.save(update_fields=("limit_s",))
        transaction.on_commit(timing.publish_deadlines)
    if timing.seconds_left(attempt) == 0:
        finish(attempt)


def lock(attempt: Attempt) -> None:
    """Lock an attempt until the transaction ends, and reload it."""
    try:
        attempt.refresh_from_db(from_queryset=Attempt.objects.select_for_update())
    except Attempt.DoesNotExist:
        raise Http404 from None


@restartable
@transaction.atomic
def open_task(attempt: Attempt, number: int) -> AttemptTask:
    """Move to a task: have its lab prepared, and have the previous task graded."""
    lock(attempt)
    row = find_row(attempt, number)
    if attempt.finished_at:
        return row
    if attempt.position != number:
        grading.request_grade(find_row(attempt, attempt.position))
        attempt.position = number
        attempt.save(update_fields=("position",))
    if row.opened_at is None:
        row.opened_at = clock.time()
        row.save(update_fields=("opened_at",))
    if row.link_id is None:
        task_labs.request_lab(row)
    return row


def preload_labs(attempt: Attempt) -> None:
    """Read what grading an attempt needs from Redis, which saves its transaction a restart for each task."""
    for lab in attempt.tasks.exclude(link=None).values_list("link__lab", flat=True):
        snapshots.read_live_state(lab)


@restartable
def finish(attempt: Attempt) -> None:
    """End an attempt, and queue the tasks that have changed since they were last graded."""
    preload_labs(attempt)
    _finish(attempt)


@transaction.atomic
def _finish(attempt: Attempt) -> None:
    lock(attempt)
    if attempt.finished_at:
        return
    attempt.used_s, attempt.finished_at = timing.seconds_used(attempt), timezone.now()
    attempt.outage_s += timing.current_outage_s(attempt)
    attempt.stopped_at = None
    attempt.save(update_fields=("used_s", "finished_at", "outage_s", "stopped_at"))
    attempt.tasks.filter(is_held=True).update(is_held=False)
    for row in attempt.tasks.exclude(link=None).select_related("link").defer("variant", "commands"):
        grading.request_grade(row)
    without_lab = attempt.tasks.filter(status=UNOPENED)
    # A learner who was kept waiting for a lab had no chance to earn points, so that isn't a zero.
    kept_waiting = without_lab.filter(opened_at__lt=clock.time() - limits.LAB_WAIT_S)
    kept_waiting.exclude(prepare_at=None).update(status=FAILED)
    without_lab.update(points=0)
    attempt.tasks.update(prepare_at=None)
    if attempt.mode == EXAM:
        Link.objects.filter(attempt_tasks__attempt=attempt).delete()
    coursework.attempt_changed.send(Attempt, attempt=attempt)


def resume_exam(attempt: Attempt, limit_s: int) -> None:
    """Undo `finish`: restart an exam's clock where it stopped, and open its labs again. The attempt must be locked."""
    attempt.finished_at, attempt.limit_s = None, limit_s
    attempt.clock_start = clock.time() - attempt.used_s
    attempt.save(update_fields=("finished_at", "limit_s", "clock_start"))
    attempt.tasks.filter(graded_seq=None).update(status=UNOPENED, points=None)
    for row in attempt.tasks.exclude(lab=None).defer("variant", "commands"):
        attempt.tasks.filter(pk=row.pk).update(link=task_labs.create_exam_link(row, row.lab_id))
    coursework.exam_resumed.send(Attempt, attempt=attempt)
    transaction.on_commit(timing.publish_deadlines)


def state(attempt_task: AttemptTask, language: str) -> dict[str, Any]:
    """Return what the workspace shows of a task."""
    row, attempt = attempt_task, attempt_task.attempt
    link = None if attempt.finished_at else row.link
    has_help = attempt.mode == PRACTICE and not running_exam(attempt.person)
    assigned = coursework.hooks.find(attempt) if has_help else None
    checks_left = check_limit.checks_left(row, assigned)
    grade = check_limit.visible_grade(row, assigned) if has_help else None
    shows_grading = has_help and not row.is_held
    lab_error = check_error = ""
    with override(language):
        cost = describe_cost(row.task, grade) if has_help else None
        credit = assigned.describe_credit(row) if assigned else ""
        withheld = row.withheld if has_help else Withheld()
        if withheld.cause:
            grade = keep_symptoms(row.task, grade)
        hints = check_limit.list_hints(row, assigned, bool(withheld.cause)) if has_help else []
        attempts_note = assigned.describe_attempts(row.name) if assigned else ""
        if row.status == FAILED and row.graded_seq is None:
            lab_error = gettext(
                "ClusterLab couldn't set up this task's lab. The task won't be graded."
            )
        elif row.status == FAILED and shows_grading:
            check_error = gettext("ClusterLab couldn't check your work. It will try again.")
        elif row.status == NOT_GRADED and shows_grading:
            check_error = gettext(
                "Not graded: your lab is too busy to check. Remove pods, jobs or traffic that the task doesn’t need, and check again."
            )
    return {
        "mode": attempt.mode,
        "number": row.number,
        "left_s": timing.seconds_left(attempt),
        "is_paused": timing.current_outage_s(attempt) > 0,
        "is_finished": attempt.finished_at is not None,
        "is_closed_by_exam": attempt.mode == PRACTICE and not has_help,
        "results_url": results_url(attempt),
        "tasks": list(
            attempt.tasks.values(
                "number",
                "is_flagged",
                is_opened=Q(opened_at__isnull=False),
                has_commands=~Q(commands=[]),
            )
        ),
        "lab": link and {"id": link.lab_id, "ws": f"/ws/lab/{link.lab_id}?k={link.secret}"},
        "lab_error": lab_error,
        "hints": [] if withheld.hints else hints[: row.hints],
        "hints_withheld": withheld.hints,
        "last_hint_withheld": withheld.cause,
        "hints_left": len(hints[row.hints :]),
        "is_checking": shows_grading and row.status == PENDING,
        "checks_left": checks_left,
        "check_error": check_error,
        "checks": describe_checks(row.task, grade, language) if has_help else [],
        # A regrade can change the requirements while the page is open.
        "requirements": row.task.texts[language].task.items
        if has_help and row.is_regraded
        else None,
        "points": grade and grade.points,
        "max_points": row.max_points,
        "credit": credit,
        "cost": cost,
        "withheld": withheld.solution,
        "attempts_note": attempts_note,
    }


def is_on_stage(row: AttemptTask) -> bool:
    """Return whether a task is a survival level in free practice. Assigned and timed work keeps its checks."""
    attempt = row.attempt
    return (
        attempt.mode == PRACTICE
        and kind_of(row).has_stage(row.task)
        and not coursework.hooks.find(attempt)
    )


def results_url(attempt: Attempt) -> str:
    """Return the URL of an attempt's results."""
    return f"/tasks/attempts/{attempt.id}/results"


def resume_url(attempt: Attempt) -> str:
    """Return the URL of the task that the learner is working on, or of the results."""
    if attempt.finished_at:
        return results_url(attempt)
    return f"/tasks/attempts/{attempt.id}/{attempt.position}"
