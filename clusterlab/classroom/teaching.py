"""Pages of the instructor: classes, the console, the projector, and what came of a class."""

from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.classroom import (
    acts,
    addresses,
    helping,
    opening,
    pages,
    reading,
    ready,
    results,
    retention,
    rights,
    sheets,
    unwritten,
)
from clusterlab.classroom.commands import Command
from clusterlab.classroom.cues import Sheet
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.opened import sheet_of
from clusterlab.classroom.rights import INSTRUCTOR, PROJECTOR, Visitor
from clusterlab.lessons import content
from clusterlab.lessons.content import lessons
from simulation.kernel.reasons import Refused
from simulation.scenarios import catalogue
from simulation.scenarios.encodings import UnsupportedEncoding, decode_text
from simulation.scenarios.script import ScriptError


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def teach(request: HttpRequest) -> HttpResponse:
    """Show one's classes, and open another."""
    _extend_session(request)
    if request.method != "POST":
        return _teach(request)
    names = Classroom.REAL if request.POST.get("names") == Classroom.REAL else Classroom.MADE_UP
    try:
        room = opening.open_class(request.user, _sheet(request), names)
    except ScriptError as mistake:
        return _teach(request, 400, problem=str(mistake))
    except Refused as refused:
        return _teach(request, 400, refused=refused.reason.key)
    return redirect("class-console", room.id)


def _extend_session(request: HttpRequest) -> None:
    """Restart the session's two weeks. Otherwise, it would expire just as a weekly class begins."""
    request.session.modified = True


def _sheet(request: HttpRequest) -> str:
    """Return the cue sheet that was chosen, or brought along."""
    kind, _, name = _chosen(request).partition(":")
    if kind == "sheet" and name in ready.texts():
        return ready.texts()[name]
    if kind == "lesson" and name in lessons():
        return unwritten.of_lesson(lessons()[name])
    if kind == "scenario" and name in _scenarios():
        return unwritten.of_scenario(name)
    file, text = request.FILES.get("cues"), request.POST.get("text", "")
    if kind != "file" or (file is None and not text.strip()):
        raise Refused("nothing-chosen")
    if file is None:
        return text
    try:
        brought = decode_text(file.read())
    except UnsupportedEncoding as problem:
        raise ScriptError(problem.line, str(problem)) from None
    if not brought.strip():
        raise ScriptError(1, "The file is empty.")
    return brought


def _chosen(request: HttpRequest) -> str:
    """Return what a class is to be about; who has chosen a file means that one."""
    if request.FILES.get("cues") is not None:
        return "file"
    return request.POST.get("what", "") or next((f"sheet:{name}" for name in ready.texts()), "")


def _scenarios() -> list[str]:
    """Return the clusters that a class can be shown: its picture draws each pod, and has no tiles."""
    return [name for name in catalogue.names() if name != catalogue.LARGE]


def _teach(request: HttpRequest, status: int = 200, **more: Any) -> HttpResponse:
    language = get_language()
    rooms = Classroom.objects.filter(owner=request.user.pk)
    context = {
        "classes": [pages.brief(room, language) for room in rooms],
        "sheets": [
            {**each, "title": pages.said(each["title"], language)} for each in ready.listed()
        ],
        "lessons": [
            {"name": name, "number": lesson.number, "title": lesson.words[language].title}
            for name, lesson in content.course().items()
        ],
        "school": [
            {"name": name, "title": lesson.words[language].title, "only": lesson.only_in}
            for name, lesson in content.of_school().items()
        ],
        "mistakes": content.problems(),
        "scenarios": _scenarios(),
        "address": addresses.address_of(request),
        "how": addresses.for_the_room(),
        "has_one_writer": settings.DATABASES["default"]["ENGINE"].endswith("sqlite3"),
        "chosen": _chosen(request),
        "names": request.POST.get("names", Classroom.MADE_UP),
        **more,
    }
    return pages.unkept(render(request, "classroom/teach.html", context, status=status))


@login_required
@require_safe
def notes(request: HttpRequest, name: str) -> HttpResponse:
    """Show a ready class whole, to read before it is opened."""
    if name not in ready.texts():
        raise Http404
    return _notes(request, sheets.read(ready.texts()[name]))


def _notes(request: HttpRequest, sheet: Sheet) -> HttpResponse:
    context = reading.of(sheet, get_language())
    return pages.unkept(render(request, "classroom/notes.html", context))


# --- one class


def _room(request: HttpRequest, id: str, role: str, act: str) -> Classroom:
    """Return a class in which a visitor may do something; nobody else learns that there is one."""
    room = Classroom.objects.select_related("link__lab", "view", "lead_link", "lead")
    found = room.filter(id=id).first()
    try:
        if found is not None:
            rights.check(found, Visitor.behind(request), role, act)
            return found
    except Refused:
        pass
    raise Http404


@login_required
@require_safe
def console(request: HttpRequest, id: str) -> HttpResponse:
    """Show the class to its instructor."""
    room = _room(request, id, INSTRUCTOR, "console")
    _extend_session(request)
    if room.ended_at is not None:
        return redirect("class-results", id)
    return pages.screen(request, room, INSTRUCTOR)


@require_safe
def notes_of_class(request: HttpRequest, id: str) -> HttpResponse:
    """Show a class's cue sheet whole."""
    return _notes(request, sheet_of(_room(request, id, INSTRUCTOR, "notes")))


@require_safe
def projector(request: HttpRequest, id: str) -> HttpResponse:
    """Show what stands on the wall."""
    return pages.screen(request, _room(request, id, PROJECTOR, "projector"), PROJECTOR)


@require_POST
def look(request: HttpRequest, id: str, member: int) -> HttpResponse:
    """Open a learner's lab, to look or to take it over; they are told."""
    _room(request, id, INSTRUCTOR, "look")
    with transaction.atomic():
        room = acts.held(id)
        command = Command(room, sheet_of(room), {"member": member})
        try:
            return redirect(helping.look(command, "take" in request.POST))
        except Refused:
            raise Http404 from None


@require_safe
def result(request: HttpRequest, id: str) -> HttpResponse:
    """Show who was there, how far they came, and what was answered."""
    room = _room(request, id, INSTRUCTOR, "results")
    context = {
        "room": pages.brief(room, get_language()),
        "kept_days": settings.CLASSES_KEPT_DAYS,
        **results.of(room, get_language()),
    }
    return pages.unkept(render(request, "classroom/results.html", context))


@require_safe
def csv(request: HttpRequest, id: str) -> HttpResponse:
    """Return the same as a table."""
    room = _room(request, id, INSTRUCTOR, "results")
    response = HttpResponse(
        results.as_csv(room, get_language()), content_type="text/csv; charset=utf-8"
    )
    response["Content-Disposition"] = f'attachment; filename="class-{room.begun_at:%Y-%m-%d}.csv"'
    return pages.unkept(response)


@require_POST
def delete(request: HttpRequest, id: str) -> HttpResponse:
    """Delete a class with all its data."""
    retention.delete(_room(request, id, INSTRUCTOR, "delete"))
    return redirect("teach")
