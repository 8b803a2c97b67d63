"""The pages around the days: the week, Sunday night, and the learner's shop as a picture, a file and a lab."""

import hashlib

from django.conf import settings
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.accounts.rate_limits import REFUSAL_FLAGS, TOO_MANY, admit_lab
from clusterlab.content.tasks.shop_file import SHOP_FILE, with_shop
from clusterlab.content.texts import to_plain_text
from clusterlab.content.week.registry import all_days, the_week
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE, Job
from clusterlab.labs import results
from clusterlab.labs.first_frame import load_frame, take_frame
from clusterlab.labs.threads import serialize_writes
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.models import Link
from clusterlab.series import next_steps, nights, progress, salvage
from clusterlab.series.catalog import WEEK, Step, find_step
from clusterlab.series.own_lines import mark_own_lines
from simulation.kernel.records import Json
from simulation.lab.genesis import ENGINE
from simulation.lab.lab import Lab
from simulation.scenarios.runner import Snapshot


@never_cache
@require_safe
def week(request: HttpRequest) -> HttpResponse:
    """List the seven days."""
    place = next_steps.Place(visitors.get_person(request), WEEK)
    context = {"week": next_steps.describe_week(place), "step": next_steps.next_day(place)}
    return render(request, "practice/week.html", context)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def shop(request: HttpRequest) -> HttpResponse:
    """Show the learner's shop. A POST opens them in a free lab."""
    person = visitors.get_person(request)
    won = progress.find_shop(person, WEEK)
    if person is None or won is None:
        return redirect("week")
    if request.method != "POST":
        return _show_shop(request, won)
    if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
        return _show_shop(request, won, status, **{REFUSAL_FLAGS[status]: True})
    return redirect(_open_free_lab(person, *won))


def _show_shop(
    request: HttpRequest, won: progress.Shop, status: int = 200, **more: bool
) -> HttpResponse:
    person = visitors.get_person(request)
    place = next_steps.Place(person, WEEK)
    context = {
        "week": next_steps.describe_week(place),
        "step": choose_next_step(person, get_language()),
        "rules": _list_rules(won.step),
        "lines": mark_own_lines(won, place.won),
    }
    return render(request, "practice/week_shop.html", context | more, status=status)


def _list_rules(last: Step) -> list[Json]:
    """Return what each day so far has added to the shop, and the lesson about it."""
    language, rules = get_language(), list[Json]()
    recap = the_week().texts[language].parts["recap"].items
    for day, item in zip(all_days()[: last.number], recap, strict=False):
        piece, _, rule = to_plain_text(item).partition(": ")
        rules.append(
            {"day": day.texts[language], "piece": piece, "rule": rule, "lesson": day.lesson}
        )
    return rules


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def vote(request: HttpRequest) -> HttpResponse:
    """Show the night on which the owner unplugs the control plane. It stores nothing, so each visit starts over."""
    if request.method == "POST":
        return redirect("week-vote")
    place, day = next_steps.Place(visitors.get_person(request), WEEK), find_step(nights.VOTE_DAY)
    assert day is not None
    if not place.won:
        return redirect("week")
    week = next_steps.describe_week(place)
    context = {"week": week, "title": WEEK.name_night(day), "tomorrow": week["days"][day.number]}
    return render(request, "practice/week_vote.html", context | {"today": day.name})


@never_cache
@require_POST
def lab(request: HttpRequest) -> HttpResponse:
    """Open a lab at the frame that the visitor sees, and return its socket's address. Nobody owns it."""
    if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
        return results.refuse(_describe_refusal(status), status)
    if won := progress.find_shop(visitors.get_person(request), WEEK):
        universe = _open_lab(*won)
        snapshot, at = Snapshot.take(universe), universe.now
    else:
        snapshot, at = load_frame().snapshot, load_frame().at
    # SQLite has a single writer, and a whole class clicks in the same second.
    with serialize_writes(), transaction.atomic():
        link = _host(snapshot, at)
    return JsonResponse({"address": f"/ws/lab/{link.lab_id}?k={link.secret}"})


def _describe_refusal(status: int) -> str:
    if status == TOO_MANY:
        return gettext(
            "You’ve opened too many labs in the past hour. Go back to one of them, or try again later."
        )
    return gettext("This server has no room for another lab right now. Try again in a few minutes.")


def _host(snapshot: Snapshot, at: int) -> Link:
    link = lifecycle.create_links(forks.create_from_checkpoint(*snapshot, at))
    lifecycle.request_host(link.lab)
    return link


def _open_lab(day: Step, text: str) -> Lab:
    return salvage.open_shop(with_shop(WEEK.build_task(day), text), WEEK.known_shop(day))


def _open_free_lab(person: Person, day: Step, text: str) -> str:
    """Return the new lab's address."""
    universe = _open_lab(day, text)
    snapshot = Snapshot.take(universe)
    with transaction.atomic():
        link = _host(snapshot, universe.now)
        visitors.record_owner(person, link)
    return f"/lab/{link.lab_id}?k={link.secret}"


@never_cache
@require_safe
def download(request: HttpRequest, name: str = "") -> HttpResponse:
    """Return the week's shop as a file, or the shop as it was after the job with this name."""
    person, step = visitors.get_person(request), find_step(name)
    won = (
        progress.find_shop(person, step.series, step.number)
        if step
        else progress.find_shop(person, WEEK)
    )
    if won is None or (name and won.step != step):
        raise Http404
    headers = {"Content-Disposition": f'attachment; filename="{SHOP_FILE}"'}
    return HttpResponse(won.text, content_type="application/yaml; charset=utf-8", headers=headers)


@never_cache
@require_POST
def frame(request: HttpRequest) -> HttpResponse:
    """Return a frame of the learner's shop, or 202 while a worker takes it. Equal shops share one."""
    person = visitors.get_person(request)
    won = progress.find_shop(person, WEEK)
    if person is None or won is None:
        return results.refuse(gettext("You haven’t won a day yet."), 404)
    (day, text), owner = won, f"person-{person.pk}"

    def enqueue(name: str) -> Job:
        return draw_shop.enqueue(name, day.name, text, get_language(), id=name, owner=owner)

    digest = hashlib.sha256(text.encode()).hexdigest()
    return results.respond(owner, (draw_shop.name, ENGINE, day.name, digest), enqueue)


@job("series.draw_shop", INTERACTIVE)
def draw_shop(name: str, day_name: str, text: str, language: str) -> None:
    """Publish a frame of a shop on a normal day."""

    def compute() -> Json:
        day = find_step(day_name)
        assert day is not None
        return take_frame(_open_lab(day, text))

    results.publish(name, language, compute)
