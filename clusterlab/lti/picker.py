"""Deep linking: an instructor picks an assignment inside the LMS.

The picker runs in a frame that may get no cookies, so a ticket replaces both the session and the CSRF token.
"""

from typing import Any

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from clusterlab import clock
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.models import INSTRUCTOR, Assignment
from clusterlab.lti import (
    addresses,
    claims,
    frames,
    limits,
    linking,
    protocol,
    score_queue,
    tickets,
    time_zone,
)
from clusterlab.lti.models import Context, Link
from clusterlab.lti.reasons import Failure
from clusterlab.runtime.models import new_secret


def start(
    request: HttpRequest,
    arrival: linking.Arrival,
    deployment_id: str,
    settings: claims.PickerSettings,
) -> HttpResponse:
    """Show the picker to an instructor whose launch has been verified."""
    if not addresses.https_origin(settings.deep_link_return_url):
        raise Failure("not-https", settings.deep_link_return_url)
    assert arrival.person is not None
    pick = {
        "context": arrival.context.pk,
        "user": arrival.person.pk,
        "deployment_id": deployment_id,
        "return_url": settings.deep_link_return_url,
        "data": settings.data,
        # Choosing the key now means that a double click creates only one assignment.
        "key": new_secret(),
    }
    ticket = tickets.issue(tickets.PICK, pick, limits.PICKER_S)
    return _page(request, arrival.context, ticket, asks_zone=arrival.context.needs_time_zone)


def _page(
    request: HttpRequest,
    context: Context,
    ticket: str,
    form: AssignmentForm | None = None,
    asks_zone: bool = False,
) -> HttpResponse:
    if form is None:
        form = AssignmentForm(course=context.course)
    shown = {"ticket": ticket, "form": form, "course": context.course, "asks_zone": asks_zone}
    status = 400 if form.errors else 200
    return frames.render_framed(request, context.platform, "picker.html", shown, status)


@csrf_exempt
@require_POST
def pick(request: HttpRequest) -> HttpResponse:
    """Create or find the assignment, and send the LMS its link."""
    ticket = request.POST.get("ticket", "")
    data = tickets.read(tickets.PICK, ticket)
    context = Context.objects.filter(pk=data.get("context"), course__deleted_at=None).first()
    if context is None:
        return frames.refuse(request, None, Failure("ticket"))
    if "time_zone" in request.POST:
        # The page sends this by itself, so that the form names the zone that its dates will be in.
        time_zone.adopt(context, request.POST["time_zone"])
        return _page(request, context, ticket)
    form = AssignmentForm(request.POST, course=context.course)
    existing = request.POST.get("existing")
    if existing is None and not form.is_valid():
        return _page(request, context, ticket, form)
    try:
        link = _create_link(context, data, existing, form)
    except Failure as failure:
        return frames.refuse(request, context.platform, failure)
    tickets.shorten(tickets.PICK, ticket, limits.DOUBLE_CLICK_S)
    launch_url = request.build_absolute_uri(reverse("lti-launch"))
    answer = protocol.sign_answer(link, launch_url, data["deployment_id"], data["data"])
    # Browsers apply form-action to redirects too, and the LMS may redirect to another of its sites.
    targets = context.platform.origins | {addresses.https_origin(data["return_url"])}
    shown = {"answer": answer, "return_url": data["return_url"]}
    return frames.render_framed(request, context.platform, "answer.html", shown, posts_to=targets)


@transaction.atomic
def _create_link(
    context: Context, data: dict[str, Any], existing: str | None, form: AssignmentForm
) -> Link:
    Context.objects.select_for_update().filter(pk=context.pk).first()
    if not context.course.staff.filter(
        user=data["user"], user__is_active=True, role=INSTRUCTOR
    ).exists():
        raise Failure("not-instructor")
    link: Link | None = context.links.filter(key=data["key"]).first()
    if link is None:
        assignment = _assignment(context, existing, form)
        link = Link(context=context, key=data["key"], assignment=assignment, lookup_at=clock.time())
    if link.assignment is None:
        raise Failure("no-assignment")
    link.save()
    score_queue.add_link(link)
    return link


def _assignment(context: Context, existing: str | None, form: AssignmentForm) -> Assignment | None:
    if existing is not None:
        return {str(each.pk): each for each in context.course.assignments.all()}.get(existing)
    linking.check_room(context.course)
    return form.save()
