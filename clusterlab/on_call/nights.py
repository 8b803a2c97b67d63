"""Starts the night after a day of the week or a job, which is an alert in the learner's own shop."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_POST

from clusterlab.accounts import visitors
from clusterlab.content.alerts.registry import find_seed, load_case
from clusterlab.content.week import registry
from clusterlab.content.week.nights import find_setting
from clusterlab.on_call import actions, class_rules, closed_alerts, labs
from clusterlab.practice import shop_jobs, week_path
from clusterlab.practice.actions import Refusal
from clusterlab.practice.views import refusal_page


@require_POST
def start(request: HttpRequest) -> HttpResponse:
    """Open the night after a day that the learner has won."""
    day = registry.find_day(request.POST.get("day", ""))
    if day is None or day.night is None:
        message = gettext("There’s no such night. Choose a day from the week.")
        return refusal_page(request, Refusal(message, 404))
    shop = week_path.find_won_shop(visitors.get_person(request), day)
    if not shop:
        return refusal_page(request, Refusal(gettext("Win that day first.")))
    return _open_night(request, day.name, shop)


@require_POST
def start_after_job(request: HttpRequest) -> HttpResponse:
    """Open the night after a job that the learner has passed."""
    name = request.POST.get("job", "")
    if not (shop := shop_jobs.list_wins(visitors.get_person(request)).get(name)):
        return refusal_page(request, Refusal(gettext("Finish that job first.")))
    return _open_night(request, name, shop)


def _open_night(request: HttpRequest, name: str, shop: str) -> HttpResponse:
    """Start a night, or continue it if it's unfinished."""
    person, setting = visitors.get_person(request), find_setting(name)
    assert person is not None and setting is not None
    if reason := closed_alerts.list_closed(person.pk).get(setting.night.alert):
        return refusal_page(request, Refusal(reason, 403))
    unfinished = person.investigations.filter(night=name, answer__isnull=True).exclude(link=None)
    if id := unfinished.values_list("pk", flat=True).last():
        return redirect("investigation", id)
    try:
        if hold := class_rules.describe_hold(person.pk):
            raise Refusal(hold)
        actions.admit_fork(request)
    except Refusal as refusal:
        return refusal_page(request, refusal)
    alert, cause = setting.night.alert, setting.night.cause
    seed = find_seed(alert, cause)
    variables = load_case(alert, cause, seed).variables
    made = person.investigations.create(
        alert=alert, cause=cause, seed=seed, variables=variables, night=name, shop=shop
    )
    labs.prepare.enqueue(made.pk, priority=-1)
    return redirect("investigation", made.pk)
