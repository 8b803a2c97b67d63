"""Views for the course: the home page, lessons and learner actions."""

import re
from collections.abc import Collection
from functools import partial
from typing import Any

import msgspec
from django.db import transaction
from django.db.models import Q
from django.dispatch import receiver
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.html import json_script
from django.utils.translation import get_language
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.accounts import api_keys, ownership, visitors
from clusterlab.accounts import limits as account_limits
from clusterlab.accounts.models import OwnedLab, Person
from clusterlab.accounts.rate_limits import (
    REFUSAL_FLAGS,
    TOO_MANY,
    TooManyAttempts,
    admit_lab,
    attempt,
    try_consume,
    try_consume_as,
)
from clusterlab.content.lessons.loader import BASICS
from clusterlab.content.lessons.registry import Lesson
from clusterlab.labs import limits
from clusterlab.labs import views as labs
from clusterlab.labs.caching import disable_caching
from clusterlab.labs.client_json import decode_json
from clusterlab.labs.translations import UnicodeJSONEncoder
from clusterlab.lessons import limits as lesson_limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages import home, lesson_page, next_steps, review, shop_picture
from clusterlab.lessons.runs import (
    actions,
    challenge,
    challenge_actions,
    file_copies,
    job_queue,
    navigation,
    notes,
    own_shop,
    progress,
    run_labs,
)
from clusterlab.lessons.runs.learner_work import saved_files
from clusterlab.lessons.views import preview
from clusterlab.runtime.labs import recordings
from clusterlab.runtime.labs.forks import retry_until_pinned
from clusterlab.runtime.models import Link
from clusterlab.transactions import restartable
from simulation.kernel.reasons import Reason, Refused

SIGN_IN_PATH = re.compile(r"/signin/[\w-]{1,64}", re.ASCII)


@require_http_methods(["GET", "HEAD", "POST"])
def landing(request: HttpRequest) -> HttpResponse:
    """Show the home page. A POST opens a free lab."""
    if request.method == "POST":
        return _or_home(request, labs.new_lab(request))
    return _home(request)


@require_http_methods(["GET", "HEAD", "POST"])
def latest_lab(request: HttpRequest) -> HttpResponse:
    """Go to the visitor's latest free lab. If there is none, a POST opens one."""
    owned = OwnedLab.objects.filter(person=visitors.get_person(request), lesson="").first()
    if owned is not None:
        return disable_caching(redirect(f"/lab/{owned.link.lab_id}?k={owned.link.secret}"))
    if request.method == "POST":
        return _or_home(request, labs.new_lab(request))
    return disable_caching(redirect("gallery"))


