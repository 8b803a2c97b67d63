"""Creates and copies courses."""

from datetime import UTC, datetime, timedelta
from functools import cache
from zoneinfo import ZoneInfo, available_timezones

from django.contrib.auth.models import User
from django.db import transaction
from django.utils.crypto import get_random_string

from clusterlab.courses import limits, private_tasks
from clusterlab.courses.grades import lesson_rules
from clusterlab.courses.models import LESSONS, Assignment, Course, Staff


@cache
def time_zones() -> list[str]:
    """Return the names of the time zones that a course can use."""
    # A system's database can hold stray files, such as build/etc/localtime.
    names = (name for name in available_timezones() if "/" in name and name[0].isupper())
    return ["UTC", *sorted(names)]


def create_course(
    user: User | None, title: str, time_zone: str, needs_class_code: bool = False
) -> Course:
    """Create a course with this user as its instructor. An unknown time zone becomes UTC."""
    zone = time_zone if time_zone in time_zones() else "UTC"
    with transaction.atomic():
        course: Course = Course.objects.create(
            title=title[: limits.TITLE_CHARACTERS_MAX],
            time_zone=zone,
            needs_class_code=needs_class_code,
        )
        if user is not None:
            Staff.objects.create(course=course, user=user)
    return course


def copy_course(user: User, course: Course, title: str, days: int) -> Course:
    """Copy a course's settings and assignments, and move all dates by a number of days."""
    with transaction.atomic():
        copy = create_course(user, title, course.time_zone, course.needs_class_code)
        copy.is_open = course.is_open
        copy.category_weights = course.category_weights
        copy.starts_on = course.starts_on and course.starts_on + timedelta(days=days)
        copy.save(update_fields=["category_weights", "starts_on", "is_open"])
        for assignment in course.assignments.all():
            assignment.pk, assignment.course, assignment.is_released = None, copy, False
            assignment.opens_at = _shift(assignment.opens_at, days, course.zone)
            assignment.due_at = _shift(assignment.due_at, days, course.zone)
            if assignment.kind == LESSONS:
                assignment.challenges = lesson_rules.with_challenges(assignment.items)
            replace_room_code(assignment)
            assignment.restart_protection()
            private_tasks.keep_own(assignment, user)
            if assignment.items:
                assignment.save(force_insert=True)
    return copy


def new_room_code() -> str:
    """Return a code that is easy to announce."""
    return str(get_random_string(6, "0123456789"))


def replace_room_code(copy: Assignment) -> None:
    """Give a copied exam its own code, because another class has heard the original's."""
    copy.room_code = copy.room_code and new_room_code()


def _shift(moment: datetime | None, days: int, zone: ZoneInfo) -> datetime | None:
    """Keep the local time of day. A time that daylight saving time skips moves forward."""
    if moment is None:
        return None
    return (moment.astimezone(zone) + timedelta(days=days)).astimezone(UTC)
