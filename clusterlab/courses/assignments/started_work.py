"""Finds the edits that can cost students points for work that they've started."""

from clusterlab.courses import dates
from clusterlab.courses.models import LESSONS, Assignment

Edits = list[tuple[Assignment, Assignment]]
"""Each assignment before and after an edit."""


def find_backdated(edits: Edits) -> dict[Assignment, int]:
    """Return the started assignments that are now due earlier and in the past, with how many students started each."""
    now = dates.now()
    moved = (new for old, new in edits if new.due_at and new.due_at < min(now, old.due_at or now))
    return {each: count for each in moved if (count := _count_started(each))}


def find_reduced(edits: Edits) -> list[Assignment]:
    """Return the assignments that lost a lesson or a task that a student has worked on."""
    return [
        new
        for old, new in edits
        if (removed := sorted(set(old.items) - set(new.items))) and _has_work(old, removed)
    ]


def _has_work(assignment: Assignment, items: list[str]) -> bool:
    if assignment.kind == LESSONS:
        return bool(assignment.course.students.filter(lesson_records__lesson__in=items).exists())
    return bool(assignment.submissions.filter(scores__has_any_keys=items).exists())


def _count_started(assignment: Assignment) -> int:
    if assignment.kind != LESSONS:
        return int(assignment.submissions.count())
    students = assignment.course.students.filter(lesson_records__lesson__in=assignment.items)
    return int(students.values("pk").distinct().count())
