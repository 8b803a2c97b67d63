"""The page on which staff follow an exam, add time, reopen it, admit students and change its room code."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.classroom.views import flash
from clusterlab.courses import change_log, limits
from clusterlab.courses.access import for_instructors, for_staff
from clusterlab.courses.assignments import exam_progress
from clusterlab.courses.form_fields import number_field
from clusterlab.courses.grades import scoring
from clusterlab.courses.lifecycle.creation import new_room_code
from clusterlab.courses.models import EXAM, Assignment, Staff
from clusterlab.courses.views.pages import render_staff_page
from clusterlab.practice.actions import Refusal


@for_staff
@require_safe
def show_exam(request: HttpRequest, staff: Staff, exam_id: int) -> HttpResponse:
    """Show who has started an exam, and how much time they have left."""
    exam = _find_exam(staff, exam_id)
    seats = exam_progress.load_seats(exam)
    context = {
        "tab": "assignments",
        "exam": exam,
        "url": f"{staff.course.url}/assignments/{exam.pk}",
        "has_opened": scoring.has_opened(exam),
        "seats": seats,
        "has_added_time": any(e.work and e.work.added_minutes and e.minutes_left for e in seats),
        "minutes_max": limits.ADDED_MINUTES_MAX,
        **{state: [e for e in seats if e.state == state] for state in exam_progress.STATES},
    }
    if "refresh" in request.GET:
        # Leave the session's messages for the tab that they're meant for.
        return render(
            request,
            "courses/live_exam_seats.html",
            context | {"staff": staff, "course": staff.course},
        )
    return render_staff_page(request, staff, "live_exam.html", context)


@for_instructors
@require_POST
def add_time(request: HttpRequest, staff: Staff, exam_id: int) -> HttpResponse:
    """Add minutes to one student's running exam, or to everyone's. With `remove`, take them back."""
    is_removal = "remove" in request.POST
    exam, chosen = _find_exam(staff, exam_id), request.POST.get("student")
    field = number_field("", 1, limits.ADDED_MINUTES_MAX)
    try:
        minutes = field.clean(request.POST.get("minutes") or 0)
    except ValidationError as error:
        return _back(request, exam, error.messages[0], is_error=True)
    names = [
        seat.student.name
        for seat in exam_progress.load_seats(exam)
        if chosen in (None, str(seat.student.pk))
        and exam_progress.add_time(staff, exam, seat, -minutes if is_removal else minutes)
    ]
    if is_removal:
        message = gettext(
            "Exams shortened: %(n)s. You can only take back time that was added, and never a student’s last 5 minutes."
        )
        return _back(request, exam, message % {"n": len(names)}, is_error=not names)
    if not names:
        message = gettext(
            "No time was added, because only a running exam can get more. If a student’s exam has ended, reopen it first."
        )
        return _back(request, exam, message, is_error=True)
    if len(names) == 1:
        message = gettext("Added %(minutes)s min for %(name)s.")
    else:
        message = gettext("Added %(minutes)s min for %(n)s students.")
    return _back(request, exam, message % {"minutes": minutes, "name": names[0], "n": len(names)})


@for_instructors
@require_POST
def reopen(request: HttpRequest, staff: Staff, exam_id: int) -> HttpResponse:
    """Reopen the submitted exams of the students that the form names."""
    exam, chosen = _find_exam(staff, exam_id), set(request.POST.get("students", "").split())
    if exam.is_released:
        message = gettext(
            "Students can see this exam’s solutions. To reopen it anyway, choose “Hide results” on the Assignments tab first."
        )
        return _back(request, exam, message, is_error=True)
    names = []
    for student in staff.course.students.all():
        if str(student.pk) in chosen:
            try:
                exam_progress.reopen(staff, exam, student)
                names.append(student.name)
            except Refusal as refusal:
                flash.add(request, str(refusal), is_error=True)
    message = gettext(
        "You reopened the exam for %(names)s. The clock is running, so tell them to reload the page."
    )
    return _back(request, exam, message % {"names": ", ".join(names)} if names else "")


@for_instructors
@require_POST
def admit(request: HttpRequest, staff: Staff, exam_id: int) -> HttpResponse:
    """Add students who joined by link to the roster. The form names them, so that nobody slips in unseen."""
    exam, chosen = _find_exam(staff, exam_id), set(request.POST.get("students", "").split())
    with transaction.atomic():
        for student in staff.course.students.filter(is_self_enrolled=True):
            if str(student.pk) in chosen:
                student.is_self_enrolled = False
                student.save(update_fields=["is_self_enrolled"])
                change_log.record(staff, change_log.ADMITTED, student=student)
    return _back(request, exam, gettext("Admitted. They can now start this course’s exams."))


@for_instructors
@require_POST
def change_room_code(request: HttpRequest, staff: Staff, exam_id: int) -> HttpResponse:
    """Replace the room code with a random one."""
    exam = _find_exam(staff, exam_id)
    before, exam.room_code = exam.room_code, new_room_code()
    with transaction.atomic():
        exam.save(update_fields=["room_code"])
        change_log.record(staff, change_log.ROOM_CODE, before, exam.room_code, assignment=exam)
    message = gettext("The old room code no longer works. Running exams continue.")
    return _back(request, exam, message)


def _find_exam(staff: Staff, exam_id: int) -> Assignment:
    exam: Assignment = get_object_or_404(staff.course.assignments, kind=EXAM, pk=exam_id)
    return exam


def _back(
    request: HttpRequest, exam: Assignment, text: str, is_error: bool = False
) -> HttpResponse:
    if text:
        flash.add(request, text, is_error)
    return redirect(f"{exam.course.url}/assignments/{exam.pk}/live")
