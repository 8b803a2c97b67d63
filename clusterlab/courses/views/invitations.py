"""The page behind a staff invitation link."""

from django.contrib.auth import login
from django.contrib.auth.models import User
from django.db import IntegrityError, transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from clusterlab.accounts import rate_limits
from clusterlab.accounts.sign_in import BACKEND, FirstAccountForm
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.access import refusal_page
from clusterlab.courses.models import INSTRUCTOR, Course, Invitation, Staff


@never_cache
@sensitive_post_parameters()
@require_http_methods(["GET", "HEAD", "POST"])
def invitation_page(request: HttpRequest, secret: str) -> HttpResponse:
    """Show an invitation, or accept it with the signed-in account or a new one."""
    valid = Invitation.objects.select_related("course").filter(
        expires_at__gt=dates.now(), course__deleted_at=None
    )
    invitation = valid.filter(secret=secret).first()
    if invitation is None:
        return _no_longer_valid(request)
    if not request.user.is_authenticated:
        return _sign_up(request, invitation)
    # An instructor who tries out their own link must not use it up, or lose their role.
    roles = invitation.course.staff.filter(user=request.user)
    is_member = roles.filter(role__in=(INSTRUCTOR, invitation.role)).exists()
    if request.method != "POST" or is_member:
        context = {"invitation": invitation, "is_member": is_member}
        return render(request, "courses/invitation.html", context)
    if not accept(invitation, request.user):
        return _no_longer_valid(request)
    return redirect(invitation.course.url)


def accept(invitation: Invitation, user: User) -> bool:
    """Use up an invitation and add a user, who may be unsaved. Return False if it was already gone."""
    with transaction.atomic():
        # Staff changes lock the course too (staff.py).
        Course.objects.select_for_update().filter(pk=invitation.course_id).first()
        deleted, _ = Invitation.objects.filter(secret=invitation.secret).delete()
        if not deleted:
            return False
        if user.pk is None:
            user.save()
        member, _ = Staff.objects.update_or_create(
            course=invitation.course, user=user, defaults={"role": invitation.role}
        )
        change_log.record(member, change_log.STAFF_JOINED, after=member.role)
    return True


def _sign_up(request: HttpRequest, invitation: Invitation) -> HttpResponse:
    is_post = request.method == "POST"
    if is_post and not rate_limits.try_consume(
        request, "invited", limits.INVITED_ACCOUNTS_PER_HOUR
    ):
        message = gettext(
            "Too many attempts from your network. Open the invitation again in an hour."
        )
        return refusal_page(request, message, rate_limits.TOO_MANY)
    form = FirstAccountForm(request.POST if is_post else None)
    for field in form.fields.values():
        field.help_text = ""
    if form.is_valid():
        # Hashing the password is slow, so do it before taking the lock.
        user = form.save(commit=False)
        try:
            if not accept(invitation, user):
                return _no_longer_valid(request)
        except IntegrityError:
            form.add_error("username", gettext("A user with that username already exists."))
        else:
            login(request, user, backend=BACKEND)
            return redirect(invitation.course.url)
    if is_post:
        form.begin_at_mistake()
    context = {"invitation": invitation, "form": form}
    return render(request, "courses/invitation.html", context, status=400 if is_post else 200)


def _no_longer_valid(request: HttpRequest) -> HttpResponse:
    return render(request, "courses/invitation.html", status=404)
