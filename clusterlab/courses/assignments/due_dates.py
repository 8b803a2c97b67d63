"""Finds the edits that move a due date into the past after students have started the work."""

from datetime import datetime

from django.db.models import Count

from clusterlab.courses import dates
from clusterlab.courses.models import Assignment, Course

DueDates = dict[int, datetime | None]


def load_due_dates(course: Course) -> DueDates:
    """Return the due date of each assignment that a student has started."""
    return dict(course.assignments.filter(submissions__isnull=False).values_list("pk", "due_at"))


def find_backdated(course: Course, before: DueDates) -> list[Assignment]:
    """Return those that are now due earlier and in the past, with how many students have `started` each."""
    past = course.assignments.filter(pk__in=before, due_at__lt=dates.now())
    return [
        each
        for each in past.annotate(started=Count("submissions"))
        if (old := before[each.pk]) is None or each.due_at < old
    ]
