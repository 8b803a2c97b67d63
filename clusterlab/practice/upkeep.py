"""Periodic jobs that finish expired attempts, retry lost work and delete old attempts."""

from datetime import timedelta

from celery import shared_task
from django.db import transaction
from django.db.models import F
from django.db.models.functions import Coalesce
from django.utils import timezone

from clusterlab import clock
from clusterlab.accounts.visitors import COOKIE_MAX_AGE_S
from clusterlab.practice import attempts, coursework, grading, limits, task_labs, timing
from clusterlab.practice.models import ON_THE_CLOCK, Attempt, AttemptTask


@shared_task(name="practice.sweep", ignore_result=True)
def sweep() -> None:
    """Finish the attempts whose time has run out, and queue any lab or grade that has no job."""
    running = Attempt.objects.filter(ON_THE_CLOCK)
    if running.exists() and not timing.is_web_server_down():
        timing.record_heartbeat()
        counted_until = Coalesce("stopped_at", clock.time())
        expired = running.filter(clock_start__lte=counted_until - F("limit_s"))
        for attempt in expired[: limits.ATTEMPTS_AT_ONCE_MAX]:
            attempts.enforce_deadline(attempt)
    overdue = AttemptTask.objects.filter(prepare_at__lte=clock.time() - limits.LAB_WAIT_S)
    for row in overdue.only("pk"):
        task_labs.request_lab(row)
    grading.queue_missing_grades()


@shared_task(name="practice.forget_attempts", ignore_result=True)
def forget_attempts() -> None:
    """Delete attempts and their labs after a year, like progress in a lesson. A course keeps its own."""
    oldest = timezone.now() - timedelta(seconds=COOKIE_MAX_AGE_S)
    old = coursework.unassigned().filter(started_at__lt=oldest).values_list("id", flat=True)
    while some := list(old[: limits.ATTEMPTS_AT_ONCE_MAX]):
        with transaction.atomic():
            task_labs.delete_task_labs(some)
            Attempt.objects.filter(id__in=some).delete()
