"""A periodic job that grades homework that a student did but never checked, such as with their own kubectl.

A lab's journal says when each command was sent, so the grade covers the on-time work however late the job runs.
"""

from celery import shared_task
from django.db import transaction
from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce, Greatest

from clusterlab import clock
from clusterlab.courses import dates, limits
from clusterlab.courses.assignments.attempt_hooks import AssignedWork
from clusterlab.courses.models import TASKS, Adjustment
from clusterlab.practice import grading
from clusterlab.practice.models import FAILED, IS_ALERT, Attempt, AttemptTask
from clusterlab.runtime.models import JournalEntry
from clusterlab.transactions import restartable

SUBMISSION = "attempt__assigned__submission"
ASSIGNMENT = f"{SUBMISSION}__assignment"


@shared_task(name="courses.grade_unchecked_work", ignore_result=True)
def grade_unchecked_work() -> None:
    """Request a grade for each lab with on-time work since its last one, and release the held grades that are due."""
    extension = Adjustment.objects.filter(
        student=OuterRef(f"{SUBMISSION}__student"), assignment=OuterRef(ASSIGNMENT)
    )
    homework = AttemptTask.objects.filter(
        attempt__finished_at=None, **{f"{ASSIGNMENT}__kind": TASKS}
    ).alias(
        due_at=F(f"{ASSIGNMENT}__due_at"),
        extended_to=Coalesce(Subquery(extension.values("due_at")), "due_at"),
        deadline=Greatest("due_at", "extended_to"),
    )
    ungraded = JournalEntry.objects.filter(
        lab=OuterRef("link__lab"), seq__gt=Coalesce(OuterRef("graded_seq"), 0)
    )
    is_open = Q(due_at=None) | Q(deadline__gte=dates.now())
    has_work = Q(link__lab__head__gt=Coalesce("graded_seq", 0)) & (
        is_open | Exists(ungraded.filter(sent_at__lte=OuterRef("deadline")))
    )
    is_due = Q(due_at__isnull=False, deadline__lt=dates.now())
    has_no_limit = Q(**{f"{ASSIGNMENT}__checks_max": 0}) & ~IS_ALERT
    # A waiting check may be the student's best result. One that is being retried is only replaced if it was free.
    is_idle = Q(grade_at=None) | (Q(status=FAILED) & has_no_limit)
    rows = homework.filter((has_work & is_idle) | (Q(is_held=True) & (has_no_limit | is_due)))
    urgent = rows.order_by("due_at").values_list("attempt", flat=True)
    for attempt in list(urgent[: limits.UNCHECKED_AT_ONCE_MAX]):
        _grade(rows, attempt)


@restartable
@transaction.atomic
def _grade(rows: QuerySet[AttemptTask], attempt: str) -> None:
    Attempt.objects.select_for_update().filter(pk=attempt).first()
    if row := rows.filter(attempt=attempt).first():
        assigned = AssignedWork(row.attempt.assigned)
        deadline = assigned.deadline()
        # An alert has no checks, and a grade that its student could see would be a forecast.
        is_limited = row.is_alert or assigned.checks_max > 0
        grading.grade_on_time_work(row, deadline, is_held=is_limited and clock.time() <= deadline)
