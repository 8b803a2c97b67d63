"""Who may enter an exam, and on which device."""

from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest
from django.middleware.csrf import get_token
from django.utils.crypto import constant_time_compare
from django.utils.translation import gettext

from clusterlab import clock
from clusterlab.accounts import visitors
from clusterlab.accounts.models import hash_token
from clusterlab.accounts.rate_limits import TOO_MANY, TooManyAttempts, attempt_as
from clusterlab.accounts.revocation import revoke
from clusterlab.courses import limits
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.models import AssignedAttempt, Assignment, Student
from clusterlab.practice import attempts
from clusterlab.practice.actions import Refusal
from clusterlab.practice.models import Attempt


class WrongRoomCode(Refusal):
    """The student has to enter the room code again."""


def device_of(request: HttpRequest) -> str:
    """Identify a browser and its sign-in. A transfer code copies the identity cookie, but not the CSRF cookie."""
    if "CSRF_COOKIE" not in request.META:
        get_token(request)
    return hash_token(request.COOKIES.get(visitors.COOKIE, "") + request.META["CSRF_COOKIE"])


def is_on_another_device(request: HttpRequest, exam: Assignment, work: AssignedAttempt) -> bool:
    """Return whether an exam is limited to one browser, which isn't this one."""
    return exam.is_single_device and work.device not in ("", device_of(request))


def needs_admission(student: Student, exam: Assignment) -> bool:
    """Return whether an instructor has to add a student to the roster before they can start."""
    return bool(exam.is_roster_only and student.is_self_enrolled)


def enter(request: HttpRequest, student: Student, exam: Assignment) -> Attempt:
    """Start an exam in this browser, continue it, or move it here. Raise Refusal if that isn't allowed."""
    running = attempts.running_exam(student.person)
    work = AssignedAttempt.objects.filter(attempt=running, submission__assignment=exam).first()
    if work is None and needs_admission(student, exam):
        message = gettext(
            "This exam is only for students on the roster, and you joined by link. Ask your instructor to admit you."
        )
        raise Refusal(message, 403)
    if work is None or is_on_another_device(request, exam, work):
        _check_room_code(student, exam, request.POST.get("room_code", ""))
    attempt = assigned_work.start(student, exam)
    _claim(request, exam, attempt)
    return attempt


def _check_room_code(student: Student, exam: Assignment, typed: str) -> None:
    if not exam.room_code:
        return
    code, guess = visitors.normalize_code(exam.room_code), visitors.normalize_code(typed[:100])
    try:
        is_right = attempt_as(
            f"student-{student.pk}",
            f"room-{hash_token(code)[:8]}",
            limits.WRONG_ROOM_CODES_PER_HOUR,
            lambda: constant_time_compare(code, guess),
        )
    except TooManyAttempts as limit:
        message = gettext(
            "You’ve entered too many wrong codes. Try again in %(minutes)d min, or ask your instructor to change the code."
        )
        raise WrongRoomCode(message % {"minutes": limit.minutes}, TOO_MANY) from None
    if not is_right:
        raise WrongRoomCode(gettext("That isn’t the room code. Check it and try again."), 403)


@transaction.atomic
def _claim(request: HttpRequest, exam: Assignment, attempt: Attempt) -> None:
    attempts.lock(attempt)
    work = AssignedAttempt.objects.get(attempt=attempt)
    if is_on_another_device(request, exam, work):
        work.moves = [*work.moves, clock.time()][-limits.EXAM_MOVES_MAX :]
        # Replacing the labs' links closes the other browser's terminals.
        revoke(Q(attempt_tasks__attempt=attempt))
    work.device = device_of(request)
    work.save(update_fields=["device", "moves"])
