"""Views for instructors: the class list, console, projector, notes and results."""

from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.classroom import (
    actions,
    bundled_sheets,
    creation,
    demos,
    instructor_actions,
    join_url,
    pages,
    permissions,
    results,
    retention,
    sheet_generator,
    sheet_notes,
    sheets,
)
from clusterlab.classroom.commands import Command
from clusterlab.classroom.cues import Sheet
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.permissions import INSTRUCTOR, PROJECTOR, Visitor
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.lessons import registry
from clusterlab.lessons.registry import all_lessons
from simulation.kernel.reasons import Refused
from simulation.scenarios import catalogue
from simulation.scenarios.encodings import UnsupportedEncoding, decode_text
from simulation.scenarios.script import ScriptError


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def teach(request: HttpRequest) -> HttpResponse:
    """List the instructor's classes, or open a new one."""
    _extend_session(request)
    if request.method != "POST":
        return _teach(request)
    names = Classroom.REAL if request.POST.get("names") == Classroom.REAL else Classroom.MADE_UP
    try:
        is_demo = _chosen(request).startswith("demo:")
        room = creation.open_class(request.user, _sheet(request), names, is_started=is_demo)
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
    if kind == "sheet" and name in bundled_sheets.read_sources():
        return bundled_sheets.read_sources()[name]
    if kind == "lesson" and name in all_lessons():
        return sheet_generator.generate_for_lesson(all_lessons()[name])
    if kind in ("demo", "scenario") and name in catalogue.names():
        return demos.demo_sheet(name)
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
    return request.POST.get("what", "") or next(
        (f"sheet:{name}" for name in bundled_sheets.read_sources()), ""
    )


def _teach(request: HttpRequest, status: int = 200, **more: Any) -> HttpResponse:
    language = get_language()
    rooms = Classroom.objects.filter(owner=request.user.pk)
    context = {
        "classes": [pages.summarize_class(room, language) for room in rooms],
        "sheets": [
            {**each, "title": pages.localize(each["title"], language)}
            for each in bundled_sheets.list_sheets()
        ],
        "lessons": [
            {"name": name, "number": lesson.number, "title": lesson.words[language].title}
            for name, lesson in registry.course_lessons().items()
            if lesson.number
        ],
        "school": [
            {"name": name, "title": lesson.words[language].title, "only": lesson.only_in}
            for name, lesson in registry.school_lessons().items()
        ],
        "mistakes": registry.school_problems(),
        "scenarios": catalogue.names(),
        "address": join_url.site_url(request),
        "how": join_url.lan_setup_hint(),
        "has_one_writer": settings.DATABASES["default"]["ENGINE"].endswith("sqlite3"),
        "chosen": _chosen(request),
        "names": request.POST.get("names", Classroom.MADE_UP),
        **more,
    }
    return pages.disable_caching(render(request, "classroom/teach.html", context, status=status))


@login_required
@require_safe
def show_bundled_notes(request: HttpRequest, name: str) -> HttpResponse:
    """Show the notes of a bundled cue sheet, to read before opening the class."""
    if name not in bundled_sheets.read_sources():
        raise Http404
    return _notes(request, sheets.parse_sheet(bundled_sheets.read_sources()[name]))


def _notes(request: HttpRequest, sheet: Sheet) -> HttpResponse:
    context = sheet_notes.build_notes(sheet, get_language())
    return pages.disable_caching(render(request, "classroom/notes.html", context))


# --- one class


def find_class(request: HttpRequest, id: str, role: str, act: str) -> Classroom:
    """Return a class if the visitor may perform the action in it. Otherwise, raise Http404."""
    room = Classroom.objects.select_related("link__lab", "view", "lead_link", "lead")
    found = room.filter(id=id).first()
    try:
        if found is not None:
            permissions.authorize(found, Visitor.behind(request), role, act)
            return found
    except Refused:
        pass
    raise Http404


@login_required
@require_safe
def show_console(request: HttpRequest, id: str) -> HttpResponse:
    """Show the class to its instructor."""
    room = find_class(request, id, INSTRUCTOR, "console")
    _extend_session(request)
    if room.ended_at is not None:
        return redirect("class-results", id)
    return pages.render_screen(request, room, INSTRUCTOR)


@require_safe
def show_class_notes(request: HttpRequest, id: str) -> HttpResponse:
    """Show the notes of a class's cue sheet."""
    return _notes(request, load_sheet(find_class(request, id, INSTRUCTOR, "notes")))


@require_safe
def show_projector(request: HttpRequest, id: str) -> HttpResponse:
    """Show the projector screen."""
    return pages.render_screen(request, find_class(request, id, PROJECTOR, "projector"), PROJECTOR)


@require_POST
def open_learner_lab(request: HttpRequest, id: str, member: int) -> HttpResponse:
    """Open a learner's lab to view it or take it over. The learner is notified."""
    find_class(request, id, INSTRUCTOR, "look")
    with transaction.atomic():
        room = actions.lock_classroom(id)
        command = Command(room, load_sheet(room), {"member": member})
        try:
            return redirect(instructor_actions.visit_learner_lab(command, "take" in request.POST))
        except Refused:
            raise Http404 from None


@require_safe
def show_results(request: HttpRequest, id: str) -> HttpResponse:
    """Show a class's attendance, progress and answers."""
    room = find_class(request, id, INSTRUCTOR, "results")
    context = {
        "room": pages.summarize_class(room, get_language()),
        "kept_days": settings.CLASSES_KEPT_DAYS,
        **results.build_results(room, get_language()),
    }
    return pages.disable_caching(render(request, "classroom/results.html", context))


@require_safe
def download_results(request: HttpRequest, id: str) -> HttpResponse:
    """Return a class's results as a CSV file."""
    room = find_class(request, id, INSTRUCTOR, "results")
    response = HttpResponse(
        results.render_csv(room, get_language()), content_type="text/csv; charset=utf-8"
    )
    response["Content-Disposition"] = f'attachment; filename="class-{room.begun_at:%Y-%m-%d}.csv"'
    return pages.disable_caching(response)


@require_POST
def delete_class(request: HttpRequest, id: str) -> HttpResponse:
    """Delete a class with all its data."""
    retention.delete_class(find_class(request, id, INSTRUCTOR, "delete"))
    return redirect("teach")
