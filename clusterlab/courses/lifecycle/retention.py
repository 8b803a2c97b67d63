"""Deletes courses that nobody has used for COURSES_KEPT_DAYS, and empties the trash."""

from datetime import datetime, timedelta

from celery import shared_task
from django.conf import settings
from django.db.models import Max

from clusterlab.courses import dates, private_tasks
from clusterlab.courses.lifecycle import removal, trash
from clusterlab.courses.models import Adjustment, Assignment, Course
from clusterlab.courses.roster import import_undo

FOREVER_DAYS = 365_000
"""A longer period would overflow a date."""


def _period() -> timedelta | None:
    days = settings.COURSES_KEPT_DAYS
    return timedelta(days=days) if 0 < days < FOREVER_DAYS else None


def deletion_date(course: Course) -> datetime | None:
    """Return when a course will be deleted unless its staff open it again, or None if it never will."""
    period = _period()
    if period is None:
        return None
    due = course.assignments.aggregate(last=Max("due_at"))
    extended = Adjustment.objects.filter(assignment__course=course).aggregate(last=Max("due_at"))
    last: datetime = max(filter(None, (course.active_at, due["last"], extended["last"])))
    return last + period


@shared_task(name="courses.forget_courses", ignore_result=True)
def forget_courses() -> None:
    """Delete the courses whose retention period has ended, and whatever has expired in the trash."""
    for expired in Course.objects.filter(deleted_at__lte=trash.cutoff()):
        removal.delete_course(expired)
    for assignment in Assignment.objects.filter(deleted_at__lte=trash.cutoff()):
        removal.delete_assignment(assignment)
    private_tasks.purge_unused()
    import_undo.forget_expired()
    period = _period()
    if period is None:
        return
    idle = Course.active.filter(active_at__lt=dates.now() - period)
    for course_id in list(idle.values_list("id", flat=True)):
        # Deleting takes a while, and someone may have opened this course in the meantime.
        course = idle.filter(id=course_id).first()
        if course and (date := deletion_date(course)) and date < dates.now():
            removal.delete_course(course)
