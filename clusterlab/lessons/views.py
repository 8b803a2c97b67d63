"""The course on the web: home, a lesson, what its learner does, and who they are."""

from typing import Any

import msgspec
from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.html import json_script
from django.utils.translation import get_language
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab import clock
from clusterlab.labs import limits, persons
from clusterlab.labs import views as labs
from clusterlab.labs.models import OwnedLab, Person
from clusterlab.labs.visitors import REFUSALS, TOO_MANY, TooManyAttempts, attempt, may, why_not
from clusterlab.labs.words import AsWritten
from clusterlab.lessons import home, incidents, page, progress, stages, trying
from clusterlab.lessons import learned as learned_things
from clusterlab.lessons.content import Lesson
from clusterlab.lessons.models import Run
from clusterlab.lessons.progress import acted
from clusterlab.runtime import sizes
from simulation.kernel.reasons import Reason, Refused

PIN_WAIT_S = 3.0
"""A moment is kept by the lab's host at its next turn; a page that asks at once waits for that."""
PIN_LOOK_S = 0.05


@require_http_methods(["GET", "HEAD", "POST"])
def landing(request: HttpRequest) -> HttpResponse:
    """Show where one was and what there is to learn; open a free lab if that is asked for."""
    if request.method == "POST":
        return _or_home(request, labs.new_lab(request))
    return _home(request)


