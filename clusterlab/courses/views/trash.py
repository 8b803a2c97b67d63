"""Views that restore an assignment or a course from the trash, or delete it permanently."""

from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext, ngettext
from django.views.decorators.http import require_POST

from clusterlab.classroom.views import flash
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.access import for_instructors
from clusterlab.courses.lifecycle import removal, trash
from clusterlab.courses.models import INSTRUCTOR, Assignment, Course, Staff, Student
from clusterlab.courses.roster.importer import lock_roster


@for_instructors
@require_POST
@transaction.atomic
def restore_assignment(request: HttpRequest, staff: Staff, assignment_id: int) -> HttpResponse:
    """Restore an assignment with its work and grades."""
    lock_roster(staff.course)
    assignment = get_object_or_404(staff.course.all_assignments, pk=assignment_id)
    if staff.course.assignments.exclude(pk=assignment_id).count() < limits.ASSIGNMENTS_MAX:
        _restore(request, staff, assignment)
        if assignment.due_at and staff.course.assignments.contains(assignment):
            message = gettext(
                "It’s due %(when)s. If you’ve shifted weeks since you deleted it, check its dates."
            )
            flash.add(
                request, message % {"when": dates.format_time(assignment.due_at, staff.course.zone)}
            )
    else:
        message = gettext("A course can have up to %(most)s assignments. Delete one first.")
        flash.add(request, message % {"most": limits.ASSIGNMENTS_MAX}, True)
    return redirect(f"{staff.course.url}/assignments")


@for_instructors
@require_POST
def erase_assignment(request: HttpRequest, staff: Staff, assignment_id: int) -> HttpResponse:
    """Permanently delete an assignment that is in the trash."""
    assignment = staff.course.all_assignments.filter(pk=assignment_id).first()
    if assignment and _confirm_erasure(request, assignment):
        removal.delete_assignment(assignment)
        change_log.record(staff, change_log.DELETED, subject=assignment.title)
    return redirect(f"{staff.course.url}/assignments")


@login_required
@require_POST
def restore_course(request: HttpRequest, course_id: str) -> HttpResponse:
    """Restore a course."""
    staff = get_object_or_404(Staff, course=course_id, user=request.user, role=INSTRUCTOR)
    _restore(request, staff, staff.course)
    return redirect("courses")


@login_required
@require_POST
def erase_course(request: HttpRequest, course_id: str) -> HttpResponse:
    """Permanently delete a course that is in the trash."""
    staff = get_object_or_404(Staff, course=course_id, user=request.user, role=INSTRUCTOR)
    if _confirm_erasure(request, staff.course):
        removal.delete_course(staff.course)
    return redirect("courses")


def warn_of_new_exams(request: HttpRequest, item: Assignment | Course | Student) -> bool:
    """Warn and return True if an exam is running that the instructor's page didn't ask about."""
    if request.POST.get("has_running_exams") != "0" or not trash.running_exams(item).exists():
        return False
    flash.add(
        request,
        gettext(
            "Nothing was changed, because an exam has started since you opened this page. Try again to submit it anyway."
        ),
        True,
    )
    return True


def _restore(request: HttpRequest, staff: Staff, item: Assignment | Course) -> None:
    interrupted = trash.count_interrupted_exams(item)
    trash.restore(staff, item)
    if type(item).active.filter(pk=item.pk).exists():
        flash.add(request, gettext("Restored “%(title)s”.") % {"title": item.title})
        if interrupted:
            message = ngettext(
                "%(n)s running exam was submitted when “%(title)s” was deleted. To reopen it, choose “Monitor the exam” on the Assignments tab.",
                "%(n)s running exams were submitted when “%(title)s” was deleted. To reopen them, choose “Monitor the exam” on the Assignments tab.",
                interrupted,
            )
            flash.add(request, message % {"n": interrupted, "title": item.title})
    else:
        flash.add(
            request, gettext("“%(title)s” can no longer be restored.") % {"title": item.title}, True
        )


def _confirm_erasure(request: HttpRequest, item: Assignment | Course) -> bool:
    """Check the typed title, and expire the item so that nobody restores it half deleted."""
    if (
        request.POST.get("confirmation", "").replace("–", "-").split()
        != item.title.replace("–", "-").split()
    ):
        flash.add(request, gettext("That doesn’t match the title, so nothing was deleted."), True)
        return False
    in_trash = type(item).objects.filter(pk=item.pk).exclude(deleted_at=None)
    if not in_trash.update(deleted_at=trash.cutoff()):
        return False
    flash.add(request, gettext("Permanently deleted “%(title)s”.") % {"title": item.title})
    return True
