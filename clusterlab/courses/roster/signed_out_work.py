"""Keeps work that was done while signed out from earning credit. Anyone could have done it in that browser."""

from clusterlab.accounts.models import Person
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge
from clusterlab.lessons.runs.task_outcomes import SIGNED_OUT, SOLVED, UNAIDED


def mark(person: Person) -> None:
    """Mark what a visitor has solved, and the challenges that they have opened, before they become a student."""
    for run in Run.objects.select_for_update().filter(person=person):
        run.task_outcomes = {
            key: [SIGNED_OUT if outcome == SOLVED else outcome, at]
            for key, (outcome, at) in run.task_outcomes.items()
        }
        if run.challenge:
            challenge.update(run, began_signed_out=True)
            if challenge.get_attempt(run).outcome in (SOLVED, UNAIDED):
                challenge.update(run, outcome=SIGNED_OUT)
        run.save(update_fields=["task_outcomes", "challenge"])
