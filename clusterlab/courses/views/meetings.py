"""Staff pages for a course's live classes and their attendance."""

from django.db import transaction
from django.db.models import Count, Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.classroom import retention
from clusterlab.classroom.views import flash
from clusterlab.courses import change_log
from clusterlab.courses.access import for_instructors, for_staff
from clusterlab.courses.models import Attendance, Staff
from clusterlab.courses.views.pages import render_staff_page


@for_staff
@require_safe
def list_meetings(request: HttpRequest, staff: Staff) -> HttpResponse:
    """List a course's live classes, latest first."""
    attended = Count("attendance", filter=Q(attendance__student__dropped_at=None))
    meetings = staff.course.meetings.prefetch_related("room").annotate(attended=attended)
    context = {"tab": "classes", "meetings": meetings.order_by("-held_at", "-id")}
    context["held"] = staff.course.held_meetings
    return render_staff_page(request, staff, "meetings.html", context)


@for_instructors
@require_POST
def set_code_rule(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Choose whether students need the projected code to be marked present."""
    course, is_needed = staff.course, "needs_class_code" in request.POST
    if course.needs_class_code != is_needed:
        course.needs_class_code = is_needed
        course.save(update_fields=["needs_class_code"])
        change_log.record(staff, change_log.CLASS_CODE, after=is_needed)
    return redirect(f"{course.url}/classes")


@for_staff
@require_safe
def show_meeting(request: HttpRequest, staff: Staff, meeting_id: int) -> HttpResponse:
    """Show who attended a live class."""
    meeting = get_object_or_404(staff.course.meetings, pk=meeting_id)
    present = {
        each.student_id: each for each in meeting.attendance.filter(student__dropped_at=None)
    }
    rows = [(student, present.get(student.pk)) for student in staff.course.students.all()]
    context = {"tab": "classes", "meeting": meeting, "rows": rows, "attended": len(present)}
    return render_staff_page(request, staff, "meeting.html", context)


@for_instructors
@require_POST
def mark_attendance(
    request: HttpRequest, staff: Staff, meeting_id: int, student_id: int, is_present: bool
) -> HttpResponse:
    """Mark a student as present or absent, and log the change."""
    meeting = get_object_or_404(staff.course.meetings, pk=meeting_id)
    student = get_object_or_404(staff.course.students, pk=student_id)
    with transaction.atomic():
        if is_present:
            _, has_changed = Attendance.objects.get_or_create(meeting=meeting, student=student)
        else:
            has_changed, _ = meeting.attendance.filter(student=student).delete()
        if has_changed:
            change_log.record(
                staff,
                change_log.ATTENDANCE,
                before=not is_present,
                after=is_present,
                student=student,
                subject=meeting.title,
            )
    return redirect(f"{staff.course.url}/classes/{meeting.pk}#student-{student.pk}")


@for_instructors
@require_POST
def delete_meeting(request: HttpRequest, staff: Staff, meeting_id: int) -> HttpResponse:
    """Delete a live class and its attendance."""
    meeting = get_object_or_404(staff.course.meetings, pk=meeting_id)
    with transaction.atomic():
        # Without its meeting, the class would belong to the person who opened it, even if they've left the staff.
        if meeting.room is not None:
            retention.delete_class(meeting.room)
        meeting.delete()
        change_log.record(staff, change_log.DELETED, subject=meeting.title)
    flash.add(request, gettext("The class and its attendance were deleted."))
    return redirect(f"{staff.course.url}/classes")
