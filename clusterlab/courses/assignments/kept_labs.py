"""Keeps the current lab of each student's lessons out of the lab cleanup."""

from datetime import date

from django.db.models import QuerySet
from django.dispatch import receiver

from clusterlab.lessons.models import Run
from clusterlab.runtime import limits
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage.retention import labs_expiring


@receiver(labs_expiring)
def renew_lesson_labs(labs: QuerySet[Lab], today: date, **_: object) -> None:
    """Count students' lesson labs as visited today, in short batches."""
    runs = Run.objects.filter(person__enrollments__isnull=False, link__lab__in=labs)
    while batch := list(runs.values_list("link__lab", flat=True)[: limits.FORGOTTEN_AT_ONCE_MAX]):
        Lab.objects.filter(id__in=batch).update(visited_on=today)
