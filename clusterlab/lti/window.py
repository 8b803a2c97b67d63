"""Moves a launch out of the LMS's frame into a window where cookies work, and signs the person in there.

A launch has two parts. Its ticket signs someone in, once. Its destination, `to`, names the person and their
page. That isn't a secret and never expires, because it only redirects a browser that is already signed in.
"""

from typing import Any

from django.contrib import auth
from django.core import signing
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from clusterlab.accounts import visitors
from clusterlab.accounts.sign_in import BACKEND
from clusterlab.courses.access import refusal_page, signed_in_students
from clusterlab.courses.models import INSTRUCTOR, Staff, Student
from clusterlab.courses.roster import sign_in
from clusterlab.courses.views.sign_in import progress_context
from clusterlab.lti import frames, limits, reasons, tickets, time_zone
from clusterlab.lti.linking import Arrival
from clusterlab.lti.models import Context, Member

TICKET_COOKIE = "__Host-ticket"
"""Carries the ticket across one redirect. In a URL, it would end up in logs and in the browser's history."""
SALT = "lti-destination"


def start(request: HttpRequest, arrival: Arrival, is_own_window: bool) -> HttpResponse:
    """Respond to a verified launch."""
    context, person, link = arrival
    course = context.course
    if person is None:
        return frames.render_framed(request, context.platform, "switched_role.html", {})
    place: dict[str, Any] = {"course": course.pk}
    if isinstance(person, Member):
        page = f"/assignments/{link.assignment_id}" if link else ""
        place |= {"student": person.student_id, "path": f"/courses/{course.pk}{page}"}
    else:
        page = f"/assignments#assignment-{link.assignment_id}" if link else ""
        place |= {
            "user": person.pk,
            "path": reverse("courses") if course.deleted_at else course.url + page,
        }
    to = signing.Signer(salt=SALT).sign_object(place)
    visit = {"to": to, "title": link.assignment.title if link else ""}
    if is_own_window:
        return _ask(to, visit)
    ticket = tickets.issue(tickets.OPEN, visit, limits.TICKET_S)
    shown = {"ticket": ticket, "to": to, "title": visit["title"] or course.title}
    return frames.render_framed(request, context.platform, "launch.html", shown)


@csrf_exempt
@never_cache
@require_http_methods(["GET", "POST"])
def open_window(request: HttpRequest) -> HttpResponse:
    """Receive the launch page's ticket in the new window."""
    visit = tickets.redeem(tickets.OPEN, request.POST.get("ticket", ""))
    _adopt_time_zone(request, _place(visit.get("to", "")))
    to = visit.get("to") or request.POST.get("to", "")
    return _ask(to, visit) if _place(to) else _expired(request)


def _ask(to: str, visit: dict[str, Any]) -> HttpResponse:
    """Redirect first, because only a GET is sure to bring the browser's SameSite=Lax cookies."""
    response = HttpResponseRedirect(reverse("lti-continue", query={"to": to}), status=303)
    if visit:
        ticket = tickets.issue(tickets.CONTINUE, visit, limits.TICKET_S)
        response.set_cookie(
            TICKET_COOKIE, ticket, limits.TICKET_S, secure=True, httponly=True, samesite="Lax"
        )
    return response


@never_cache
@require_http_methods(["GET", "POST"])
def confirm(request: HttpRequest) -> HttpResponse:
    """Name the person, and sign them in once they agree. Someone else could have planted the launch."""
    is_confirmed = request.method == "POST"
    ticket = request.POST.get("ticket", "") if is_confirmed else request.COOKIES.get(TICKET_COOKIE)
    visit = (tickets.redeem if is_confirmed else tickets.read)(tickets.CONTINUE, ticket or "")
    to = request.GET.get("to") or visit.get("to", "")
    place, has_ticket = _place(to), visit.get("to") == to
    student = Student.active.filter(pk=place.get("student")).first()
    roles = Staff.objects.filter(course=place.get("course"), user__is_active=True)
    person = student or roles.filter(user=place.get("user")).first()
    if person and _is_signed_in(request, person):
        if has_ticket:
            # Otherwise, the next person at this computer could use it after a sign-out.
            tickets.redeem(tickets.CONTINUE, ticket or "")
        return redirect(place["path"])
    if person is None or not has_ticket:
        return _expired(request)
    if not is_confirmed:
        context = {
            "ticket": ticket,
            "person": person,
            "title": visit["title"],
            "ends_session": request.user.is_authenticated,
            **(progress_context(request, student) if student else {}),
        }
        return render(request, "lti/continue.html", context)
    if student is None:
        _adopt_time_zone(request, place)
        auth.login(request, person.user, backend=BACKEND)
        return redirect(place["path"])
    token = sign_in.sign_in(request, student, "keep_progress" in request.POST)
    # A student never inherits a staff session, for example in Canvas's Student View.
    auth.logout(request)
    return visitors.set_person_cookie(redirect(place["path"]), token)


def _adopt_time_zone(request: HttpRequest, place: dict[str, Any]) -> None:
    """Only an instructor's browser decides a course's time zone."""
    staff = Staff.objects.filter(course=place.get("course"), user=place.get("user"))
    for context in Context.objects.filter(course__staff__in=staff.filter(role=INSTRUCTOR)):
        time_zone.adopt(context, request.POST.get("time_zone", ""))


def _place(to: str) -> dict[str, Any]:
    try:
        return dict(signing.Signer(salt=SALT).unsign_object(to))
    except signing.BadSignature:
        return {}


def _is_signed_in(request: HttpRequest, person: Student | Staff) -> bool:
    """Return whether a browser is already this person's. A student's may not have a staff session."""
    if request.user.is_authenticated:
        return isinstance(person, Staff) and person.user_id == request.user.pk
    return isinstance(person, Student) and person in signed_in_students(request)


def _expired(request: HttpRequest) -> HttpResponse:
    return refusal_page(request, reasons.explain("ticket", ""), 400)
