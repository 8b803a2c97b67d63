"""Describes the entries of a course's change log in sentences."""

from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

from django.utils.translation import gettext, gettext_noop, pgettext

from clusterlab.courses import change_log as log
from clusterlab.courses import dates
from clusterlab.courses.assignments import content
from clusterlab.courses.grades import categories, scoring
from clusterlab.courses.models import FOR_GRADE, INSTRUCTOR, LESSONS, TASKS, Change, Course

SENTENCES = {
    log.OVERRIDE: gettext_noop(
        "{author} changed {student}’s grade for “{subject}” from {before} to {after}."
    ),
    log.EXCUSE: gettext_noop("{author} excused {student} from “{subject}”."),
    log.EXTENSION: gettext_noop(
        "{author} moved {student}’s due date for “{subject}” from {before} to {after}."
    ),
    log.RETAKE: gettext_noop(
        "{author} allowed {student} to retake “{subject}”. The previous grade was {before}."
    ),
    log.REOPENED: gettext_noop("{author} reopened “{subject}” for {student}."),
    log.ADDED_TIME: gettext_noop("{author} gave {student} {after} more min in “{subject}”."),
    log.REMOVED_TIME: gettext_noop("{author} took back {after} min from {student} in “{subject}”."),
    log.RETAKE_CANCELED: gettext_noop("{author} canceled {student}’s retake of “{subject}”."),
    log.EXAM_ENDED: gettext_noop("{author} ended “{subject}” for {student}."),
    log.EXTRA_ATTEMPT: gettext_noop(
        "{author} allowed {student} another attempt at each task in “{subject}”."
    ),
    log.ADMITTED: gettext_noop("{author} added {student}, who had joined by link, to the roster."),
    log.ATTEMPTS: gettext_noop(
        "{author} changed the attempt limit for “{subject}” from {before} to {after}."
    ),
    log.CHECKS: gettext_noop(
        "{author} changed the check limit for “{subject}” from {before} to {after}."
    ),
    log.PURPOSE: gettext_noop("{author} changed the type of homework for “{subject}” to {after}."),
    log.REGRADE: gettext_noop("{author} started a regrade of “{subject}”."),
    log.REGRADED: gettext_noop(
        "{author}’s regrade changed {student}’s computed grade for “{subject}” from {before} to {after}."
    ),
    log.NOT_REGRADED: gettext_noop(
        "One of {student}’s tasks in “{subject}” couldn’t be regraded, so it keeps its score."
    ),
    log.HIDES_SOLUTIONS: gettext_noop("{author} hid the solutions for “{subject}”."),
    log.ROOM_CODE: gettext_noop("{author} changed the room code for “{subject}”."),
    log.ROSTER_ONLY: gettext_noop("{author} limited “{subject}” to students on the roster."),
    log.SINGLE_DEVICE: gettext_noop("{author} limited “{subject}” to one device at a time."),
    log.CLOSES_LESSONS: gettext_noop("{author} closed lessons during “{subject}”."),
    log.STAFF_INVITED: gettext_noop("{author} created an invitation with the role {after}."),
    log.STAFF_JOINED: gettext_noop("{author} joined the staff with the role {after}."),
    log.STAFF_ROLE: gettext_noop("{author} changed {subject}’s role to {after}."),
    log.STAFF_REMOVED: gettext_noop("{author} removed {subject} from the staff."),
    log.CLASS_CODE: gettext_noop("{author} required the class code for attendance."),
    log.EXTRA_TIME: gettext_noop(
        "{author} changed {student}’s extra time from {before} to {after}."
    ),
    log.ATTENDANCE: gettext_noop("{author} marked {student} as present at “{subject}”."),
    log.SIGN_IN_LINK: gettext_noop("{author} issued {student} a new sign-in link."),
    log.ALL_SIGN_IN_LINKS: gettext_noop("{author} issued every student a new sign-in link."),
    log.REMOVED: gettext_noop("{author} permanently erased a student’s data."),
    log.IMPORTED: gettext_noop("{author} imported a roster: {after}."),
    log.IMPORT_UNDONE: gettext_noop("{author} undid the roster import of {before}."),
    log.DROPPED: gettext_noop("{author} marked {student} as dropped."),
    log.MERGED: gettext_noop("{author} merged the duplicate entry “{before}” into {student}."),
    log.TRASHED: gettext_noop("{author} moved “{subject}” to Recently deleted."),
    log.CATEGORY: gettext_noop(
        "{author} changed the category of “{subject}” from {before} to {after}."
    ),
    log.WEIGHTS: gettext_noop("{author} changed the weights from {before} to {after}."),
    log.OPENING_DATE: gettext_noop(
        "{author} changed the opening date of “{subject}” from {before} to {after}."
    ),
    log.DUE_DATE: gettext_noop(
        "{author} changed the due date of “{subject}” from {before} to {after}."
    ),
    log.POINTS: gettext_noop(
        "{author} changed the points for “{subject}” from {before} to {after}."
    ),
    log.ITEMS: gettext_noop(
        "{author} changed the contents of “{subject}” from {before} to {after}."
    ),
    log.MINUTES: gettext_noop(
        "{author} changed the time limit for “{subject}” from {before} to {after} minutes."
    ),
    log.ACCEPTS_LATE: gettext_noop("{author} allowed late work for “{subject}”."),
    log.LATE_PENALTY: gettext_noop(
        "{author} changed the late penalty for “{subject}” from {before} to {after}."
    ),
    log.RELEASE: gettext_noop("{author} released the results of “{subject}”."),
    log.DELETED: gettext_noop("{author} deleted “{subject}” and its grades."),
}
REVERSALS = {
    log.HIDES_SOLUTIONS: gettext_noop("{author} stopped hiding the solutions for “{subject}”."),
    log.ROSTER_ONLY: gettext_noop("{author} opened “{subject}” to students who joined by link."),
    log.SINGLE_DEVICE: gettext_noop("{author} allowed several devices at once in “{subject}”."),
    log.CLOSES_LESSONS: gettext_noop("{author} allowed lessons during “{subject}”."),
    log.CLASS_CODE: gettext_noop("{author} stopped requiring the class code for attendance."),
    log.DROPPED: gettext_noop("{author} reinstated {student}."),
    log.TRASHED: gettext_noop("{author} restored “{subject}”."),
    log.OVERRIDE: gettext_noop(
        "{author} removed the override of {student}’s grade for “{subject}”, which was {before}."
    ),
    log.EXCUSE: gettext_noop("{author} stopped excusing {student} from “{subject}”."),
    log.EXTENSION: gettext_noop(
        "{author} removed {student}’s extension for “{subject}”, which ran until {before}."
    ),
    log.ATTENDANCE: gettext_noop("{author} marked {student} as absent from “{subject}”."),
    log.ACCEPTS_LATE: gettext_noop("{author} stopped accepting late work for “{subject}”."),
    log.RELEASE: gettext_noop("{author} hid the results of “{subject}”."),
}
"""The sentences for entries whose new value is None or False."""


