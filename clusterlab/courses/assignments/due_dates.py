"""Finds the edits that move a due date into the past after students have started the work."""

from datetime import datetime

from clusterlab.courses import dates
from clusterlab.courses.models import LESSONS, Assignment, Course

DueDates = dict[int, datetime | None]


def load_due_dates(course: Course) -> DueDates:
    """Return the due date of each assignment."""
    return dict(course.assignments.values_list("pk", "due_at"))


def find_backdated(course: Course, before: DueDates) -> dict[Assignment, int]:
    """Return the started assignments that are now due earlier and in the past, with how many students started each."""
    past = course.assignments.filter(pk__in=before, due_at__lt=dates.now())
    moved = (each for each in past if (old := before[each.pk]) is None or each.due_at < old)
    return {each: count for each in moved if (count := _count_started(each))}


def _count_started(assignment: Assignment) -> int:
    if assignment.kind != LESSONS:
        return int(assignment.submissions.count())
    students = assignment.course.students.filter(lesson_records__lesson__in=assignment.items)
    return int(students.values("pk").distinct().count())
