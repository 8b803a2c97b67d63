"""Pages of learners: a code, a name, in; and the way to a lab of their own."""

import unicodedata
from typing import Any

from django.db import IntegrityError, transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab import clock
from clusterlab.classroom import alone, codes, limits, pages, rights
from clusterlab.classroom.models import Classroom, Member
from clusterlab.classroom.opened import sheet_of
from clusterlab.classroom.rights import LEARNER, Visitor
from clusterlab.labs import persons
from clusterlab.labs.visitors import TooManyAttempts, attempt
from simulation.kernel.reasons import Refused

INVISIBLE = ("Cc", "Cf", "Co", "Cs", "Zl", "Zp")
"""Characters that a name would hide, or turn the text around it with."""


@require_http_methods(["GET", "HEAD", "POST"])
def join(request: HttpRequest) -> HttpResponse:
    """Take a class's code."""
    if request.method != "POST":
        return _ask(request, "")
    room = _find_class(request, request.POST.get("code", "")[:40])
    return redirect("join-class", room.code) if isinstance(room, Classroom) else room


def _find_class(request: HttpRequest, code: str) -> Classroom | HttpResponse:
    """Return the open class with this code, or the page that asks for the code again."""
    try:
        room = attempt(request, "join", limits.CODES_PER_HOUR, lambda: codes.room_of(code))
    except TooManyAttempts as limit:
        # Clients rely on 404 for every code that is rejected.
        return _ask(request, code, 404, retry_minutes=limit.minutes)
    if room is not None:
        return room
    is_over = codes.has_ended(code)
    return _ask(request, code, 404, is_over=is_over, is_unknown=not is_over)


def _ask(request: HttpRequest, code: str, status: int = 200, **more: Any) -> HttpResponse:
    context = {"code": code, **more}
    return pages.unkept(render(request, "classroom/join.html", context, status=status))


@require_http_methods(["GET", "HEAD", "POST"])
def name(request: HttpRequest, code: str) -> HttpResponse:
    """Take a name, and let its learner in; who is in already goes on."""
    room = _find_class(request, code)
    if not isinstance(room, Classroom):
        return room
    person = persons.person_of(request)
    known = Member.objects.filter(room=room, person=person).first() if person else None
    if known is not None and not known.removed:
        return redirect("class", room.id)
    if room.locked or known is not None:
        return _name(request, room, 403, is_locked=True)
    if request.method != "POST":
        return _name(request, room)
    wanted = cleaned(request.POST.get("name", ""))[: limits.NAME_LETTERS_MAX]
    seat = cleaned(request.POST.get("seat", ""))[: limits.SEAT_LETTERS_MAX]
    if not wanted:
        return _name(request, room, 400, is_missing=True)
    if room.members.count() >= limits.MEMBERS_MAX:
        return _name(request, room, 403, is_full=True)
    try:
        with transaction.atomic():
            person, token = persons.met(request)
            Member.objects.create(room=room, person=person, name=wanted, seat=seat)
    except IntegrityError:
        return _name(request, room, 409, is_taken=True)
    return persons.remember(redirect("class", room.id), token)


def _name(request: HttpRequest, room: Classroom, status: int = 200, **more: Any) -> HttpResponse:
    language = get_language()
    is_made_up = room.names == Classroom.MADE_UP
    context = {
        "code": room.code,
        "title": pages.brief(room, language)["title"],
        "name": request.POST.get("name", codes.new_name(room, language) if is_made_up else ""),
        "seat": request.POST.get("seat", ""),
        "names": room.names,
        **more,
    }
    return pages.unkept(render(request, "classroom/name.html", context, status=status))


def cleaned(text: str) -> str:
    """Return a name as it can stand on a screen: one line of characters that are seen."""
    seen = "".join(
        " " if each.isspace() else each
        for each in unicodedata.normalize("NFC", text)
        if each.isspace() or unicodedata.category(each) not in INVISIBLE
    )
    return " ".join(seen.split())


# --- in the class


def _in(request: HttpRequest, id: str, act: str) -> tuple[Classroom, Member]:
    rooms = Classroom.objects.select_related("link__lab", "view", "lead_link", "lead")
    room, visitor = rooms.filter(id=id).first(), Visitor.behind(request)
    try:
        if room is None:
            raise Http404
        member = rights.check(room, visitor, LEARNER, act)
    except Refused:
        member = None
    if room is None or member is None:
        raise Http404
    return room, member


@require_safe
def here(request: HttpRequest, id: str) -> HttpResponse:
    """Show the class to a learner."""
    room, member = _in(request, id, "class")
    return pages.screen(request, room, LEARNER, member)


@require_POST
def own(request: HttpRequest, id: str) -> HttpResponse:
    """Put a learner where the class is on its own, and go there."""
    room, member = _in(request, id, "own")
    if room.mode != Classroom.OWN or room.ended_at is not None:
        return redirect("class", id)
    ends = clock.monotonic() + limits.PIN_WAIT_S
    while True:
        try:
            with transaction.atomic():
                return redirect(alone.go(room, sheet_of(room), member))
        except Refused as refused:
            if refused.reason.key != "moment-unknown":
                raise Http404 from None
            if clock.monotonic() > ends:
                # Its host is busy. The class's page says that the lab is being opened, and asks again.
                return redirect("class", id)
        clock.sleep(limits.PIN_LOOK_S)
