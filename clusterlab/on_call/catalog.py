"""The list of alerts, with what a learner has done with each."""

from functools import partial
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.dispatch import receiver
from django.urls import reverse
from django.utils.translation import get_language, gettext

from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import AlertInfo, list_alerts
from clusterlab.lessons.pages.left_off import ALERT, Activity, NextStep, find_activities
from clusterlab.on_call import closed_alerts, selection
from clusterlab.on_call.models import Investigation, Line
from clusterlab.on_call.review import Review
from clusterlab.practice import attempts

RECENT_COUNT = 8


def load_reviews(person: Person | None) -> list[Review]:
    """Return a learner's reviews, oldest first and without the lines' output."""
    alerts = [each.name for each in list_alerts()]
    rows = Investigation.objects.filter(person=person, alert__in=alerts, task=None).defer("opening")
    lines = Prefetch("lines", Line.objects.defer("output", "shown", "facts"))
    answered = rows.exclude(answer__isnull=True).prefetch_related(lines)
    return [Review(each, list(each.lines.all())) for each in answered]


def found_causes(reviews: list[Review]) -> set[tuple[str, str]]:
    """Return the alert and the cause of each review in which the learner found and repaired it."""
    return {
        (each.investigation.alert, each.investigation.cause)
        for each in reviews
        if each.verdicts["restored"] and each.has_found_cause
    }


@receiver(find_activities)
def find_alerts(person: Person | None, **_: object) -> list[Activity]:
    """Return the alert that a learner can still finish, the one that they missed, and a new one.

    One alert is a detour from whatever came before it. On call only suggests another after two in a row.
    """
    if person is None or attempts.running_exam(person):
        return []
    own = _investigations(person)
    answered = own.exclude(answer__isnull=True).reverse()
    latest, previous = [*answered[:2], None, None][:2]
    since = previous.ended_at if previous else latest and person.created_at
    found = [Activity(ALERT, since, partial(_offer_alert, latest))]
    if latest:
        found.insert(0, Activity(ALERT, latest.ended_at, partial(_repeat_alert, latest)))
    if unfinished := _find_open(own):
        at = unfinished.changed_at or unfinished.started_at
        is_glance = not (unfinished.hints or unfinished.lines.exists())
        found.insert(0, Activity(ALERT, at, partial(_continue_alert, unfinished), is_glance))
    return found


def _investigations(person: Person) -> QuerySet[Investigation]:
    rows = Investigation.objects.filter(person=person, night="", task=None).defer("opening")
    # Every lesson page asks, and finding the closed alerts would be almost half of its work.
    if not rows.exists():
        return rows.none()
    names = {each.name for each in list_alerts()} - closed_alerts.list_closed(person.pk).keys()
    return rows.filter(alert__in=names)


def _find_open(own: QuerySet[Investigation]) -> Investigation | None:
    found: Investigation | None = own.filter(answer__isnull=True).exclude(link=None).last()
    return found


def _continue_alert(found: Investigation) -> NextStep:
    href = reverse("investigation", args=[found.pk])
    return _step(_title(found), gettext("Continue the alert"), href=href)


def _repeat_alert(latest: Investigation) -> NextStep | None:
    if not Review(latest, list(latest.lines.defer("output", "shown", "facts"))).repeats_alert:
        return None
    fields = _fields_after(latest) | {"alert": latest.alert}
    return _start(_title(latest), gettext("Same alert, new cause"), fields)


def _offer_alert(latest: Investigation | None) -> NextStep:
    if latest is None:
        return _start(gettext("On call"), gettext("Go on call"), {})
    return _start(gettext("On call"), gettext("Next alert"), _fields_after(latest))


def _fields_after(latest: Investigation) -> dict[str, str]:
    return {"after": latest.pk} | ({"all": ""} if latest.includes_all else {})


def _title(found: Investigation) -> str:
    return next(each.titles[get_language()] for each in list_alerts() if each.name == found.alert)


def _start(title: str, label: str, fields: dict[str, str]) -> NextStep:
    return _step(title, label, href=reverse("on-call"), start=reverse("on-call"), fields=fields)


def _step(title: str, label: str, **target: Any) -> NextStep:
    sentence = gettext("Start from the symptoms, find the cause, and fix it.")
    return NextStep(kind=ALERT, title=title, sentence=sentence, label=label, **target)


def build_context(person: Person | None, offered: AlertInfo | None) -> dict[str, Any]:
    """Return the page's context. `offered` is the alert that a shared link names."""
    language, taught = get_language(), selection.taught_lessons(person)
    titles = {each.name: each.titles[language] for each in list_alerts()}
    rows = Investigation.objects.filter(person=person, alert__in=titles, task=None).defer("opening")
    closed = closed_alerts.list_closed(person and person.pk)
    reviews = [each for each in load_reviews(person) if each.investigation.alert not in closed]
    found = found_causes(reviews)
    latest, unfinished = rows.last(), person and _find_open(_investigations(person))
    causes = [cause for alert in list_alerts() for cause in alert.causes]
    return {
        "offered": offered and titles[offered.name],
        "hold": closed.get(offered.name, "") if offered else "",
        "open": unfinished and _continue_alert(unfinished),
        "includes_all": latest and latest.includes_all,
        "covered": sum(selection.is_covered(each, taught) for each in causes),
        "total": len(causes),
        "alerts": [
            {
                "name": alert.name,
                "title": titles[alert.name],
                "found": sum((alert.name, each.name) in found for each in alert.causes),
                "is_closed": alert.name in closed,
                "total": len(alert.causes),
                "is_covered": any(selection.is_covered(each, taught) for each in alert.causes),
            }
            for alert in list_alerts()
        ],
        "recent": [
            {
                "id": each.investigation.pk,
                "cause": each.investigation.case.texts[language].cause.replace("`", ""),
                "verdicts": sum(each.verdicts.values()),
                "hints": each.investigation.hints,
            }
            for each in reviews[: -RECENT_COUNT - 1 : -1]
        ],
    }
