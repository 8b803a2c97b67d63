"""Views that start, resume and change attempts."""

import msgspec
from django.conf import settings
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.content.tasks.registry import is_listed, listed_tasks
from clusterlab.labs.client_json import decode_json
from clusterlab.labs.translations import UnicodeJSONEncoder
from clusterlab.practice import (
    actions,
    attempts,
    coursework,
    limits,
    selection,
    task_labs,
)
from clusterlab.practice.actions import Refusal
from clusterlab.practice.kinds import kind_for
from clusterlab.practice.models import EXAM, PRACTICE, AttemptTask, SavedWork
from clusterlab.runtime.labs import lifecycle


@require_POST
def start(request: HttpRequest) -> HttpResponse:
    """Start an attempt, or resume the exam that is already running."""
    mode, person = request.POST.get("mode", ""), visitors.get_person(request)
    exam_s = limits.SHORT_EXAM_S if _is_short(request) else settings.EXAM_MINUTES * 60
    limit_s = {PRACTICE: 0, EXAM: exam_s}.get(mode)
    try:
        if limit_s is None:
            raise Refusal(gettext("Choose a task or the practice exam."), 400)
        if mode != EXAM:
            actions.require_no_exam(person)
        chosen = request.POST.get("task", "")
        if mode == PRACTICE and (url := coursework.hooks.homework_url(request, chosen)):
            return redirect(f"{url}?from=practice")
        if limit_s and (running := attempts.running_exam(person)):
            return redirect(attempts.resume_url(running))
        sample = listed_tasks().get(chosen) if mode == PRACTICE else None
        if sample and (response := kind_for(sample).open_in_practice(request, sample)):
            return response
        actions.require_room(request)
        found = (selection.pick_variant(name) for name in _task_names(request, person, mode))
        tasks = [each for each in found if each and is_listed(each)]
        if not tasks:
            raise Refusal(gettext("There's no matching task. Choose one from the list."), 404)
    except Refusal as refusal:
        return refusal_page(request, refusal)
    person, token = visitors.get_or_create_person(request)
    attempt = attempts.start_attempt(person, mode, tasks, limit_s)
    return visitors.set_person_cookie(redirect(attempts.resume_url(attempt)), token)


def _is_short(request: HttpRequest) -> bool:
    """An exam on what an earlier one missed is short too."""
    return "short" in request.POST or "from" in request.POST


def _task_names(request: HttpRequest, person: Person | None, mode: str) -> list[str]:
    if mode == PRACTICE:
        return [request.POST.get("task", "")]
    if not _is_short(request):
        return selection.pick_exam(person)
    if "from" in request.POST:
        earlier = attempts.find_attempt(request, request.POST["from"])
        actions.require_released(earlier)
        return selection.pick_missed(earlier)
    return selection.pick_short_exam(person)


@never_cache
@require_safe
def resume(request: HttpRequest, id: str) -> HttpResponse:
    """Redirect to where the learner left off."""
    return redirect(attempts.resume_url(attempts.find_attempt(request, id)))


@never_cache
@require_safe
def state(request: HttpRequest, id: str, number: int) -> HttpResponse:
    """Return a task's state."""
    return _state(attempts.find_row(attempts.find_attempt(request, id), number))


@require_POST
def act(request: HttpRequest, id: str, number: int) -> HttpResponse:
    """Carry out an action, and return the task's new state."""
    attempt = attempts.find_attempt(request, id)
    try:
        action = decode_json(request.body, actions.Action)
    except msgspec.DecodeError:
        message = gettext("ClusterLab couldn't read that request. Reload the page and try again.")
        return JsonResponse({"error": message}, status=400)
    try:
        actions.apply_action(request, attempt, number, action)
    except Refusal as refusal:
        return JsonResponse({"error": str(refusal)}, status=refusal.status)
    return _state(attempts.find_row(attempt, number))


def _state(row: AttemptTask) -> HttpResponse:
    return JsonResponse(attempts.state(row, get_language()), encoder=UnicodeJSONEncoder)


@require_POST
def reopen(request: HttpRequest, id: str, number: int) -> HttpResponse:
    """Open a free lab from the final checkpoint of a task in a finished attempt."""
    attempt = attempts.find_attempt(request, id)
    row = attempts.find_row(attempt, number)
    work = SavedWork.objects.filter(task=row).first()
    try:
        actions.require_no_exam(attempt.person)
        actions.require_released(attempt)
        actions.require_unprotected(row)
        if work is None:
            raise Http404
        if not attempt.finished_at or row.cutoff or work.final_snapshot is None:
            raise Refusal(gettext("You can reopen this cluster once the task has been graded."))
        actions.require_room(request)
    except Refusal as refusal:
        return refusal_page(request, refusal)
    with transaction.atomic():
        link = lifecycle.create_links(task_labs.create_lab(work.final_snapshot, work.final_at))
        visitors.record_owner(attempt.person, link)
    view = "" if row.topic == "cluster" else "&picture=apps"
    return redirect(f"/lab/{link.lab_id}?k={link.secret}{view}")


def refusal_page(request: HttpRequest, refusal: Refusal) -> HttpResponse:
    """Return a page that explains why nothing was started."""
    return render(request, "task_refusal.html", {"message": str(refusal)}, status=refusal.status)
