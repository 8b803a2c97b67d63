"""The night after a day or a job, in the learner's own shop: an alert, or the control plane's vote."""

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_POST

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import find_seed, load_case
from clusterlab.content.week.nights import find_setting
from clusterlab.lessons.pages.left_off import DAY, JOB, NextStep
from clusterlab.on_call import actions, class_rules, closed_alerts, labs
from clusterlab.practice.actions import Refusal
from clusterlab.practice.views import refusal_page
from clusterlab.series import progress
from clusterlab.series.catalog import WEEK, Step, find_step

VOTE_DAY = "sunday"
"""On this day's night, the owner unplugs the control plane."""


def offer_vote(step: Step) -> NextStep | None:
    """Return the vote, if it follows this day. Only the day's receipt offers it, so nobody has to finish it."""
    if step.name != VOTE_DAY:
        return None
    title, url = step.series.name_night(step), reverse("week-vote")
    label = gettext("On to Sunday night")
    return NextStep(kind=DAY, title=title, sentence="", label=label, href=url, start=url)


def offer_night(person: Person | None, step: Step) -> NextStep | None:
    """Return the night that follows a won step, if the learner may take it and hasn't been through it."""
    setting = find_setting(step.name)
    if (
        person is None
        or setting is None
        or setting.night.alert in closed_alerts.list_closed(person.pk)
    ):
        return None
    if person.investigations.filter(night=step.name, answer__isnull=False).exists():
        return None
    return NextStep(
        kind=DAY if step.series is WEEK else JOB,
        title=step.series.name_night(step),
        sentence=setting.goals[get_language()],
        label=gettext("Take the 3 a.m. alert"),
        href=reverse("week") if step.series is WEEK else f"/#{step.name}",
        start=reverse("night"),
        fields={"after": step.name},
    )


@require_POST
def start(request: HttpRequest) -> HttpResponse:
    """Open the night after a step that the learner has won, or continue it if it's unfinished."""
    try:
        return redirect(
            "investigation", _open_night(request, find_step(request.POST.get("after", "")))
        )
    except Refusal as refusal:
        return refusal_page(request, refusal)


def _open_night(request: HttpRequest, step: Step | None) -> str:
    if step is None or (setting := find_setting(step.name)) is None:
        raise Refusal(gettext("There’s no such night. Choose a day from the week."), 404)
    person, alert, cause = visitors.get_person(request), setting.night.alert, setting.night.cause
    shop = progress.find_shop(person, step.series, step.number)
    if person is None or shop is None or shop.step != step:
        is_day = step.series is WEEK
        raise Refusal(
            gettext("Win that day first.") if is_day else gettext("Finish that job first.")
        )
    if reason := closed_alerts.list_closed(person.pk).get(alert):
        raise Refusal(reason, 403)
    if id := _find_unfinished(person, step):
        return id
    if hold := class_rules.describe_hold(person.pk):
        raise Refusal(hold)
    actions.admit_fork(request)
    seed = find_seed(alert, cause)
    variables = load_case(alert, cause, seed).variables
    with transaction.atomic():
        # Lock the person, so that the two requests of a double click run one after the other.
        Person.objects.select_for_update().get(pk=person.pk)
        return _find_unfinished(person, step) or labs.start_investigation(
            person, alert, cause, seed, variables, night=step.name, shop=shop.text
        )


def _find_unfinished(person: Person, step: Step) -> str:
    """Return the ID of an unanswered night whose lab is open, or is being prepared."""
    runs = person.investigations.filter(night=step.name, answer__isnull=True)
    id, link = runs.values_list("pk", "link").last() or ("", None)
    job = labs.prepare.find(id) if id and link is None else None
    return str(id) if link or (job and not job.error) else ""