def describe_changes(changes: Iterable[Change], course: Course) -> list[tuple[Change, str]]:
    """Pair each entry with its sentence."""
    changes = list(changes)
    lists = (e for each in changes for e in (each.before, each.after) if isinstance(e, list))
    titles = _load_titles({name for each in lists for name in each})
    return [(each, _sentence(each, course, titles)) for each in changes]


def _load_titles(names: set[str]) -> dict[str, str]:
    known = content.catalog(LESSONS) | content.catalog(TASKS, assigned=names) if names else {}
    return {name: item.title for name, item in known.items()}


def _sentence(change: Change, course: Course, titles: dict[str, str]) -> str:
    is_reversal = change.action in REVERSALS and (change.after is None or change.after is False)
    return gettext((REVERSALS if is_reversal else SENTENCES)[change.action]).format(
        author=change.author,
        student=change.student,
        subject=change.subject,
        before=_value(change.action, change.before, course, titles),
        after=_value(change.action, change.after, course, titles),
    )


def _value(action: str, value: Any, course: Course, titles: dict[str, str]) -> str:
    if value is None or (action in (log.ATTEMPTS, log.CHECKS, log.PURPOSE) and not value):
        return gettext("(none)")
    if action in (log.OPENING_DATE, log.DUE_DATE, log.EXTENSION, log.IMPORT_UNDONE):
        return dates.format_time(datetime.fromtimestamp(value, UTC), course.zone, has_year=True)
    if action in (log.EXTRA_TIME, log.LATE_PENALTY):
        return f"{value}%"
    if action in (log.STAFF_INVITED, log.STAFF_JOINED, log.STAFF_ROLE):
        return gettext("Instructor") if value == INSTRUCTOR else gettext("Teaching assistant")
    if action == log.PURPOSE:
        return (
            pgettext("homework", "Graded")
            if value == FOR_GRADE
            else pgettext("homework", "Practice")
        )
    if action == log.CATEGORY:
        return categories.label(value)
    if action == log.IMPORTED:
        return str(gettext("%(new)s added, %(updated)s updated") % value)
    if action == log.WEIGHTS:
        return f"({categories.describe_weights(value)})"
    if isinstance(value, list):
        return f"({', '.join(titles.get(name, name) for name in map(str, value))})"
    return scoring.format_points(value) if isinstance(value, float) else str(value)