@require_POST
def start_over(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Replace a lab with a fresh one for everyone who has a link to it."""
    return _or_home(request, labs.start_over(request, lab_id))


@receiver(labs.check_graded)
def is_challenge(link: Link, **_: object) -> bool:
    """Return whether a link opens the lab of a challenge."""
    return Run.objects.filter(link=link, phase="challenge").exists()


def _or_home(request: HttpRequest, response: HttpResponse) -> HttpResponse:
    """Show home, with what there is besides, to who may not open a lab now."""
    status = response.status_code
    return (
        _home(request, status, **{REFUSAL_FLAGS[status]: True})
        if status in REFUSAL_FLAGS
        else response
    )


def _home(request: HttpRequest, status: int = 200, **more: Any) -> HttpResponse:
    person = visitors.get_person(request)
    language = get_language()
    context = home.build_context(person, language, next_steps.choose_next_step(person, language))
    context["written"] = preview.preview_context(preview.HOME)
    return disable_caching(render(request, "landing.html", {**context, **more}, status=status))


# --- a lesson


def _lesson(name: str) -> Lesson:
    found = home.find_lesson(name)
    if found is None:
        raise Http404
    return found


def _run_of(request: HttpRequest, lesson: Lesson) -> Run | None:
    person = visitors.get_person(request)
    if person is None:
        return None
    runs = Run.objects.select_related("link__lab", "person")
    return runs.filter(person=person, lesson=lesson.name).first()


def _run_state(run: Run, lesson: Lesson, failed: Collection[str] = ()) -> dict[str, Any]:
    state = lesson_page.serialize_run(run, lesson, get_language())
    state["can_undo"] = actions.can_undo(run, lesson, failed)
    state["undone"] = run.undone
    state["is_test_outdated"] = challenge.is_test_outdated(run, failed)
    has_new_part = not run.step and lesson.course == BASICS
    state["shop"] = shop_picture.describe_shop(run.person_id) if has_new_part else None
    files = {"files": saved_files(run, lesson), "file_copies": file_copies.offered(run, lesson)}
    return state | navigation.serialize_navigation(run, lesson) | files


@require_safe
def lesson(request: HttpRequest, name: str) -> HttpResponse:
    """Show a lesson where the learner left off, or its cover page. With `?from=week`, it leads back to the week."""
    found = home.find_lesson(name)
    if found is None:
        return _show_missing(request, name)
    language = get_language()
    run = _run_of(request, found)
    written = preview.preview_context(name)
    if run is None:
        return _show_cover(request, found, written=written)
    if _is_from_week(request) and not run.is_from_week:
        run.is_from_week = True
        run.save(update_fields=["is_from_week"])
    context: dict[str, Any] = {"lesson": home.lesson_card(found, run, language), "written": written}
    found = progress.edition_of(run, found)
    if not progress.is_intact(run, found):
        run = _resume(run.pk, found)
    api_keys.follow_holder(run.person_id, run.link)
    content = lesson_page.serialize_lesson(found, language, run)
    content["shop_name"] = own_shop.latest_shop(run.person_id).name if found.course else ""
    context |= {
        "lesson_data": json_script(content, "lesson", encoder=UnicodeJSONEncoder),
        "run_data": json_script(_run_state(run, found), "run", encoder=UnicodeJSONEncoder),
    }
    return disable_caching(render(request, "lesson.html", context))


def _show_missing(request: HttpRequest, name: str) -> HttpResponse:
    """Lead to what a learner did in an exercise that no longer exists."""
    closed = Run.objects.filter(person=visitors.get_person(request), recap__isnull=False)
    # The name is compared here, because Postgres refuses some characters that an address can hold.
    run = next((each for each in closed if each.lesson == name), None)
    if run is None:
        return preview.show_load_errors(request, name)
    return disable_caching(redirect("learned" if run.done_at else review.closed_run_url(run)))


def _is_from_week(request: HttpRequest) -> bool:
    return "week" in (request.GET.get("from"), request.POST.get("from"))


def _show_cover(
    request: HttpRequest, lesson: Lesson, status: int = 200, **more: Any
) -> HttpResponse:
    """Show the page that starts a lesson."""
    context = {"lesson": home.lesson_card(lesson, None, get_language()), **more}
    context["is_from_week"] = _is_from_week(request)
    return disable_caching(render(request, "cover.html", context, status=status))


@restartable
@transaction.atomic
def _resume(pk: int, lesson: Lesson) -> Run:
    # Lock and reload the run, so that saving it doesn't undo a concurrent change by its class.
    run: Run = Run.objects.select_for_update(of=("self",)).get(pk=pk)
    progress.resume_run(run, lesson)
    run.save()
    return run


@require_safe
def learned(request: HttpRequest) -> HttpResponse:
    """Show everything that a learner has done, with the rules and terms that they've learned."""
    return _progress(request, **review.build_context(visitors.get_person(request), get_language()))


def _progress(request: HttpRequest, status: int = 200, **more: Any) -> HttpResponse:
    """Render Your progress. An exam can close the rules, so only `learned` adds them."""
    person = visitors.get_person(request)
    context = home.build_context(person, get_language())
    context["is_enrolled"] = person is not None and ownership.is_student(person)
    return disable_caching(render(request, "learned.html", context | more, status=status))


@require_safe
def your_notes(request: HttpRequest) -> HttpResponse:
    """Return the commands and the files that a learner has written, by lesson."""
    lessons = review.collect_notes(visitors.get_person(request), get_language())
    return disable_caching(JsonResponse({"lessons": lessons}, encoder=UnicodeJSONEncoder))


@require_safe
def lab(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Show a lab. If it was forked from a lesson, its owner gets a link back to the lesson."""
    owned = OwnedLab.by(request.GET.get("k", ""))
    if owned and owned.is_from_course and owned.person == visitors.get_person(request):
        api_keys.follow_holder(owned.person_id, owned.link)
    if owned is None or not owned.lesson:
        return labs.lab(request, lab_id)
    found = home.find_lesson(owned.lesson)
    run = Run.objects.filter(person=owned.person_id, lesson=owned.lesson).first()
    if found is None or run is None:
        return labs.lab(request, lab_id)
    shown = home.lesson_card(found, run, get_language())
    way_back = {
        "href": shown["url"],
        "number": shown.get("step", shown["steps"]),
        "of": shown["steps"],
    }
    return labs.lab(request, lab_id, lesson=way_back)


@require_http_methods(["GET", "HEAD", "POST"])
def start(request: HttpRequest, name: str) -> HttpResponse:
    """Start or restart a lesson.

    With the field `resume`, a learner who has started it keeps their progress. The field `redo` names a step
    whose task they go back to instead, if it can be reached. With `challenge`, they go straight to the challenge.
    With `play`, a new run leaves its rule and its reviews for the ending. With `from=week`, it leads back to the week.
    """
    found = _lesson(name)
    # A refused start leaves the browser at this address, so it may be opened again.
    if request.method != "POST" or ("resume" in request.POST and _run_of(request, found)):
        return redirect("lesson", name)
    if status := admit_lab(request, "lesson", limits.LESSON_LABS_PER_HOUR):
        return _refuse_start(request, found, status)
    person, token = visitors.get_or_create_person(request)
    if "challenge" in request.POST and not _admit_job(person.pk):
        return _refuse_start(request, found, TOO_MANY)
    _start_run(request, person, found)
    return visitors.set_person_cookie(redirect("lesson", name), token)


@restartable
def _start_run(request: HttpRequest, person: Person, found: Lesson) -> None:
    name = found.name
    run_labs.preload(found)
    with transaction.atomic():
        # Lock the person, so that the two requests of a double click run one after the other.
        Person.objects.select_for_update().get(pk=person.pk)
        old = Run.objects.select_for_update().filter(person=person, lesson=name).first()
        if Run.objects.filter(Q(frozen=True) | Q(taken=True), person=person).exists():
            return
        try:
            if old is not None and _go_to_task(request, old, found):
                old.save()
                return
        except Refused:
            # The learner has only just reached the step, so its lab isn't saved yet.
            return
        run = Run(person=person, lesson=name, plays_first="play" in request.POST)
        run.is_from_week = _is_from_week(request) or bool(old and old.is_from_week)
        if old is not None:
            run.missed, run.done_at, run.until = old.missed, old.done_at, old.until
            file_copies.keep_everything(old, progress.edition_of(old, found))
            run.task_outcomes, run.file_copies = old.task_outcomes, old.file_copies
            run.shop_source = old.shop_source
            notes.inherit(run, progress.edition_of(old, found), old)
            old.delete()
        # A class's limit is a position in the class's edition.
        progress.start_run(run, progress.edition_of(old, found) if old and old.until else found)
        if "challenge" in request.POST:
            challenge_actions.jump_to_challenge(run, found)
        run.save()


def _admit_job(person_id: int) -> bool:
    return try_consume_as(f"person-{person_id}", "job", lesson_limits.JOBS_PER_HOUR)


def _refuse_start(request: HttpRequest, lesson: Lesson, status: int) -> HttpResponse:
    return _show_cover(request, lesson, status, **{REFUSAL_FLAGS[status]: True})


def _go_to_task(request: HttpRequest, run: Run, lesson: Lesson) -> bool:
    """Move a run to the challenge or the task that a request names. Return False if it has to start over."""
    if "challenge" in request.POST:
        challenge_actions.jump_to_challenge(run, lesson)
        return True
    return actions.redo_task(run, progress.edition_of(run, lesson), request.POST.get("redo", ""))


@require_safe
def recording(request: HttpRequest, name: str, check: str) -> HttpResponse:
    """Return what happened during a check of the learner's latest test. The action `watch` records it again."""
    run = _run_of(request, _lesson(name))
    tested = run and challenge.tested_moment(run, "running" in request.GET)
    content = tested and recordings.load(challenge.recording_name(tested, check))
    if not content:
        raise Http404
    headers = {"Content-Encoding": "gzip", "Content-Type": "application/json"}
    return disable_caching(HttpResponse(content, headers=headers))


@require_POST
def act(request: HttpRequest, name: str) -> HttpResponse:
    """Apply a learner's action and return the run's new state."""
    found = _lesson(name)
    run = _run_of(request, found)
    if run is None:
        raise Http404
    found = progress.edition_of(run, found)
    try:
        asked = decode_json(request.body, actions.Action)
    except msgspec.DecodeError:
        return _refused(Reason("message-malformed"), 400)
    try:
        if asked.do == "free":
            return JsonResponse({"to": _free(request, run)})
        if not actions.is_idle_poll(run, asked):
            run = retry_until_pinned(partial(_apply, request, run, found, asked))
            actions.action_applied.send(Run, run=run, act=asked)
        elif run.phase == "challenge":
            challenge.check_access.send(Run, run=run)
    except Refused as refused:
        return _refused(refused.reason, TOO_MANY if refused.reason.key == "too-frequent" else 409)
    return JsonResponse(_run_state(run, found, asked.failed), encoder=UnicodeJSONEncoder)


@restartable
@transaction.atomic
def _apply(request: HttpRequest, run: Run, lesson: Lesson, asked: actions.Action) -> Run:
    # One after another: two tabs, or two taps.
    run = Run.objects.select_for_update(of=("self",)).get(pk=run.pk)
    if asked.id and asked.id == run.last_action:
        return run
    run.last_action = asked.id or run.last_action
    before, job = run.link_id, run.awaited.get("id")
    actions.apply_action(run, lesson, asked)
    if run.phase == "challenge":
        challenge.check_access.send(Run, run=run)
    new_job = job_queue.pending(run) if run.awaited.get("id") != job else ""
    if new_job and not _admit_job(run.person_id):
        if job_queue.blocking(run):
            raise Refused("too-frequent")
        run.awaited = {}
    is_new = run.link_id != before or new_job in (job_queue.OPEN, job_queue.REBUILD)
    if is_new:
        actions.check_not_taken_over(run)
    if is_new and not try_consume(request, "lesson", limits.LESSON_LABS_PER_HOUR):
        raise Refused("too-frequent")
    run.save()
    api_keys.follow_holder(run.person_id, run.link)
    return run


def _free(request: HttpRequest, run: Run) -> str:
    """Fork the run's lab for free play, and return the fork's URL."""
    actions.check_not_frozen(run)
    actions.check_not_taken_over(run)
    if not try_consume(request, "lesson", limits.LESSON_LABS_PER_HOUR):
        raise Refused("too-frequent")
    pin = run_labs.pin_now(run)
    link = retry_until_pinned(lambda: run_labs.fork_free_lab(run, pin))
    return f"/lab/{link.lab_id}?k={link.secret}"


def _refused(reason: Reason, status: int) -> HttpResponse:
    return JsonResponse({"refused": {"key": reason.key, "params": reason.params}}, status=status)


# --- transfer codes, which Your progress shows and accepts


@require_POST
def code(request: HttpRequest) -> HttpResponse:
    """Show a code that transfers the learner's progress to another device."""
    person = visitors.get_person(request)
    if person is None:
        return redirect("landing")
    return _progress(request, code=visitors.create_transfer_code(request.COOKIES[visitors.COOKIE]))


@require_POST
def enter(request: HttpRequest) -> HttpResponse:
    """Redeem a transfer code from another device, or open a personal sign-in link."""
    stays = "stay" in request.POST
    if path := SIGN_IN_PATH.search(request.POST.get("code", "")):
        # Only the path is used, so this can't lead to another site.
        return redirect(f"{path[0]}?stay" if stays else path[0])
    given = request.POST.get("code", "")[:40]
    show_form = _progress if visitors.get_person(request) else _home
    try:
        token = attempt(
            request,
            "code",
            account_limits.CODES_PER_HOUR,
            lambda: visitors.redeem_transfer_code(given),
        )
    except TooManyAttempts as limit:
        # Clients rely on 404 for every code that is rejected.
        return show_form(request, status=404, unknown_code=given, retry_minutes=limit.minutes)
    if not token:
        return show_form(request, status=404, unknown_code=given)
    token = visitors.for_another_browser(token, stays)
    return visitors.set_person_cookie(redirect("landing"), token)
