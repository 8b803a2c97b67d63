"""The log of changes that affect grades or the roster."""

from datetime import datetime

from clusterlab.courses.models import Assignment, Change, Staff, Student

OVERRIDE, EXCUSE, EXTENSION, RETAKE = "override", "excuse", "extension", "retake"
DROPPED, MERGED, REOPENED = "dropped", "merged", "reopened"
EXTRA_TIME, ATTENDANCE, SIGN_IN_LINK = "extra-time", "attendance", "sign-in-link"
ADDED_TIME, EXTRA_ATTEMPT, ADMITTED = "added-time", "extra-attempt", "admitted"
REMOVED_TIME, RETAKE_CANCELED, EXAM_ENDED = "removed-time", "retake-canceled", "exam-ended"
"""Actions that concern one student."""
ALL_SIGN_IN_LINKS = "all-sign-in-links"
IMPORTED, IMPORT_UNDONE = "imported", "import-undone"
"""Roster imports. The entries only have counts and dates, so they name no student."""
REMOVED = "removed"
"""A student was removed. The entry must not say who, because their data is deleted."""
DUE_DATE, POINTS, ITEMS, MINUTES = "due-date", "points", "items", "minutes"
ACCEPTS_LATE, LATE_PENALTY, DELETED = "accepts-late", "late-penalty", "deleted"
OPENING_DATE, RELEASE = "opening-date", "release"
ATTEMPTS, HIDES_SOLUTIONS, ROOM_CODE = "attempts", "hides-solutions", "room-code"
ROSTER_ONLY, SINGLE_DEVICE, CLOSES_LESSONS = "roster-only", "single-device", "closes-lessons"
CHECKS, REGRADE, PURPOSE = "checks", "regrade", "purpose"
"""Actions that concern a whole assignment."""
REGRADED, NOT_REGRADED = "regraded", "not-regraded"
"""What a regrade did for one student."""
TRASHED, CATEGORY, WEIGHTS = "trashed", "category", "weights"
"""Changes to the trash and the term plan."""
STAFF_INVITED, STAFF_JOINED, STAFF_ROLE = "staff-invited", "staff-joined", "staff-role"
STAFF_REMOVED, CLASS_CODE = "staff-removed", "class-code"
"""Actions that concern the whole course."""


def record(
    staff: Staff,
    action: str,
    before: object = None,
    after: object = None,
    *,
    student: Student | None = None,
    assignment: Assignment | None = None,
    subject: str = "",
    note: str = "",
) -> None:
    """Add an entry. Times are stored as Unix times."""
    Change.objects.create(
        course=staff.course,
        student=student,
        assignment=assignment,
        subject=assignment.title if assignment else subject,
        author=staff.name,
        action=action,
        before=before.timestamp() if isinstance(before, datetime) else before,
        after=after.timestamp() if isinstance(after, datetime) else after,
        note=note,
    )
