"""Chooses a learner's next cause."""

from typing import NamedTuple

from clusterlab import chance
from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import CauseInfo, list_alerts
from clusterlab.content.week.registry import all_days
from clusterlab.on_call import closed_alerts
from clusterlab.on_call.models import Investigation
from clusterlab.practice.models import AttemptTask


class Wish(NamedTuple):
    """What a learner asked for. Each part narrows the choice."""

    alert: str = ""
    lesson: str = ""
    includes_all: bool = False
    after: str = ""
    """The investigation whose cause shouldn't come again, if that isn't the latest one."""


def taught_lessons(person: Person | None) -> set[str]:
    """Return the names of the lessons that a person has finished, or whose day of the week they've won."""
    if person is None:
        return set()
    wins = AttemptTask.objects.filter(attempt__person=person).exclude(won_shop="")
    won = set(wins.values_list("name", flat=True))
    finished = person.runs.exclude(done_at=None).values_list("lesson", flat=True)
    return {*finished, *(day.lesson for day in all_days() if day.task_name in won)}


def is_covered(cause: CauseInfo, taught: set[str]) -> bool:
    """Return whether a learner gets a cause without asking for it."""
    return cause.is_easy or cause.lesson in taught


def has_new_cause(latest: Investigation) -> bool:
    """Return whether an investigation's alert has another cause that its learner would get."""
    wish = Wish(latest.alert, includes_all=latest.includes_all, after=latest.pk)
    offered = _list_offered(latest.person, wish)
    return any(alert == latest.alert and cause != latest.cause for alert, cause in offered)


def _list_offered(person: Person, wish: Wish) -> dict[tuple[str, str], CauseInfo]:
    """Return the causes that a learner has been taught or has asked for."""
    taught = taught_lessons(person) | {wish.lesson}
    offered: dict[tuple[str, str], CauseInfo] = {}
    closed = closed_alerts.list_closed(person.pk)
    for alert in (each for each in list_alerts() if each.name not in closed):
        causes = [each for each in alert.causes if wish.includes_all or is_covered(each, taught)]
        # The list of alerts says which ones need other lessons, so choosing one of those asks for it.
        if alert.name == wish.alert and not (causes or wish.after):
            causes = alert.causes
        offered |= {(alert.name, each.name): each for each in causes}
    return offered


def pick_cause(person: Person, wish: Wish) -> tuple[str, str] | None:
    """Return the alert and the cause that suit a wish, and that the learner has seen least recently.

    Return None if graded work has closed all of them.
    """
    own = person.investigations.filter(task=None)
    seen = {pair: n for n, pair in enumerate(own.values_list("alert", "cause"))}
    previous = own.filter(pk=wish.after).values_list("alert", "cause").first()
    latest = previous or max(seen, key=seen.__getitem__, default=None)
    causes = _list_offered(person, wish)
    choices = [pair for pair in causes if pair != previous] or list(causes)
    if not choices:
        return None
    # A rule is skipped if it would leave nothing to choose from.
    for rule in (
        lambda pair: pair[0] == wish.alert,
        lambda pair: causes[pair].lesson == wish.lesson,
        lambda pair: pair != latest,
    ):
        choices = list(filter(rule, choices)) or choices
    oldest = min(seen.get(pair, -1) for pair in choices)
    choices = [pair for pair in choices if seen.get(pair, -1) == oldest]
    if not seen:
        # The first alert is the one that's easiest to understand.
        choices = [pair for pair in choices if pair[0] == choices[0][0]]
    return chance.source.choice(choices)
