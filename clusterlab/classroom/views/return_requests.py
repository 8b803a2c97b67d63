"""Views for a learner who returns to a class in another browser: the request form and the waiting page."""

from typing import Any

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import get_language

from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import TOO_MANY, try_consume
from clusterlab.classroom.actions import dispatcher
from clusterlab.classroom.members import returns
from clusterlab.classroom.models import Classroom, ReturnRequest
from clusterlab.classroom.views import pages
from clusterlab.labs.caching import disable_caching

STILL_WAITING = 202
"""The waiting page polls its own URL, and reloads as soon as the status is another one."""


def form_url(room: Classroom) -> str:
    """Return the URL of the request form."""
    return f"{reverse('join-class', args=[room.code])}?returning"


def show_form(request: HttpRequest, room: Classroom) -> HttpResponse:
    """Ask who the learner was. A browser that the learner moved away from already knows."""
    person = visitors.get_person(request)
    member = room.members.filter(person=person).first()
    moved = room.returns.filter(previous=person).last() if person and not member else None
    if moved is not None and moved.match is not None:
        return _render(request, room, has_moved=True, name=moved.match.name)
    return _render(request, room, current_name=member.name if member else "")


def send_request(request: HttpRequest, room: Classroom, name: str, seat: str) -> HttpResponse:
    """Ask the instructor to let this browser continue as a learner who joined earlier."""
    typed = {"name": name, "seat": seat}
    if not name:
        return _render(request, room, 400, is_missing=True, **typed)
    if returns.is_removed(room, visitors.get_person(request), name):
        return _render(request, room, 403, stage="removed")
    if not try_consume(request, "return", returns.REQUESTS_PER_HOUR):
        return _render(request, room, TOO_MANY, is_limited=True, **typed)
    with transaction.atomic():
        person, token = visitors.get_or_create_person(request)
        sent = returns.create_request(dispatcher.lock_classroom(room.id), person, name, seat)
    if sent is None:
        return _render(request, room, TOO_MANY, is_limited=True, **typed)
    url = f"{reverse('join-class', args=[room.code])}?waiting"
    return visitors.set_person_cookie(redirect(url), token)


def show_status(request: HttpRequest, room: Classroom) -> HttpResponse:
    """Show what happened to this browser's latest request."""
    sent = room.returns.filter(person=visitors.get_person(request)).last()
    if sent is None:
        return redirect(form_url(room))
    if returns.waiting_requests(room).filter(pk=sent.pk).exists():
        return _render(request, room, STILL_WAITING, stage="waiting", number=sent.number)
    sent.refresh_from_db()
    if sent.status == ReturnRequest.APPROVED:
        return redirect("class", room.id)
    stage = "declined" if sent.status == ReturnRequest.DECLINED else "expired"
    return _render(request, room, stage=stage, name=sent.name, seat=sent.seat)


def _render(request: HttpRequest, room: Classroom, status: int = 200, **more: Any) -> HttpResponse:
    context = {
        "code": room.code,
        "title": pages.summarize_class(room, get_language())["title"],
        "names": room.names,
        **more,
    }
    return disable_caching(render(request, "classroom/return.html", context, status=status))
