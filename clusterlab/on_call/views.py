"""The list of alerts, and an investigation's page and requests."""

from typing import Any, Literal

import msgspec
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import REFUSAL_FLAGS, admit_lab
from clusterlab.content.alerts.as_task import name_task
from clusterlab.content.alerts.registry import (
    AlertInfo,
    cause_for,
    find_seed,
    list_alerts,
    load_case,
)
from clusterlab.content.alerts.timing import SLOW_MS
from clusterlab.content.variants import SEEDS
from clusterlab.disclosure import withheld_from
from clusterlab.jobs.models import Job
from clusterlab.labs import results
from clusterlab.labs.client_json import decode_json
from clusterlab.labs.limits import LESSON_LABS_PER_HOUR
from clusterlab.labs.translations import UnicodeJSONEncoder
from clusterlab.on_call import (
    actions,
    catalog,
    class_rules,
    closed_alerts,
    effects,
    graded,
    graph,
    labs,
    replays,
    selection,
    state,
)
from clusterlab.on_call.models import Investigation
from clusterlab.practice import attempts, coursework
from clusterlab.practice.actions import Refusal
from clusterlab.practice.models import EXAM, AttemptTask
from clusterlab.practice.result_views import record_views
from clusterlab.runtime.models import ID_PATTERN, new_lab_id
from clusterlab.transactions import restartable


class ReplayRequest(msgspec.Struct):
    """Asks for a review's pictures, or for a lab in which to prevent its fault."""

    which: Literal["own", "shortest", "rematch"]


class GraphRequest(msgspec.Struct):
    """Asks for the graph up to now, or for the review's. Repeating an `id` asks for the same result."""

    id: actions.Id = "graph"
    is_final: bool = False


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def alerts(request: HttpRequest) -> HttpResponse:
    """List the alerts. A POST starts one, and its `alert`, `lesson` and `all` narrow or widen the choice."""
    if request.method != "POST":
        return _show_alerts(request)
    form = request.POST
    after = form.get("after", "") if ID_PATTERN.fullmatch(form.get("after", "")) else ""
    wish = selection.Wish(form.get("alert", ""), form.get("lesson", ""), "all" in form, after)
    return _start(request, wish)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def shared(request: HttpRequest, alert: str, seed: int) -> HttpResponse:
    """Offer the same cause to everyone who has this address. A POST starts it."""
    found = next((each for each in list_alerts() if each.name == alert), None)
    if found is None or not 0 < seed < SEEDS:
        raise Http404
    if request.method != "POST":
        return _show_alerts(request, offered=found)
    return _start(request, selection.Wish(alert), seed)


def _show_alerts(
    request: HttpRequest, status: int = 200, offered: AlertInfo | None = None, **more: Any
) -> HttpResponse:
    context = catalog.build_context(visitors.get_person(request), offered)
    context["lesson"] = request.GET.get("lesson", "")
    return render(request, "on_call/alerts.html", context | more, status=status)


def _start(request: HttpRequest, wish: selection.Wish, seed: int = 0) -> HttpResponse:
    if status := admit_lab(request, "lesson", LESSON_LABS_PER_HOUR):
        return _show_alerts(request, status, None, **{REFUSAL_FLAGS[status]: True})
    person, token = visitors.get_or_create_person(request)
    if hold := class_rules.describe_hold(person.pk):
        return _show_alerts(request, 409, None, hold=hold)
    picked = (
        (wish.alert, cause_for(wish.alert, seed)) if seed else selection.pick_cause(person, wish)
    )
    closed = closed_alerts.list_closed(person.pk)
    if picked is None or wish.alert in closed:
        reason = closed.get(wish.alert) or next(iter(closed.values()))
        return _show_alerts(request, 403, None, hold=reason)
    alert, cause = picked
    seed = seed or find_seed(alert, cause)
    variables = load_case(alert, cause, seed).variables
    id = labs.start_investigation(
        person, alert, cause, seed, variables, includes_all=wish.includes_all
    )
    return visitors.set_person_cookie(redirect("investigation", id), token)


def is_outside_exam(request: HttpRequest) -> bool:
    """Return whether a request is about anything but an alert in a running exam."""
    id = request.resolver_match.kwargs["id"]
    running = Investigation.objects.filter(
        task__attempt__mode=EXAM, task__attempt__finished_at=None
    )
    return not (ID_PATTERN.fullmatch(id) and running.filter(pk=id).exists())


def _find(request: HttpRequest, id: str) -> tuple[Investigation, bool]:
    """Return an investigation, and whether the visitor may see its review once it has one. Raise Refusal if it's closed."""
    rows = Investigation.objects.defer("opening").select_related("link")
    found: Investigation = get_object_or_404(rows, pk=id)
    if (row := found.task) is None:
        person = visitors.get_person(request)
        if person is None or person.pk != found.person_id:
            raise Http404
        withheld = withheld_from(person.pk, name_task(found.alert))
        if withheld.solution and not class_rules.is_handed_out(found):
            raise Refusal(withheld.solution, 403)
        return found, not withheld.review
    if row.attempt.finished_at and graded.is_staff(request, row):
        return found, True
    if attempts.find_attempt(request, row.attempt_id).finished_at != row.attempt.finished_at:
        # Its time has just run out.
        found = rows.get(pk=id)
    return found, graded.may_review(found.task)


