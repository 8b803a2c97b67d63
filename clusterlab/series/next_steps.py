"""Where a learner is in the week and in the jobs, and what each of them offers as the next step."""

from datetime import UTC, datetime
from functools import partial
from typing import Any

from django.dispatch import receiver
from django.urls import reverse
from django.utils.translation import get_language, gettext

from clusterlab.accounts.models import Person
from clusterlab.lessons.pages.left_off import (
    DAY,
    JOB,
    Activity,
    NextStep,
    find_activities,
    find_job_step,
)
from clusterlab.lessons.runs import own_shop
from clusterlab.practice import attempts
from clusterlab.practice.history import last_worked_at
from clusterlab.practice.models import PRACTICE, AttemptTask
from clusterlab.series import progress
from clusterlab.series.catalog import SHOP_JOBS, WEEK, Series, Step, find_step
from clusterlab.series.nights import offer_night

LONG_AGO = datetime.fromtimestamp(0, UTC)
"""Before anything that a learner has really begun."""


def _has_work(row: AttemptTask) -> bool:
    return bool(row.commands or row.won_shop or row.hints)


class Place:
    """A learner's place in a series, from one query."""

    def __init__(self, person: Person | None, series: Series) -> None:
        rows = progress.annotate_rows(person, series).defer("variant", "result", "receipt")
        self.person, self.steps = person, series.list_steps()
        self.rows: list[Any] = sorted(rows, key=lambda row: (_has_work(row), last_worked_at(row)))
        self.won = {row.name for row in self.rows if progress.is_won(row)}
        self.latest: AttemptTask | None = self.rows[-1] if self.rows else None
        """The attempt that they worked on last, or else the one that they looked at last."""
        self.is_glance = not (self.latest and _has_work(self.latest))
        furthest = max((e.number for e in self.steps if e.task_name in self.won), default=0)
        self.upcoming = next(iter(self.steps[furthest:]), None)
        """The step after the furthest win."""

    def row_to_continue(self, step: Step) -> AttemptTask | None:
        """Return the attempt that a link can continue. Starting the step decides about one that was only looked at."""
        return progress.find_open_row(self.rows, step, lambda row: row is self.latest)

    @property
    def latest_step(self) -> Step | None:
        """The step that the learner worked on last."""
        return self.latest and find_step(self.latest.name)

    @property
    def today(self) -> Step | None:
        """The latest step if it's waiting for a win, or else the upcoming one."""
        step = self.latest_step
        is_waiting = step and step.task_name not in self.won and self.row_to_continue(step)
        return step if is_waiting else self.upcoming


def list_days(place: Place) -> list[dict[str, Any]]:
    """Return the days in order, as the strip and the week's page show them."""
    return [
        {
            "name": step.name,
            "text": WEEK.day_of(step).texts[get_language()],
            "is_won": step.task_name in place.won,
            "is_next": step == place.upcoming,
            "has_work": any(each.name == step.task_name and each.commands for each in place.rows),
        }
        for step in place.steps
    ]


def describe_week(place: Place) -> dict[str, Any]:
    """Return the days, the one that the learner is on, and their shop's name. There's no `today` after the last win."""
    days, today = list_days(place), place.today
    return {
        "days": days,
        "today": today and days[today.number - 1],
        "days_left": len(days) - today.number if today else 0,
        "has_begun": place.latest is not None,
        "has_shop": bool(place.won),
        "is_won": days[-1]["is_won"],
        "shop_name": own_shop.latest_shop(place.person.pk).name if place.person else "",
    }


def next_day(place: Place) -> NextStep | None:
    """Return the night after the day that the learner has just won, or else today."""
    latest, today = place.latest_step, place.today
    if latest and latest.task_name in place.won and (night := offer_night(place.person, latest)):
        return night
    if today is None:
        return None
    text = WEEK.day_of(today).texts[get_language()]
    title, quote = f"{text.title}: {text.subject}", f"“{text.owner}”"
    step = partial(NextStep, kind=DAY, title=title, sentence=quote)
    if row := place.row_to_continue(today):
        label = gettext("Continue %(day)s") % {"day": text.title}
        return step(label=label, href=reverse("attempt", args=[row.attempt_id]))
    label = gettext("Start %(day)s") % {"day": text.title} if latest else gettext("Start the week")
    start, fields = reverse("week-start"), {"day": today.name}
    return step(label=label, href=reverse("week"), start=start, fields=fields)


def describe_job(place: Place, job: Step) -> NextStep:
    """Return the step that continues a job, or that starts it."""
    task = SHOP_JOBS.task_of(job)
    text, number = task.texts[get_language()], {"number": job.number}
    step = partial(
        NextStep, kind=JOB, title=text.title, sentence=text.summary, minutes=task.definition.minutes
    )
    if row := place.row_to_continue(job):
        href = reverse("attempt", args=[row.attempt_id])
        return step(label=gettext("Continue job %(number)s") % number, href=href)
    return step(
        label=gettext("Start job %(number)s") % number,
        href=f"/#{job.name}",
        start=reverse("attempt-start"),
        fields={"mode": PRACTICE, "task": job.name},
    )


@receiver(find_job_step)
def offer_job(person: Person | None, name: str, **_: object) -> NextStep | None:
    """Return a job that the learner has yet to pass."""
    place, job = Place(person, SHOP_JOBS), find_step(name)
    return describe_job(place, job) if job and name not in place.won else None


@receiver(find_activities)
def find_series(person: Person | None, **_: object) -> list[Activity]:
    """Return the week and the jobs, unless an exam has closed them."""
    if attempts.running_exam(person):
        return []
    return [_find_week(Place(person, WEEK)), *_list_jobs(Place(person, SHOP_JOBS))]


def _find_week(place: Place) -> Activity:
    at = place.latest and last_worked_at(place.latest)
    return Activity(DAY, at, partial(next_day, place), place.is_glance)


def _list_jobs(place: Place) -> list[Activity]:
    """The latest job lasts until its night is over. The lessons of the next part come before the next job."""
    row, job = place.latest, place.latest_step
    if row is None or job is None:
        return []
    # A look at a job leaves the home page as it was. A saved file is in the lab's journal.
    if place.is_glance and not (row.lab and row.lab.head):
        return []
    is_won = job.task_name in place.won

    def go_on() -> NextStep | None:
        if place.row_to_continue(job):
            return describe_job(place, job)
        return offer_night(place.person, job) if is_won else None

    upcoming = (place.upcoming and find_step(place.upcoming.name)) if is_won else job
    at = row.attempt.finished_at or last_worked_at(row)
    found = [Activity(JOB, at, go_on, place.is_glance)]
    if upcoming:
        start = partial(describe_job, place, upcoming)
        found.append(Activity(JOB, LONG_AGO, start, place.is_glance))
    return found
