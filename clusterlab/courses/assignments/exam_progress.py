"""Each student's progress in an exam, and how an instructor extends, ends or reopens it."""

from datetime import UTC, datetime
from math import ceil
from typing import NamedTuple

from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext

from clusterlab.accounts.models import Person
from clusterlab.courses import change_log, limits
from clusterlab.courses.assignments.assigned_work import exam_seconds
from clusterlab.courses.assignments.exam_entry import needs_admission
from clusterlab.courses.models import AssignedAttempt, Assignment, Staff, Student, Submission
from clusterlab.practice import attempts, timing
from clusterlab.practice.actions import Refusal
from clusterlab.practice.models import ON_THE_CLOCK
from clusterlab.transactions import restartable

STATES = WAITING, RUNNING, NOT_STARTED, SUBMITTED = "waiting", "running", "not_started", "submitted"


class Seat(NamedTuple):
    """A student and their latest attempt."""

    student: Student
    state: str
    work: AssignedAttempt | None = None
    minutes_left: int = 0
    may_retake: bool = False

    @property
    def moves(self) -> list[datetime]:
        """When the exam moved to another device."""
        return [datetime.fromtimestamp(at, UTC) for at in self.work.moves] if self.work else []


def load_seats(exam: Assignment) -> list[Seat]:
    """Return a seat for each student, in the roster's order. It takes two queries."""
    rows = AssignedAttempt.objects.filter(submission__assignment=exam).order_by("id")
    latest = {
        each.submission.student_id: each for each in rows.select_related("attempt", "submission")
    }
    return [_seat(exam, each, latest.get(each.pk)) for each in exam.course.students.all()]


def _seat(exam: Assignment, student: Student, work: AssignedAttempt | None) -> Seat:
    # A student who may retake the exam hasn't started it yet.
    if work is None or not (work.submission.is_grading or work.submission.is_finished):
        state = WAITING if needs_admission(student, exam) else NOT_STARTED
        return Seat(student, state, may_retake=bool(work and work.submission.scores))
    if work.attempt.finished_at:
        return Seat(student, SUBMITTED, work)
    left_s = exam_seconds(student, exam) - timing.seconds_used(work.attempt)
    return Seat(student, RUNNING, work, max(0, ceil(left_s / 60) + work.added_minutes))


def add_time(staff: Staff, exam: Assignment, seat: Seat, minutes: int) -> bool:
    """Give a student more time, log it, and return whether their clock changed.

    Negative minutes take back added time, but never the student's last few minutes.
    """
    if seat.work is None:
        return False
    attempt = seat.work.attempt
    with transaction.atomic():
        attempts.lock(attempt)
        if minutes < 0 and (now := load_seat(seat.student, exam)).work:
            spare = max(0, now.minutes_left - limits.REOPENED_MINUTES_MIN)
            minutes = -min(-minutes, now.work.added_minutes, spare)
        if attempt.finished_at or not minutes:
            return False
        AssignedAttempt.objects.filter(attempt=attempt).update(
            added_minutes=F("added_minutes") + minutes
        )
        action = change_log.ADDED_TIME if minutes > 0 else change_log.REMOVED_TIME
        change_log.record(staff, action, after=abs(minutes), student=seat.student, assignment=exam)
    attempts.enforce_deadline(attempt)
    return True


@restartable
@transaction.atomic
def end(staff: Staff, exam: Assignment, student: Student) -> bool:
    """Submit a student's exam for them, and log it. Return False if they aren't taking it."""
    seat = load_seat(student, exam)
    if seat.work is None or seat.state != RUNNING:
        return False
    attempts.finish(seat.work.attempt)
    change_log.record(staff, change_log.EXAM_ENDED, student=student, assignment=exam)
    return True


@transaction.atomic
def cancel_retake(staff: Staff, exam: Assignment, student: Student) -> bool:
    """Withdraw a retake, and log it. Return False if the student has none, or has started it."""
    waiting = student.submissions.filter(assignment=exam, is_finished=False, is_grading=False)
    if not waiting.exclude(scores={}).update(is_finished=True):
        return False
    change_log.record(staff, change_log.RETAKE_CANCELED, student=student, assignment=exam)
    return True


def load_seat(student: Student, exam: Assignment) -> Seat:
    """Return one student's seat."""
    rows = AssignedAttempt.objects.filter(submission__student=student, submission__assignment=exam)
    return _seat(exam, student, rows.order_by("id").last())


def reopen(staff: Staff, exam: Assignment, student: Student) -> None:
    """Let a student continue a submitted exam with its clusters and its remaining time. Raise Refusal if they can't."""
    timing.record_heartbeat()
    attempts.running_exam(student.person)
    with transaction.atomic():
        # Starting an exam takes this lock too.
        Person.objects.select_for_update().filter(pk=student.person_id).first()
        seat = load_seat(student, exam)
        if (work := seat.work) is None or seat.state != SUBMITTED:
            raise Refusal(gettext("%(name)s has no submitted exam to reopen.") % {"name": student})
        attempt = work.attempt
        attempts.lock(attempt)
        if attempt.person.attempts.filter(ON_THE_CLOCK).exists():
            message = gettext("%(name)s has to submit another exam first.")
            raise Refusal(message % {"name": student})
        if attempt.tasks.filter(lab=None, graded_seq__isnull=False).exists():
            message = gettext("%(name)s’s clusters have expired. Allow a retake instead.")
            raise Refusal(message % {"name": student})
        limit_s = exam_seconds(student, exam)
        needed = ceil((attempt.used_s - limit_s) / 60) + limits.REOPENED_MINUTES_MIN
        work.added_minutes = max(work.added_minutes, needed)
        work.save(update_fields=["added_minutes"])
        attempts.resume_exam(attempt, limit_s + 60 * work.added_minutes)
        submission = Submission.objects.select_for_update().get(pk=work.submission_id)
        submission.is_grading, submission.is_finished = True, False
        submission.save()
        change_log.record(staff, change_log.REOPENED, student=student, assignment=exam)
