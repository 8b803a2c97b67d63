"""A periodic job that grades homework that a student did but never checked, such as with their own kubectl.

A lab's journal doesn't record the time of day, so on-time work can't be told from late work afterward. The job
therefore requests the grade soon after the work, before the due date arrives.
"""

from celery import shared_task
from django.db import transaction
from django.db.models import Q
from django.db.models.functions import Coalesce

from clusterlab.courses import dates, limits
from clusterlab.courses.models import TASKS, Adjustment, Assignment
from clusterlab.practice import grading
from clusterlab.practice.models import PENDING, Attempt, AttemptTask


@shared_task(name="courses.grade_unchecked_work", ignore_result=True)
def grade_unchecked_work() -> None:
    """Request a grade for each lab that has changed since its last one. It takes one query if none has."""
    now = dates.now()
    extended = Adjustment.objects.filter(due_at__gte=now).values("assignment")
    current = Assignment.objects.filter(Q(due_at__gte=now) | Q(due_at=None) | Q(pk__in=extended))
    changed = AttemptTask.objects.exclude(status=PENDING).filter(
        attempt__assigned__submission__assignment__in=current.filter(kind=TASKS),
        attempt__finished_at=None,
        link__lab__head__gt=Coalesce("graded_seq", 0),
    )
    urgent = changed.order_by("attempt__assigned__submission__assignment__due_at")
    for attempt in list(urgent.values_list("attempt", flat=True)[: limits.UNCHECKED_AT_ONCE_MAX]):
        with transaction.atomic():
            Attempt.objects.select_for_update().filter(pk=attempt).first()
            if row := changed.filter(attempt=attempt).first():
                grading.request_grade(row, is_awaited=False)
