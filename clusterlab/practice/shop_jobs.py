"""A learner's jobs. Each is a practice attempt, and a pass keeps the manifests that the next job starts from."""

from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.dispatch import receiver
from django.urls import reverse
from django.utils.translation import get_language, gettext

from clusterlab.accounts.models import Person
from clusterlab.content.lessons.parts import JOBS
from clusterlab.content.tasks.registry import find_job
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import SHOP_FILE, with_shop
from clusterlab.disclosure import withheld_from
from clusterlab.lessons.pages.left_off import (
    JOB,
    Activity,
    NextStep,
    find_activities,
    find_job_step,
)
from clusterlab.practice import attempts
from clusterlab.practice.models import PRACTICE, AttemptTask
from clusterlab.practice.week_overview import LONG_AGO, is_night_due


def list_rows(person: Person | None) -> QuerySet[AttemptTask]:
    """Return a learner's untimed attempts at jobs, the oldest first."""
    rows = AttemptTask.objects.filter(attempt__person=person, attempt__mode=PRACTICE, name__in=JOBS)
    return rows.order_by("attempt__started_at", "pk") if person else rows.none()


def _list_won_rows(person: Person | None) -> QuerySet[AttemptTask]:
    """A grade that the learner can't see yet doesn't count."""
    return list_rows(person).filter(is_held=False).exclude(won_shop="")


def list_wins(person: Person | None) -> dict[str, str]:
    """Return the manifests that last passed each job."""
    return dict(_list_won_rows(person).values_list("name", "won_shop"))


def list_passed(person: Person | None) -> set[str]:
    """Return the names of the jobs that a learner has passed."""
    return set(_list_won_rows(person).values_list("name", flat=True))


def carry_over(person: Person, task: Task, wants_known: bool = False) -> Task:
    """Return a task that starts from the learner's last job, or else from the known good files.

    Those files solve the earlier jobs. While one of them is withheld, the learner only gets their own work.
    """
    if task.job < 2:
        return task
    wins, earlier = list_wins(person), JOBS[: task.job - 1]
    needs_known = wants_known or earlier[-1] not in wins
    if needs_known and not withheld_from(person.pk, task).files:
        return task
    return with_shop(task, next((wins[name] for name in reversed(earlier) if name in wins), ""))


def describe_origin(task: Task) -> str:
    """Return where the file that a job opened with came from, or "" for the first job and any other task."""
    if task.job < 2 or (known := find_job(task.name)) is None:
        return ""
    if task.files[SHOP_FILE] == known.files.get(SHOP_FILE):
        return gettext("shop.yaml starts with a known good shop.")
    if task.files[SHOP_FILE]:
        return gettext("shop.yaml starts with your own work from an earlier job.")
    return gettext(
        "shop.yaml is empty, because an earlier job is still your homework. Do that first."
    )


def describe_job(person: Person | None, name: str) -> NextStep | None:
    """Return the step that continues a job, or that starts it."""
    if (task := find_job(name)) is None:
        return None
    text = task.texts[get_language()]
    step = partial(
        NextStep, kind=JOB, title=text.title, sentence=text.summary, minutes=task.definition.minutes
    )
    if row := find_unfinished(person, name):
        href = reverse("attempt", args=[row.attempt_id])
        return step(label=gettext("Continue job %(number)s") % {"number": task.job}, href=href)
    return step(
        label=gettext("Start job %(number)s") % {"number": task.job},
        href=reverse("tasks") + "#jobs",
        start=reverse("attempt-start"),
        fields={"mode": PRACTICE, "task": name},
    )


def list_jobs(person: Person | None) -> list[dict[str, Any]]:
    """Return the jobs in order, as Practice lists them."""
    passed = list_passed(person)
    upcoming = next((name for name in JOBS if name not in passed), "")
    return [
        {
            "name": task.name,
            "text": task.texts[get_language()],
            "is_solved": task.name in passed,
            "is_next": task.name == upcoming,
        }
        for task in filter(None, map(find_job, JOBS))
    ]


def find_unfinished(person: Person | None, name: str) -> AttemptTask | None:
    """Return the attempt at a job that the learner is still working on."""
    rows = list_rows(person).filter(name=name, attempt__finished_at=None)
    row: AttemptTask | None = rows.only("attempt").last()
    return row


def offer_night(person: Person | None, name: str) -> NextStep | None:
    """Return the alert that ends a job, if the learner has passed the job and hasn't been through the alert."""
    task = find_job(name)
    if task is None or name not in list_passed(person) or not is_night_due(person, name):
        return None
    text = task.texts[get_language()]
    return NextStep(
        kind=JOB,
        title=gettext("An alert in your shop"),
        sentence=text.night,
        label=gettext("Take the 3 a.m. alert"),
        href=reverse("tasks") + "#jobs",
        start=reverse("job-night"),
        fields={"job": name},
    )


@receiver(find_job_step)
def offer_job(person: Person | None, name: str, **_: object) -> NextStep | None:
    """Return a job that the learner has yet to pass."""
    return None if name in list_passed(person) else describe_job(person, name)


@receiver(find_activities)
def find_jobs(person: Person | None, **_: object) -> list[Activity]:
    """Return the job that the learner started last, which lasts until its alert is over, and the one after it."""
    row = list_rows(person).select_related("attempt").defer("variant", "result").last()
    if row is None or attempts.running_exam(person):
        return []
    attempt = row.attempt
    find_step = partial(offer_night if attempt.finished_at else describe_job, person, row.name)
    # The lessons of the next part come first for anyone who is taking them.
    upcoming = JOBS[JOBS.index(row.name) + (row.name in list_passed(person)) :][:1]
    return [
        Activity(JOB, attempt.finished_at or attempt.started_at, find_step),
        *(Activity(JOB, LONG_AGO, partial(offer_job, person, name)) for name in upcoming),
    ]
