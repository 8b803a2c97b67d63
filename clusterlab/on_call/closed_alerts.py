"""Closes an alert in On call while its solution is withheld, because any run gives away a cause."""

from django.utils.translation import gettext

from clusterlab import disclosure
from clusterlab.classroom.live import diagnoses
from clusterlab.classroom.models import Member
from clusterlab.content.alerts.as_task import name_task
from clusterlab.content.alerts.registry import list_alerts
from clusterlab.content.tasks.schema import ALERT_PREFIX
from clusterlab.disclosure import Withheld


def list_closed(person_id: int | None) -> dict[str, str]:
    """Return the alerts that are closed to a person, each with the reason."""
    names = [each.name for each in list_alerts()]
    found = disclosure.disclose(person_id, list(map(name_task, names)))
    return {name: each.solution for name, each in zip(names, found, strict=True) if each.solution}


@disclosure.rule
def withhold_hand_outs(person_id: int, names: set[str], lesson: str) -> dict[str, Withheld]:
    """Keep the alert that a person's class has handed out secret until the instructor reveals its cause."""
    if not (person_id and any(name.startswith(ALERT_PREFIX) for name in names)):
        return {}
    members = Member.objects.filter(person=person_id, removed=False, room__ended_at=None)
    rooms = [each.room for each in members.select_related("room")]
    secret = {name_task(each.alert["name"]) for each in rooms if diagnoses.is_cause_secret(each)}
    withheld = Withheld(
        solution=gettext("This alert is closed until your instructor reveals its cause."),
        review=gettext("Your review opens when your instructor reveals the cause."),
    )
    return dict.fromkeys(secret & names, withheld)
