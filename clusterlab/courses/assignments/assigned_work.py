"""Starts the attempts in which students do homework tasks and exams."""

from collections.abc import Sequence
from datetime import datetime

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext

from clusterlab.accounts.models import Person
from clusterlab.accounts.rate_limits import TOO_MANY, try_consume_as
from clusterlab.authoring.registry import find_task, is_authored
from clusterlab.content.alerts.as_task import find_alert_task
from clusterlab.content.tasks.registry import new_seed
from clusterlab.content.tasks.schema import Task
from clusterlab.courses import dates, limits
from clusterlab.courses.assignments import exam_revisions
from clusterlab.courses.grades import removed_items, scoring, submissions
from clusterlab.courses.models import (
    EXAM,
    LESSONS,
    Adjustment,
    AssignedAttempt,
    Assignment,
    Student,
    Submission,
)
from clusterlab.practice import attempts
from clusterlab.practice import models as practice
from clusterlab.practice.actions import Refusal, require_capacity, require_no_exam
from clusterlab.practice.models import Attempt
from clusterlab.practice.scores import never_started
from simulation.kernel.units import ceil_div


def due_date(student: Student, assignment: Assignment) -> datetime | None:
    """Return a student's own due date."""
    adjustment = assignment.adjustments.filter(student=student).first()
    return scoring.own_due_date(assignment, adjustment)


def exam_seconds(student: Student, assignment: Assignment) -> int:
    """Return a student's time limit. Extra time is rounded up to a whole minute."""
    return 60 * ceil_div(assignment.minutes * (100 + student.extra_time_percent), 100)


def item_points(
    assignment: Assignment,
    adjustment: Adjustment | None,
    name: str,
    scores: Sequence[Sequence[float]],
) -> tuple[float, float]:
    """Return how many of an assignment's points one task has earned, and how many it's worth."""
    removed = removed_items.find_removed([assignment])[assignment.pk]

    def points(scores: Sequence[Sequence[float]]) -> float:
        work = scoring.Work({name: scores}, is_finished=False)
        extension = Adjustment(due_at=adjustment.due_at) if adjustment else None
        return scoring.compute_grade(assignment, work, extension, dates.now(), removed).points or 0

    return points(scores), points([(1, 0)])


def attempts_at(student: Student, assignment: Assignment) -> QuerySet[Attempt]:
    """Return a student's attempts at an assignment, newest first."""
    mine = Attempt.objects.filter(
        assigned__submission__student=student, assigned__submission__assignment=assignment
    )
    return mine.order_by("-assigned__id")


def attempts_left(assignment: Assignment, submission: Submission, task: str) -> int | None:
    """Return how many more times a student can start a homework task, or None if there's no limit."""
    if not assignment.attempts_max:
        return None
    rows = submissions.tasks_of(submission) if submission.pk else []
    used = sum(row.name == task and not never_started(row) for row in rows)
    return max(0, assignment.attempts_max + submission.extra_attempts - used)


def start(student: Student, assignment: Assignment, task: str = "") -> Attempt:
    """Start an exam or one homework task, or return the attempt that is already open. Raise Refusal if not allowed."""
    is_exam = assignment.kind == EXAM
    # This also finishes a timed attempt whose time has run out.
    attempts.running_exam(student.person)
    unfinished = attempts_at(student, assignment).filter(finished_at=None)
    if not is_exam:
        require_no_exam(student.person)
        unfinished = unfinished.filter(tasks__name=task)
    if attempt := unfinished.first():
        return attempt
    if not scoring.accepts_work(assignment, due_date(student, assignment)):
        raise Refusal(
            gettext("The due date has passed, and this assignment doesn’t accept late work.")
        )
    if not try_consume_as(f"student-{student.pk}", "assigned", limits.STARTS_PER_HOUR_MAX):
        message = gettext("You’ve started too many tasks this hour. Try again later.")
        raise Refusal(message, TOO_MANY)
    require_capacity()
    names = assignment.items if is_exam else [task]
    tasks = [found for name in names if (found := _pick_variant(assignment, name))]
    missing = set(names) - {each.name for each in tasks}
    if not tasks or any(map(is_authored, missing)):
        raise Refusal(gettext("This task is no longer available. Tell your instructor."))

    def admit(person: Person) -> Attempt | None:
        if open_attempt := unfinished.first():
            return open_attempt
        locked = Submission.objects.select_for_update()
        submission, _ = locked.get_or_create(student=student, assignment=assignment)
        if is_exam:
            _begin_exam(submission, person)
        elif attempts_left(assignment, submission, task) == 0:
            raise Refusal(gettext("You’ve used all of your attempts at this task."), 403)
        return None

    def record(attempt: Attempt) -> None:
        # The start decides whether an exam is late, so it uses the same clock as due dates.
        attempt.started_at = dates.now()
        attempt.save(update_fields=("started_at",))
        submission = Submission.objects.get(student=student, assignment=assignment)
        AssignedAttempt.objects.create(attempt=attempt, submission=submission)

    mode = practice.EXAM if is_exam else practice.PRACTICE
    limit_s = exam_seconds(student, assignment) if is_exam else 0
    return attempts.start_attempt(student.person, mode, tasks, limit_s, admit=admit, record=record)


def _pick_variant(assignment: Assignment, name: str) -> Task | None:
    if name in assignment.alerts:
        return find_alert_task(name, new_seed(), _taught_lessons(assignment))
    if assignment.kind == EXAM and is_authored(name):
        return exam_revisions.find_task(assignment, name, new_seed())
    return find_task(name, new_seed())


def _taught_lessons(assignment: Assignment) -> set[str]:
    """Return the course's assigned lessons that have opened, unless they're due after an assignment."""
    lessons = assignment.course.assignments.filter(kind=LESSONS)
    if assignment.due_at:
        lessons = lessons.exclude(due_at__gt=assignment.due_at)
    return {name for each in lessons if scoring.has_opened(each) for name in each.items}


def _begin_exam(submission: Submission, person: Person) -> None:
    if submission.is_finished or submission.is_grading:
        raise Refusal(gettext("You’ve already taken this exam."))
    if person.attempts.filter(practice.ON_THE_CLOCK).exists():
        raise Refusal(gettext("Another exam is still running. Submit it first."))
    submission.is_grading = True
    submission.save()


@transaction.atomic
def allow_retake(submission: Submission) -> None:
    """Let a student start an exam again, unless they're taking it now. Each task's best score counts."""
    submission.refresh_from_db(from_queryset=Submission.objects.select_for_update())
    is_running = submission.attempts.filter(attempt__finished_at=None).exists()
    if submission.assignment.kind == EXAM and not is_running:
        submission.is_finished = submission.is_grading = False
        submission.save()
