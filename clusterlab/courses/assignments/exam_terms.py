"""The terms on which running exams are being taken, for finding out whether an edit would make them worse."""

from typing import NamedTuple

from clusterlab.courses.assignments.assigned_work import exam_seconds
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import Adjustment, AssignedAttempt, Course
from clusterlab.practice import timing

ENDED, SHORTENED, CLOSED, LATE = "ended", "shortened", "closed", "late"


class Terms(NamedTuple):
    """What one student's running exam depends on."""

    limit_s: int
    used_s: int
    has_opened: bool
    credit_percent: int
    """How much of the score counts, given when the student started."""


def load_terms(course: Course) -> dict[int, Terms]:
    """Return the terms of each exam that is running in a course, by the ID of its AssignedAttempt."""
    running = AssignedAttempt.objects.filter(
        submission__student__course=course, attempt__finished_at=None, attempt__limit_s__gt=0
    )
    extended = Adjustment.objects.filter(student__course=course).exclude(due_at=None)
    extensions = {(each.student_id, each.assignment_id): each for each in extended}
    terms = {}
    for work in running.select_related("attempt", "submission__student", "submission__assignment"):
        student, exam = work.submission.student, work.submission.assignment
        due_at = scoring.own_due_date(exam, extensions.get((student.pk, exam.pk)))
        late_percent = 100 - exam.late_penalty_percent if exam.accepts_late else 0
        terms[work.pk] = Terms(
            exam_seconds(student, exam) + 60 * work.added_minutes,
            timing.seconds_used(work.attempt),
            scoring.has_opened(exam),
            late_percent if due_at and work.attempt.started_at > due_at else 100,
        )
    return terms


def find_harms(before: dict[int, Terms], after: dict[int, Terms]) -> set[tuple[str, int]]:
    """Return each way in which an exam is worse off, with the exam's ID."""
    harms = set()
    for pk in before.keys() & after.keys():
        old, new = before[pk], after[pk]
        if new.limit_s < old.limit_s:
            harms.add((ENDED if new.limit_s <= new.used_s else SHORTENED, pk))
        if old.has_opened and not new.has_opened:
            harms.add((CLOSED, pk))
        if new.credit_percent < old.credit_percent:
            harms.add((LATE, pk))
    return harms
