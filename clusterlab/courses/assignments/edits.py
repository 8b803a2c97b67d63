"""What follows from editing an assignment, in its own form or on the Assignments tab."""

from clusterlab.courses import change_log
from clusterlab.courses.grades import categories
from clusterlab.courses.models import Assignment, Staff

LOGGED_FIELDS = {
    "opens_at": change_log.OPENING_DATE,
    "due_at": change_log.DUE_DATE,
    "points": change_log.POINTS,
    "items": change_log.ITEMS,
    "minutes": change_log.MINUTES,
    "accepts_late": change_log.ACCEPTS_LATE,
    "late_penalty_percent": change_log.LATE_PENALTY,
    "purpose": change_log.PURPOSE,
    "attempts_max": change_log.ATTEMPTS,
    "checks_max": change_log.CHECKS,
    "hides_solutions": change_log.HIDES_SOLUTIONS,
    "room_code": change_log.ROOM_CODE,
    "is_roster_only": change_log.ROSTER_ONLY,
    "is_single_device": change_log.SINGLE_DEVICE,
    "closes_lessons": change_log.CLOSES_LESSONS,
}


def record_edit(staff: Staff, stored: Assignment, assignment: Assignment) -> None:
    """Rescale the overrides of an assignment that was just saved, and log the changes that affect grades."""
    if stored.points != assignment.points:
        # An override keeps its share of the points, as computed grades do.
        for each in assignment.adjustments.exclude(points=None):
            each.points = round(each.points * assignment.points / stored.points, 2)
            each.save(update_fields=["points"])
    for field, action in LOGGED_FIELDS.items():
        before, after = getattr(stored, field), getattr(assignment, field)
        if before != after:
            change_log.record(staff, action, before, after, assignment=assignment)
    before, after = map(categories.category_of, (stored, assignment))
    if stored.category != assignment.category and before != after:
        change_log.record(staff, change_log.CATEGORY, before, after, assignment=assignment)
