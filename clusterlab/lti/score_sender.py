"""Sends queued scores.

The database is the queue: a score is waiting while it has a `send_at`. The job moves that time to the next try
before it sends, so a killed worker loses nothing. The LMS replaces a score instead of adding to it, so it's safe to send
one twice. By default, Canvas also counts each score as a submission that was made just now, so a score says when
the work was done, and only the first one is a submission.
"""

from http import HTTPStatus
from typing import Any

from django.db.models import QuerySet

from clusterlab import clock
from clusterlab.courses.grades import scoring
from clusterlab.lti import columns, limits, protocol, score_queue
from clusterlab.lti.models import Link, Score
from clusterlab.lti.reasons import Failure
from clusterlab.lti.score_queue import backoff_s

NO_SCORE = {"activityProgress": "Initialized", "gradingProgress": "NotReady"}
"""Clears the score that the LMS has."""
PROGRESS = {scoring.DONE: "Completed", scoring.MISSING: "Initialized"}


def claim() -> Score | None:
    """Return the next score that is due, and schedule its next try in case this one never ends."""
    now, platform = clock.time(), "link__context__platform"
    due = score_queue.deliverable().filter(
        send_at__lte=now, **{f"{platform}__next_call_at__lte": now}
    )
    due = due.select_related(platform, "link__assignment", "member__student__course")
    while score := due.order_by(f"{platform}__next_call_at", "send_at").first():
        if _unchanged(score).update(
            send_at=now + backoff_s(score.tries), tries=score.tries + 1, revision=score.revision + 1
        ):
            score.revision += 1
            return score
    return None


def send(score: Score) -> None:
    """Send a claimed score. A Failure is recorded and raised again."""
    student, assignment = score.member.student, score.link.assignment
    grade = scoring.load_grade(student, assignment)
    message, send_at = _message(score, grade), None
    try:
        if message is not None and not score.link.lineitem_url:
            send_at = _wait_for_column(score)
        elif message is not None and message != score.sent:
            _deliver(score, grade, message)
    except Failure as failure:
        if failure.reason == "not-found" and score.link.lineitem_url:
            columns.request_lookup(Link.objects.filter(pk=score.link_id))
        may_retry = failure.is_temporary or (
            failure.status == HTTPStatus.UNPROCESSABLE_ENTITY
            and score.tries + 1 < limits.UNPUBLISHED_TRIES_MAX
        )
        retry_at = clock.time() + backoff_s(score.tries) if may_retry else None
        _unchanged(score).update(send_at=retry_at, error=failure.reason, detail=failure.detail)
        raise
    _unchanged(score).update(send_at=send_at, error="", detail="")


def _wait_for_column(score: Score) -> float | None:
    """Return when to try a score that has no column again, if at all. Finding the column queues it anyway."""
    if not score.tries or score.error:
        columns.update(score.link)
    return None if score.link.lookup_at is None else clock.time() + backoff_s(score.tries)


def _deliver(score: Score, grade: scoring.Grade, message: dict[str, Any]) -> None:
    student, assignment = score.member.student, score.link.assignment
    # Moodle refuses a score unless its timestamp is later by whole seconds.
    timestamp = max(int(clock.time()), score.timestamp + 1)
    # It's clearable from now on, in case the worker dies or another link takes the cell over first.
    if not _unchanged(score).update(timestamp=timestamp, sent={}, is_clearable=True):
        return
    worked_at = None if message == NO_SCORE else scoring.last_worked_at(student, assignment, grade)
    is_new = worked_at is not None and not score.is_submitted
    details = protocol.describe_submission(worked_at, is_new)
    this_try = Score.objects.filter(pk=score.pk, timestamp=timestamp)
    try:
        protocol.send_score(score.link, score.member.sub, message | details, timestamp)
    except Failure as failure:
        this_try.update(is_clearable=score.is_clearable)
        # Canvas already has all the submissions that it allows, perhaps from a try whose response was lost.
        if "allowed attempts" in failure.detail:
            this_try.update(is_submitted=True)
        raise
    this_try.update(
        sent=message, is_clearable=message != NO_SCORE, is_submitted=score.is_submitted or is_new
    )


def _message(score: Score, grade: scoring.Grade) -> dict[str, Any] | None:
    """Return what the LMS should have, or None to leave it as it is."""
    if grade.state == scoring.GRADING:
        # The LMS would keep showing an earlier zero while the work is being graded.
        return NO_SCORE if score.sent.get("scoreGiven") == 0 else None
    is_done = grade.state == scoring.DONE
    if grade.state == scoring.EXCUSED or not (is_done or grade.points or _is_missed(score, grade)):
        return NO_SCORE if score.is_clearable else None
    return {
        "scoreGiven": grade.points,
        "scoreMaximum": score.link.assignment.points,
        "activityProgress": PROGRESS.get(grade.state, "InProgress"),
        # Moodle drops scores with any other value, so partial scores need it too.
        "gradingProgress": "FullyGraded",
    }


def _is_missed(score: Score, grade: scoring.Grade) -> bool:
    """Return whether unfinished work counts as a zero in the LMS."""
    since = score.link.context.zeros_from
    return grade.is_counted and grade.due_at is not None and (not since or since <= grade.due_at)


def _unchanged(score: Score) -> QuerySet[Score]:
    return Score.objects.filter(pk=score.pk, revision=score.revision)