@require_POST
def start_over(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Begin a lab anew for everybody who has a link to it."""
    return _or_home(request, labs.start_over(request, lab_id))


def _or_home(request: HttpRequest, response: HttpResponse) -> HttpResponse:
    """Show home, with what there is besides, to who may not open a lab now."""
    status = response.status_code
    return _home(request, status, **{REFUSALS[status]: True}) if status in REFUSALS else response


def _home(request: HttpRequest, status: int = 200, **more: Any) -> HttpResponse:
    context = home.context(persons.person_of(request), get_language())
    context["written"] = trying.shown(trying.HOME)
    context["sizes"] = sizes.offered()
    return _unkept(render(request, "landing.html", {**context, **more}, status=status))


def _unkept(response: HttpResponse) -> HttpResponse:
    """Let no cache keep a personal page."""
    response["Cache-Control"] = "no-store"
    return response


# --- a lesson


def _lesson(name: str) -> Lesson:
    found = home.called(name)
    if found is None:
        raise Http404
    return found


def _run_of(request: HttpRequest, lesson: Lesson) -> Run | None:
    person = persons.person_of(request)
    if person is None:
        return None
    runs = Run.objects.select_related("link__lab", "person")
    return runs.filter(person=person, lesson=lesson.name).first()


@require_safe
def lesson(request: HttpRequest, name: str) -> HttpResponse:
    """Show a lesson where its learner left it, or its cover."""
    found = home.called(name)
    if found is None:
        return trying.unread(request, name)
    language = get_language()
    run = _run_of(request, found)
    context: dict[str, Any] = {"lesson": home.entry(found, run, language)}
    context["written"] = trying.shown(name)
    if run is None:
        return _unkept(render(request, "cover.html", context))
    if not progress.is_in_place(run, found):
        with transaction.atomic():
            # What a class says of it meanwhile must stand.
            run = Run.objects.select_for_update(of=("self",)).get(pk=run.pk)
            progress.take_up(run, found)
            run.save()
    context |= {
        "lesson_data": json_script(page.lesson_of(found, language), "lesson", encoder=AsWritten),
        "run_data": json_script(page.state_of(run, found, language), "run", encoder=AsWritten),
    }
    return _unkept(render(request, "lesson.html", context))


@require_safe
def incident(request: HttpRequest) -> HttpResponse:
    """Show the cover of an incident, always another one."""
    person = persons.person_of(request)
    runs = Run.objects.filter(person=person).order_by("begun_at") if person else Run.objects.none()
    had = list(runs.values_list("lesson", flat=True))
    return _unkept(redirect("lesson", incidents.another(had)))


@require_safe
def learned(request: HttpRequest) -> HttpResponse:
    """Show the rules and terms that somebody has learned, to look them up."""
    context = learned_things.context(persons.person_of(request), get_language())
    return _unkept(render(request, "learned.html", context))


@require_safe
def lab(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Show a lab; one that goes off from a lesson shows its owner the way back."""
    owned = OwnedLab.by(request.GET.get("k", ""))
    found = home.called(owned.lesson) if owned else None
    run = Run.objects.filter(person=owned.person_id, lesson=owned.lesson).first() if owned else None
    if found is None or run is None:
        return labs.lab(request, lab_id)
    shown = home.entry(found, run, get_language())
    way_back = {
        "href": shown["url"],
        "number": shown.get("step", shown["steps"]),
        "of": shown["steps"],
    }
    return labs.lab(request, lab_id, lesson=way_back)


@require_POST
def start(request: HttpRequest, name: str) -> HttpResponse:
    """Begin a lesson, or begin it anew."""
    found = _lesson(name)
    if status := why_not(request, "lesson", limits.LESSON_LABS_PER_HOUR):
        context = {"lesson": home.entry(found, None, get_language()), REFUSALS[status]: True}
        return _unkept(render(request, "cover.html", context, status=status))
    person, token = persons.met(request)
    with transaction.atomic():
        # One after another: who presses twice begins twice, and not both at once.
        Person.objects.select_for_update().get(pk=person.pk)
        old = Run.objects.filter(person=person, lesson=name).first()
        if Run.objects.filter(Q(frozen=True) | Q(taken=True), person=person).exists():
            return redirect("lesson", name)
        run = Run(person=person, lesson=name)
        if old is not None:
            run.missed, run.done_at, run.until = old.missed, old.done_at, old.until
            old.delete()
        progress.begin(run, found)
        run.save()
    return persons.remember(redirect("lesson", name), token)


@require_POST
def act(request: HttpRequest, name: str) -> HttpResponse:
    """Let what a learner did take effect, and say where they are now."""
    found = _lesson(name)
    run = _run_of(request, found)
    if run is None:
        raise Http404
    try:
        asked = msgspec.json.decode(request.body, type=progress.Act)
    except (msgspec.MsgspecError, UnicodeDecodeError):
        return _refused(Reason("message-malformed"), 400)
    try:
        if asked.do == "free":
            return JsonResponse({"to": _free(request, run)})
        run = _take_effect(request, run, found, asked)
        acted.send(Run, run=run, act=asked)
    except Refused as refused:
        return _refused(refused.reason, TOO_MANY if refused.reason.key == "too-frequent" else 409)
    return JsonResponse(page.state_of(run, found, get_language()), encoder=AsWritten)


def _take_effect(request: HttpRequest, run: Run, lesson: Lesson, asked: progress.Act) -> Run:
    """Let an act take effect whole or not at all; wait if it needs a moment that is being kept."""
    ends = clock.monotonic() + PIN_WAIT_S
    while True:
        try:
            with transaction.atomic():
                # One after another: two tabs, or two taps.
                run = Run.objects.select_for_update(of=("self",)).get(pk=run.pk)
                before = run.link_id
                progress.act(run, lesson, asked)
                is_new = run.link_id != before
                if is_new:
                    progress.check_taken(run)
                if is_new and not may(request, "lesson", limits.LESSON_LABS_PER_HOUR):
                    raise Refused("too-frequent")
                run.save()
                return run
        except Refused as refused:
            if refused.reason.key != "moment-unknown" or clock.monotonic() > ends:
                raise
        clock.sleep(PIN_LOOK_S)


def _free(request: HttpRequest, run: Run) -> str:
    """Return the address of a lab of one's own that goes on from here, with a way back."""
    progress.check_frozen(run)
    progress.check_taken(run)
    if not may(request, "lesson", limits.LESSON_LABS_PER_HOUR):
        raise Refused("too-frequent")
    pin = stages.pin_now(run)
    ends = clock.monotonic() + PIN_WAIT_S
    while True:
        try:
            link = stages.free(run, pin)
            return f"/lab/{link.lab_id}?k={link.secret}"
        except Refused as refused:
            if refused.reason.key != "moment-unknown" or clock.monotonic() > ends:
                raise
        clock.sleep(PIN_LOOK_S)


def _refused(reason: Reason, status: int) -> HttpResponse:
    return JsonResponse({"refused": {"key": reason.key, "params": reason.params}}, status=status)


# --- who one is


@require_POST
def code(request: HttpRequest) -> HttpResponse:
    """Give a code that takes one's progress to another device."""
    person = persons.person_of(request)
    if person is None:
        return redirect("landing")
    return _home(request, code=persons.code_for(request.COOKIES[persons.COOKIE]))


@require_POST
def enter(request: HttpRequest) -> HttpResponse:
    """Go on as who made a code on another device."""
    given = request.POST.get("code", "")[:40]
    try:
        token = attempt(request, "code", limits.CODES_PER_HOUR, lambda: persons.token_for(given))
    except TooManyAttempts as limit:
        # Clients rely on 404 for every code that is rejected.
        return _home(request, status=404, unknown_code=given, retry_minutes=limit.minutes)
    if not token:
        return _home(request, status=404, unknown_code=given)
    return persons.remember(redirect("landing"), token)


@require_POST
def leave(request: HttpRequest) -> HttpResponse:
    """Not you? Begin anew on this device; the person before keeps what they have."""
    response = redirect("landing")
    response.delete_cookie(persons.COOKIE, samesite="Lax")
    return response


@require_POST
def forget(request: HttpRequest) -> HttpResponse:
    """Delete a person, with answers, progress and labs."""
    person = persons.person_of(request)
    if person is not None:
        person.forget()
    return leave(request)
