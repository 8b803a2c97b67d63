"""On call's side of lessons/on_call_hooks.py."""

from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import list_alerts
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.texts import Text
from clusterlab.lessons.on_call_hooks import Finding
from clusterlab.on_call import closed_alerts, labs
from clusterlab.on_call.answers import list_blamed
from clusterlab.on_call.models import Investigation
from simulation.scenarios.runner import Snapshot


class Hooks:
    """The protocol `OnCall` describes these methods."""

    def list_recaps(self, person: Person, language: str) -> list[dict[str, Any]]:
        """Each cause leads to its latest review."""
        closed = closed_alerts.list_closed(person.pk)
        alerts = (each for each in list_alerts() if each.name not in closed)
        known = {(alert.name, each.name) for alert in alerts for each in alert.causes}
        latest: dict[tuple[str, str], Investigation] = {}
        answered = self.investigations_of([person.pk]).exclude(answer__isnull=True)
        for each in answered.reverse():
            latest.setdefault((each.alert, each.cause), each)
        return [_recap(each, language) for key, each in latest.items() if key in known]

    def investigations_of(self, persons: Iterable[int]) -> QuerySet[Investigation]:
        """Their snapshots stay in the database. Assigned ones belong to their attempts."""
        return Investigation.objects.filter(person__in=persons, task=None).defer("opening")

    def describe_goal(self, investigation: Investigation) -> dict[str, list[Text]]:
        """Neither gives away the cause."""
        return {
            language: [*parse_inline(text.title), *parse_inline(text.goal)]
            for language, text in investigation.case.texts.items()
        }

    def start_investigation(self, person: Person, alert: dict[str, Any]) -> str:
        """It has the class's values, whatever the seed would pick."""
        case = alert["name"], alert["cause"], alert["seed"], alert["variables"]
        return labs.start_investigation(person, *case)

    def load_findings(self, ids: Iterable[str]) -> dict[str, Finding]:
        """A dashboard asks every second, so this reads only what it needs."""
        rows = Investigation.objects.filter(pk__in=ids)
        return {
            id: Finding(
                bool(outcome and outcome["is_restored"]),
                answer and list_blamed(answer),
                bool(answer and answer["is_right"]),
            )
            for id, outcome, answer in rows.values_list("pk", "judged__outcome", "answer")
        }

    def find_opening(self, ids: Iterable[str]) -> Snapshot | None:
        """A class's investigations all open alike."""
        found = Investigation.objects.filter(pk__in=ids, opening__isnull=False).first()
        return found.opening_snapshot if found else None


def _recap(investigation: Investigation, language: str) -> dict[str, Any]:
    text = investigation.case.texts[language]
    return {
        "title": text.cause.replace("`", ""),
        "url": reverse("investigation", args=[investigation.pk]),
        "rule": parse_inline(text.rule),
    }
