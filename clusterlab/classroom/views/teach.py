"""The instructor's home page, and the forms on it that open a class or a rehearsal."""

from itertools import groupby
from typing import Any

from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_http_methods, require_POST

from clusterlab.accounts import rate_limits
from clusterlab.classroom import course_hooks, creation, limits
from clusterlab.classroom.course_hooks import CourseLink
from clusterlab.classroom.library import opening_checks, scene_menu, sheet_choices, storage
from clusterlab.classroom.library.sheet_choices import Choice
from clusterlab.classroom.models import Classroom, LibraryFile
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.classroom.views import flash, join_url, pages
from clusterlab.content.lessons import courses, registry
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.sheets import attachments, generator, headers
from clusterlab.content.sheets import registry as bundled_sheets
from clusterlab.content.sheets.cues import localize
from clusterlab.content.tasks import registry as tasks
from clusterlab.labs.caching import disable_caching
from clusterlab.lessons.pages import home
from simulation.kernel.reasons import Refused
from simulation.scenarios.script import ScriptError


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def teach(request: HttpRequest) -> HttpResponse:
    """Show the instructor's home page, or open a class."""
    pages.extend_session(request)
    return _open(request, is_rehearsal=False) if request.method == "POST" else render_home(request)


@login_required
@require_POST
def rehearse(request: HttpRequest) -> HttpResponse:
    """Open a rehearsal."""
    return _open(request, is_rehearsal=True)


def _chosen_course(request: HttpRequest) -> CourseLink | None:
    """Return the course that the next class is for. Raise Http404 unless the account is one of its instructors."""
    id = request.POST.get("course") or request.GET.get("course")
    if not id:
        return None
    for course in course_hooks.courses.taught_by(request.user.pk):
        if course.id == id:
            return course
    raise Http404


def _open(request: HttpRequest, is_rehearsal: bool) -> HttpResponse:
    course = _chosen_course(request)
    if not rate_limits.try_consume_as(
        f"account-{request.user.pk}", "class", limits.CLASSES_PER_HOUR
    ):
        problem = gettext("You’ve opened too many classes in the past hour. Try again later.")
        return render_home(request, rate_limits.TOO_MANY, problem)
    choice = None
    try:
        choice = sheet_choices.read_choice(request)
        if choice.is_own:
            room = _open_own_sheet(request, choice, is_rehearsal)
        else:
            room = _open_sheet(request, choice, choice.text, is_rehearsal)
    except (ScriptError, opening_checks.InvalidSheet) as mistake:
        if choice is not None and choice.file is not None:
            return pages.redirect_to_errors(request, choice.file)
        problem = gettext("There’s a problem with this cue sheet:")
        return render_home(request, 400, f"{problem}\n{opening_checks.describe(mistake)}")
    except Refused as refused:
        return render_home(request, 400, explain_refusal(refused))
    if course is not None and not is_rehearsal:
        course_hooks.courses.class_opened(room, course.id)
    return redirect("class-console", room.id)


def _open_own_sheet(request: HttpRequest, choice: Choice, is_rehearsal: bool) -> Classroom:
    manifests = storage.read_manifests(request.user)
    warnings = opening_checks.find_warnings(choice.text, manifests)
    text = attachments.attach(headers.normalize(choice.text), manifests)
    room = _open_sheet(request, choice, text, is_rehearsal)
    if choice.file is not None and not load_sheet(room).title:
        room.title = choice.file.name
        room.save(update_fields=["title"])
    opening_checks.leave_for_console(request, room, choice, manifests, warnings)
    return room


def _open_sheet(request: HttpRequest, choice: Choice, text: str, is_rehearsal: bool) -> Classroom:
    text = choice.narrow(text)
    if is_rehearsal:
        return creation.open_rehearsal(request.user, text)
    names = Classroom.REAL if request.POST.get("names") == Classroom.REAL else Classroom.MADE_UP
    return creation.open_class(request.user, text, names, is_started=choice.is_demo)


def explain_refusal(refused: Refused) -> str:
    """Say why a class couldn't be opened."""
    if refused.reason.key != "too-many-classes":
        return gettext("Choose what to teach.")
    return gettext(
        "You’ve reached the limit for saved classes. Delete one that you no longer need."
    )


def render_home(request: HttpRequest, status: int = 200, problem: str = "") -> HttpResponse:
    """Render the instructor's home page, with an error message if a form was refused."""
    language = get_language()
    rooms = list(course_hooks.courses.classes_of(request.user.pk).filter(is_rehearsal=False))
    classes = [pages.summarize_class(room, language) for room in rooms]
    files = list(LibraryFile.objects.filter(owner=request.user.pk).defer("text"))
    try:
        menu = scene_menu.build_menu(request, language)
    except scene_menu.InvalidFile as invalid:
        return pages.redirect_to_errors(request, *invalid.args)
    context = {
        "problem": problem,
        "course": _chosen_course(request),
        "own_courses": course_hooks.courses.taught_by(request.user.pk),
        "flash": flash.take(request),
        "open_classes": [each for each in classes if each["is_open"]],
        "past_classes": [each for each in classes if not each["is_open"]],
        "names": request.POST.get("names") or (rooms[0].names if rooms else Classroom.MADE_UP),
        "menu": menu,
        "with_scenes": set(
            scene_menu.list_sheets_with_scenes(request.user.pk).values_list("id", flat=True)
        ),
        "sheets": [
            _sheet_row(each, language)
            for each in bundled_sheets.list_sheets()
            if each["name"] != bundled_sheets.MAIN
        ],
        "groups": [
            (title, [lesson_row(each, language) for each in lessons])
            for title, lessons in groupby(registry.all_lessons().values(), courses.group_title)
        ],
        "mistakes": [*registry.school_problems(), *tasks.school_problems()],
        "own_sheets": [each for each in files if each.kind == LibraryFile.SHEET],
        "manifests": [each for each in files if each.kind == LibraryFile.MANIFEST],
        "upload_bytes": limits.UPLOAD_BYTES_MAX,
        "upload_files": limits.UPLOAD_FILES_MAX,
        "address": join_url.site_url(request),
        "how": join_url.lan_setup_hint(),
        "has_one_writer": settings.DATABASES["default"]["ENGINE"].endswith("sqlite3"),
    }
    return disable_caching(render(request, "classroom/teach.html", context, status=status))


def lesson_row(lesson: Lesson, language: str) -> dict[str, Any]:
    """Return what an instructor needs to choose a lesson and to open it as a class."""
    return {
        **home.lesson_card(lesson, None, language),
        "number": lesson.shown_number,
        "part": gettext(lesson.part.title) if lesson.part else "",
        "what": f"lesson:{lesson.name}",
        "minutes": generator.class_minutes(lesson),
        "notes": reverse("teach-lesson-notes", args=[lesson.name]),
    }


def _sheet_row(sheet: dict[str, Any], language: str) -> dict[str, Any]:
    lesson = registry.all_lessons().get(sheet["lesson"])
    return {
        "name": sheet["lesson"],
        "what": f"sheet:{sheet['name']}",
        "title": localize(sheet["title"], language) or sheet["name"],
        "minutes": sheet["minutes"],
        "notes": reverse("teach-notes", args=[sheet["name"]]),
        "drawing": home.lesson_card(lesson, None, language)["drawing"] if lesson else None,
    }
