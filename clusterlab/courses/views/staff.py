"""Changes to a course's staff. The People page shows the forms (courses/staff_section.html)."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_POST

from clusterlab.classroom.views import flash
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.access import for_instructors, for_staff
from clusterlab.courses.models import ASSISTANT, INSTRUCTOR, Course, Staff

ROLES = (INSTRUCTOR, ASSISTANT)


@contextmanager
def _staff_lock(staff: Staff) -> Iterator[None]:
    """Make staff changes take turns, and check that the one who asks still has their role."""
    with transaction.atomic():
        get_object_or_404(Course.objects.select_for_update(), pk=staff.course_id)
        get_object_or_404(Staff, pk=staff.pk, role=staff.role)
        yield


@for_instructors
@require_POST
def invite(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Create an invitation link."""
    role, invitations = request.POST.get("role"), staff.course.invitations
    if role not in ROLES:
        return _refuse(request, staff, gettext("Choose a role."))
    with _staff_lock(staff):
        invitations.filter(expires_at__lte=dates.now()).delete()
        if invitations.count() >= limits.OPEN_INVITATIONS_MAX:
            message = gettext("This course has too many open invitations. Revoke one first.")
            return _refuse(request, staff, message)
        expires_at = dates.now() + timedelta(days=limits.INVITATION_DAYS)
        invitations.create(role=role, expires_at=expires_at)
        change_log.record(staff, change_log.STAFF_INVITED, after=role)
    return redirect(f"{staff.course.url}/people#staff")


@for_instructors
@require_POST
def revoke_invitation(request: HttpRequest, staff: Staff, invitation_id: int) -> HttpResponse:
    """Delete an invitation."""
    staff.course.invitations.filter(pk=invitation_id).delete()
    return redirect(f"{staff.course.url}/people#staff")


@for_instructors
@require_POST
def change_role(request: HttpRequest, staff: Staff, staff_id: int) -> HttpResponse:
    """Make someone an instructor or a teaching assistant."""
    role = request.POST.get("role")
    if role not in ROLES:
        return _refuse(request, staff, gettext("Choose a role."))
    return _set_role(request, staff, staff_id, role)


@for_instructors
@require_POST
def remove_staff(request: HttpRequest, staff: Staff, staff_id: int) -> HttpResponse:
    """Remove someone from the staff."""
    return _set_role(request, staff, staff_id, None)


@for_staff
@require_POST
def leave(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Leave a course. It's the only change that assistants can make."""
    return _set_role(request, staff, staff.pk, None)


def _set_role(request: HttpRequest, staff: Staff, staff_id: int, role: str | None) -> HttpResponse:
    """Give a member a role, or remove them if it's None."""
    course, revoked, replaced = staff.course, 0, 0
    with _staff_lock(staff):
        member = course.staff.filter(pk=staff_id).first()
        if member is None:
            return _refuse(request, staff, gettext("That person is no longer on the staff."))
        if member.is_instructor and role != INSTRUCTOR:
            others = course.staff.filter(role=INSTRUCTOR, user__is_active=True).exclude(pk=staff_id)
            if not others.exists():
                message = gettext("A course needs at least one instructor. Add another one first.")
                return _refuse(request, staff, message)
            # revocation.py revokes these.
            revoked = course.invitations.filter(expires_at__gt=dates.now()).count()
            replaced = member.seen_students.filter(dropped_at=None).count()
        if role is None:
            member.delete()
            change_log.record(staff, change_log.STAFF_REMOVED, subject=member.name[:200])
        elif member.role != role:
            member.role = role
            member.save(update_fields=["role"])
            change_log.record(staff, change_log.STAFF_ROLE, after=role, subject=member.name[:200])
    if role is None and staff_id == staff.pk:
        flash.add(request, gettext("You’ve left “%(title)s”.") % {"title": course.title})
        return redirect("courses")
    message = {
        None: gettext("%(name)s is no longer on the staff."),
        INSTRUCTOR: gettext("%(name)s is now an instructor."),
        ASSISTANT: gettext("%(name)s is now a teaching assistant."),
    }[role]
    flash.add(request, message % {"name": member.name})
    if role is None:
        flash.add(
            request, gettext("They still have an account. The site’s administrator can disable it.")
        )
    if replaced:
        message = gettext(
            "The sign-in links that they had seen were replaced. Students who are signed in stay signed in, and see their new link. Send the others theirs."
        )
        flash.add(request, message)
    if revoked:
        flash.add(request, gettext("All open invitations were revoked."))
    return redirect(f"{course.url}/people")


def _refuse(request: HttpRequest, staff: Staff, message: str) -> HttpResponse:
    flash.add(request, message, is_error=True)
    return redirect(f"{staff.course.url}/people")
