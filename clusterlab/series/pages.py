"""The pages around the days: the week, and the learner's shop as a picture, a file and a free lab."""

import hashlib

from django.conf import settings
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.accounts.rate_limits import REFUSAL_FLAGS, admit_lab
from clusterlab.content.lessons.registry import all_lessons, course_lessons
from clusterlab.content.tasks.shop_file import SHOP_FILE, merge_manifests, with_shop
from clusterlab.content.week import registry, shops
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE, Job
from clusterlab.labs import results
from clusterlab.labs.first_frame import take_frame
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.series import next_steps, progress, salvage
from clusterlab.series.catalog import WEEK, Step, find_step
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
    context = {
        "week": next_steps.describe_week(next_steps.Place(person, WEEK)),
        "step": choose_next_step(person, get_language()),
        "first_lesson": next(iter(course_lessons())),
        "lessons": [
            {"name": each.lesson, "title": all_lessons()[each.lesson].words[get_language()].title}
            for each in registry.all_days()
            if each.lesson in all_lessons()
        ],
        "lines": _mark_own_lines(*won),
    }
    return render(request, "practice/week_shop.html", context | more, status=status)


def _mark_own_lines(day: Step, text: str) -> list[tuple[str, bool]]:
    """Return each line, and whether the learner wrote it rather than the owner."""
    owners = registry.known_shop(0)
    for each in registry.all_days()[: day.number]:
        owners = merge_manifests(owners, each.changes) if each.changes else owners
    own = {number for number, _ in shops.list_new_lines(owners, text)}
    return [(line, number in own) for number, line in enumerate(text.splitlines(), 1)]


def _open_lab(day: Step, text: str) -> Lab:
    return salvage.open_shop(with_shop(WEEK.build_task(day), text), WEEK.known_shop(day))


def _open_free_lab(person: Person, day: Step, text: str) -> str:
    """Return the new lab's address."""
    universe = _open_lab(day, text)
    snapshot = Snapshot.take(universe)
    with transaction.atomic():
        link = lifecycle.create_links(forks.create_from_checkpoint(*snapshot, universe.now))
        visitors.record_owner(person, link)
        lifecycle.request_host(link.lab)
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
