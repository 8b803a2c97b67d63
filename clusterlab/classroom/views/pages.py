"""Helpers shared by the class views."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.html import json_script
from django.utils.translation import get_language, gettext

from clusterlab.classroom.models import Classroom, LibraryFile, Member
from clusterlab.classroom.permissions import ASSISTANT, INSTRUCTOR, LEARNER, PROJECTOR
from clusterlab.classroom.screens import state
from clusterlab.classroom.screens.snapshots import with_timestamp
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.classroom.views import flash, join_url
from clusterlab.content.sheets.cues import localize
from clusterlab.labs.caching import disable_caching
from clusterlab.labs.translations import UnicodeJSONEncoder

TEMPLATES = {
    INSTRUCTOR: "classroom/console.html",
    ASSISTANT: "classroom/console.html",
    PROJECTOR: "classroom/projector.html",
    LEARNER: "classroom/learner.html",
}


def summarize_class(room: Classroom, language: str) -> dict[str, Any]:
    """Return the summary of a class that lists and headings show."""
    return {
        "id": room.id,
        "title": room.title or localize(load_sheet(room).title, language) or gettext("Class"),
        "is_rehearsal": room.is_rehearsal,
        "code": room.code or "",
        "is_open": room.ended_at is None,
        "begun": room.begun_at,
        "people": room.members.filter(removed=False).count(),
    }


def render_screen(
    request: HttpRequest, room: Classroom, role: str, member: Member | None = None, **more: Any
) -> HttpResponse:
    """Render a role's live page, with the class's current state embedded in it. `more` is extra template context."""
    sheet = load_sheet(room)
    address = join_url.site_url(request)
    join = f"{address}/join" if address else ""
    secret = f"&k={room.secret}" if role == PROJECTOR else ""
    told = summarize_class(room, get_language())
    data = {
        "id": room.id,
        "role": role,
        "ws": f"/ws/class/{room.id}?as={role}{secret}",
        "title": told["title"],
        "name": member.name if member else "",
        "join": join,
        # The hint shows the server's settings, which only staff may see.
        "how": join_url.lan_setup_hint() if role in (INSTRUCTOR, ASSISTANT) else "",
        "state": with_timestamp(state.build_states(room, sheet)[role]),
    }
    context = {
        "room": told,
        "qr": join_url.render_qr_code(f"{join}/{room.code}") if join and role != LEARNER else "",
        "class_data": json_script(data, "class", encoder=UnicodeJSONEncoder),
    }
    return disable_caching(render(request, TEMPLATES[role], context | more))


def redirect_to_library() -> HttpResponse:
    """Redirect to the library on the instructor's home page."""
    return redirect(reverse("teach") + "#library")


def redirect_to_errors(request: HttpRequest, file: LibraryFile) -> HttpResponse:
    """Redirect to the editor for a cue sheet that doesn't parse. The editor checks it on arrival."""
    flash.add(request, gettext("Fix the errors in this cue sheet, then try again."), is_error=True)
    return redirect(reverse("library-file", args=[file.id]) + "#check")


def extend_session(request: HttpRequest) -> None:
    """Restart the session's two weeks. Otherwise, it would expire just as a weekly class begins."""
    request.session.modified = True