@never_cache
@require_safe
def investigation(request: HttpRequest, id: str) -> HttpResponse:
    """Show an investigation where the learner left it. An assigned one only has its review here."""
    try:
        found, shows_review = _find(request, id)
    except Refusal as refusal:
        return _show_alerts(request, refusal.status, None, hold=str(refusal))
    if found.task and not (shows_review and found.answer):
        return redirect(attempts.resume_url(found.task.attempt))
    if found.task and not graded.is_staff(request, found.task):
        record_views([found.task])
    return render_investigation(request, found, shows_review)


def render_investigation(
    request: HttpRequest, found: Investigation, shows_review: bool
) -> HttpResponse:
    """Return an investigation's page."""
    page: dict[str, Any] = {
        "url": reverse("investigation", args=[found.pk]),
        "alert": state.describe_alert(found),
        "limits": state.LINE_LIMITS,
        "slow_ms": SLOW_MS,
        "state": state.describe_state(found, shows_review),
        "lines": [state.describe_line(each) for each in found.lines.all()],
    }
    if (row := found.task) is None:
        # The link leads to the same cause, in any browser.
        if shows_review:
            shared_url = reverse("shared-alert", args=[found.alert, found.seed])
            page["share_url"] = request.build_absolute_uri(shared_url)
        return render(request, "on_call/investigation.html", {"page": page})
    assigned = coursework.hooks.find(row.attempt)
    if assigned is None:
        raise Http404
    back_url = assigned.staff_url if assigned.is_staff(request) else assigned.url
    page["alert"] |= {"assignment_url": back_url}
    if row.attempt.mode == EXAM and not row.attempt.finished_at:
        page["exam"] = {"url": request.path, "state": attempts.state(row, get_language())}
    return render(request, "on_call/assigned.html", {"page": page, "assigned": assigned})


@never_cache
@require_POST
def act(request: HttpRequest, id: str) -> HttpResponse:
    """Apply an action, and return the new state."""
    try:
        found, shows_review = _find(request, id)
        action = decode_json(request.body, actions.AnyAction)
        if not isinstance(action, actions.Poll):
            action.admit(request, found)
            found = _apply_assigned(found.task, action) if found.task else _apply(id, action)
    except msgspec.DecodeError as problem:
        return results.refuse(str(problem), 400)
    except Refusal as refusal:
        return results.refuse(str(refusal), refusal.status)
    described = state.describe_state(found, shows_review)
    if described.get("is_pending"):
        effects.resume_check(found)
    return JsonResponse(described, encoder=UnicodeJSONEncoder)


@restartable
@transaction.atomic
def _apply_assigned(task: AttemptTask, action: actions.Action) -> Investigation:
    attempts.lock(task.attempt)
    row, rows = attempts.find_row(task.attempt, task.number), Investigation.objects.defer("opening")
    graded.apply(row, rows.select_for_update().get(task=row), action)
    applied: Investigation = rows.get(task=row)
    return applied


@restartable
@transaction.atomic
def _apply(id: str, action: actions.Action) -> Investigation:
    locked: Investigation = Investigation.objects.select_for_update().defer("opening").get(pk=id)
    if isinstance(action, actions.Hint | actions.Undo | actions.Answer) and (
        hold := class_rules.describe_hold(locked.person_id)
    ):
        raise Refusal(hold)
    action.apply(locked)
    class_rules.mark_used(locked)
    locked.save(update_fields=["hints", "answer", "ended_at"])
    return locked


@never_cache
@require_POST
def replay(request: HttpRequest, id: str) -> HttpResponse:
    """Return a review's pictures, or 202 while a worker takes them."""
    try:
        found, shows_review = _find(request, id)
        which = decode_json(request.body, ReplayRequest).which
    except Refusal as refusal:
        return results.refuse(str(refusal), refusal.status)
    except msgspec.DecodeError as problem:
        return results.refuse(str(problem), 400)
    if found.answer is None:
        return results.refuse(gettext("The replay opens once you’ve explained the alert."), 409)
    if not (shows_review or found.task_id):
        return results.refuse(
            gettext("Your review opens when your instructor reveals the cause."), 409
        )
    if not shows_review or (found.task_id and which == replays.REMATCH):
        return results.refuse(gettext("This isn’t available in an assigned alert."), 403)
    owner = f"person-{found.person_id}"

    def enqueue(name: str) -> Job:
        if which == replays.REMATCH:
            actions.admit_fork(request)
        arguments = name, id, which, get_language(), new_lab_id()
        return replays.replay.enqueue(*arguments, id=name, owner=owner)

    try:
        return results.respond(owner, (replays.replay.name, id, which), enqueue)
    except Refusal as refusal:
        return results.refuse(str(refusal), refusal.status)


@never_cache
@require_POST
def route_graph(request: HttpRequest, id: str) -> HttpResponse:
    """Return each route's errors and latency since the alert, or 202 while a worker replays them."""
    try:
        found, shows_review = _find(request, id)
        wanted = decode_json(request.body, GraphRequest)
    except Refusal as refusal:
        return results.refuse(str(refusal), refusal.status)
    except msgspec.DecodeError as problem:
        return results.refuse(str(problem), 400)
    if not found.facts or (
        wanted.is_final and not state.describe_state(found, shows_review)["review"]
    ):
        return results.refuse(gettext("This graph isn’t ready yet."), 409)
    if wanted.is_final and "graph" in found.facts:
        return JsonResponse(found.facts["graph"])
    owner = f"person-{found.person_id}"

    def enqueue(name: str) -> Job:
        return graph.draw.enqueue(name, id, get_language(), wanted.is_final, id=name, owner=owner)

    return results.respond(owner, (graph.draw.name, id, wanted.id, wanted.is_final), enqueue)
