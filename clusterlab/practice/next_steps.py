"""The task that a learner left unfinished, as a next step."""

from functools import partial

from django.dispatch import receiver
from django.urls import reverse
from django.utils.translation import get_language, gettext

from clusterlab.accounts.models import Person
from clusterlab.lessons.pages.left_off import TASK, Activity, NextStep, find_activities
from clusterlab.practice import attempts, history
from clusterlab.practice.kinds import KINDS
from clusterlab.practice.models import PRACTICE, AttemptTask


@receiver(find_activities)
def find_task(person: Person | None, **_: object) -> list[Activity]:
    """Return the latest task with work in it, unless it's over or an exam has closed it."""
    if person is None:
        return []
    rows = AttemptTask.objects.filter(
        attempt__in=history.own_attempts(person).filter(mode=PRACTICE),
        kind__in=[name for name, kind in KINDS.items() if kind.is_in_practice],
    )
    worked = rows.exclude(commands=[]).select_related("attempt").defer("variant", "result")
    row = worked.order_by("attempt__started_at").last()
    if row is None or row.best_win or row.attempt.finished_at or attempts.running_exam(person):
        return []
    return [Activity(TASK, history.last_worked_at(row), partial(_describe, row))]


def _describe(row: AttemptTask) -> NextStep:
    text = row.task.texts[get_language()]
    return NextStep(
        kind=TASK,
        title=text.title,
        sentence=text.summary,
        label=gettext("Continue the task"),
        href=reverse("attempt", args=[row.attempt_id]),
    )
