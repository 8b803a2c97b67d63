"""Views for instructors: the console, projector, notes and results of a class."""

from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import get_language, gettext
from django.views.decorators.clickjacking import xframe_options_sameorigin
from django.views.decorators.http import require_POST, require_safe

from clusterlab.classroom import course_hooks, limits, permissions, retention
from clusterlab.classroom.actions import dispatcher, instructor_actions
from clusterlab.classroom.commands import Command
from clusterlab.classroom.library import opening_checks
from clusterlab.classroom.live import homework, survival
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.permissions import INSTRUCTOR, PROJECTOR, Visitor
from clusterlab.classroom.results import report
from clusterlab.classroom.screens import state
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.classroom.views import pages, sheet_notes
from clusterlab.classroom.views.teach import render_home
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import generator, loader, registry
from clusterlab.content.sheets.cues import Sheet, localize
from clusterlab.content.sheets.scene_lists import choose_scenes
from clusterlab.labs.caching import disable_caching
from clusterlab.transactions import restartable
from simulation.kernel.reasons import Refused


@login_required
@require_safe
def show_bundled_notes(request: HttpRequest, name: str) -> HttpResponse:
    """Show the notes of a bundled cue sheet, to read before opening the class."""
    if name not in registry.read_sources():
        raise Http404
    return render_notes(request, parse_asked_scenes(request, registry.read_sources()[name]))


@login_required
@require_safe
def show_lesson_notes(request: HttpRequest, name: str) -> HttpResponse:
    """Show the notes for teaching a lesson as a class."""
    if name not in all_lessons():
        raise Http404
    text = generator.generate_for_lesson(all_lessons()[name])
    return render_notes(request, loader.parse_sheet(text))


def parse_asked_scenes(request: HttpRequest, text: str) -> Sheet:
    """Parse a sheet, or only the scenes that `?scene=` names. Raise Http404 if it doesn't have them."""
    names = request.GET.getlist("scene")
    try:
        return loader.parse_sheet(choose_scenes(text, names) if names else text)
    except Refused:
        raise Http404 from None


def render_notes(request: HttpRequest, sheet: Sheet) -> HttpResponse:
    """Render a cue sheet's speaker notes."""
    context = sheet_notes.build_notes(sheet, get_language())
    return disable_caching(render(request, "classroom/notes.html", context))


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


def find_class_for_staff(request: HttpRequest, id: str, act: str) -> tuple[Classroom, str]:
    """Like `find_class`, for pages that assistants may open too. Also return the visitor's role."""
    room = get_object_or_404(Classroom, id=id)
    role = permissions.staff_role(room, Visitor.behind(request)) or INSTRUCTOR
    return find_class(request, id, role, act), role


@login_required
@require_safe
def show_console(request: HttpRequest, id: str) -> HttpResponse:
    """Show the class to its instructors and assistants."""
    room, role = find_class_for_staff(request, id, "console")
    pages.extend_session(request)
    if room.ended_at is not None:
        return redirect("class-results", id)
    return _render_console(request, room, role)


@require_safe
@xframe_options_sameorigin
def show_lab(request: HttpRequest, id: str) -> HttpResponse:
    """Show the shared lab to the instructor. That page is the console."""
    return _render_console(request, find_class(request, id, INSTRUCTOR, "lab"), INSTRUCTOR)


def _render_console(request: HttpRequest, room: Classroom, role: str) -> HttpResponse:
    sheet = load_sheet(room)
    lab = state.link_of(room.link if role == INSTRUCTOR else room.view) or {}
    return pages.render_screen(
        request,
        room,
        role,
        sheet_warnings=opening_checks.take_warnings(request, room),
        course=course_hooks.courses.course_of(room),
        lab_id=lab.get("id"),
        ws_path=lab.get("ws"),
        goal=survival.describe_goal(sheet),
    )


@require_safe
def show_class_notes(request: HttpRequest, id: str) -> HttpResponse:
    """Show the notes of a class's cue sheet."""
    room, _ = find_class_for_staff(request, id, "notes")
    return render_notes(request, load_sheet(room))


@require_safe
def show_projector(request: HttpRequest, id: str) -> HttpResponse:
    """Show the projector screen."""
    return pages.render_screen(request, find_class(request, id, PROJECTOR, "projector"), PROJECTOR)


@require_POST
@restartable
def open_learner_lab(request: HttpRequest, id: str, member: int) -> HttpResponse:
    """Open a learner's lab to view it or take it over. The learner is notified."""
    find_class_for_staff(request, id, "look")
    with transaction.atomic():
        room = dispatcher.lock_classroom(id)
        command = Command(room, load_sheet(room), {"member": member})
        try:
            return redirect(instructor_actions.visit_learner_lab(command, "take" in request.POST))
        except Refused:
            raise Http404 from None


@require_safe
def show_results(request: HttpRequest, id: str) -> HttpResponse:
    """Show a class's attendance, progress and answers. A rehearsal has none, and is deleted once it ends."""
    room, role = find_class_for_staff(request, id, "results")
    if room.is_rehearsal and room.ended_at is not None:
        retention.delete_class(room)
        return pages.redirect_to_library()
    context = {
        "room": pages.summarize_class(room, get_language()),
        "role": role,
        "course": course_hooks.courses.course_of(room),
        "homework": [
            each | {"title": localize(each["title"], get_language())}
            for each in homework.list_homework(room, load_sheet(room))
        ],
        "kept_days": settings.CLASSES_KEPT_DAYS,
        **report.build_results(room, get_language()),
    }
    return disable_caching(render(request, "classroom/results.html", context))


@require_safe
def download_results(request: HttpRequest, id: str) -> HttpResponse:
    """Return a class's results as a CSV file."""
    room, _ = find_class_for_staff(request, id, "results")
    response = HttpResponse(
        report.render_csv(room, get_language()), content_type="text/csv; charset=utf-8"
    )
    response["Content-Disposition"] = f'attachment; filename="class-{room.begun_at:%Y-%m-%d}.csv"'
    return disable_caching(response)


@require_POST
def rename_class(request: HttpRequest, id: str) -> HttpResponse:
    """Rename a class. An empty name brings back the cue sheet's title."""
    room = find_class(request, id, INSTRUCTOR, "rename")
    title = " ".join(request.POST.get("title", "").replace("\0", "").split())
    if len(title) > limits.TITLE_LETTERS_MAX:
        problem = gettext("Enter a name of up to %(n)s characters.")
        return render_home(request, 400, problem % {"n": limits.TITLE_LETTERS_MAX})
    room.title = title
    room.save(update_fields=["title"])
    course_hooks.courses.class_renamed(room)
    is_on_results = request.POST.get("back") == "results"
    return redirect("class-results", id) if is_on_results else redirect("teach")


@require_POST
def delete_class(request: HttpRequest, id: str) -> HttpResponse:
    """Delete a class with all its data. Its course keeps the attendance."""
    room = find_class(request, id, INSTRUCTOR, "delete")
    course = course_hooks.courses.course_of(room)
    retention.delete_class(room)
    return redirect(course.url if course else "teach")
