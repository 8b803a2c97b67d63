"""The week's and the jobs' part in attempts. See practice/series_hooks.py."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils.translation import get_language

from clusterlab.accounts.models import Person
from clusterlab.content.tasks.level import Disaster, LevelTry
from clusterlab.content.tasks.shop_file import with_shop
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.practice.models import PRACTICE, AttemptTask
from clusterlab.series import next_steps, progress, receipts, salvage, start, workspace
from clusterlab.series.catalog import SHOP_JOBS, WEEK, Step, find_step
from clusterlab.series.nights import offer_night
from simulation.kernel.records import Json
from simulation.lab.lab import Lab


class Hooks:
    """Implements series_hooks.Series."""

    def start_job(self, request: HttpRequest, name: str) -> HttpResponse:
        """Continue a job, or start it from the learner's shop."""
        return start.open_step(request, _step(name), "known" in request.POST)

    def open_day_lab(self, row: AttemptTask) -> Lab:
        """Return a day's lab. If a won day's lab has expired, the new one has the shop that won."""
        task = with_shop(row.task, row.won_shop) if row.won_shop else row.task
        return salvage.open_shop(task, WEEK.known_shop(_step(row.name)))

    def extend_page(self, row: AttemptTask, context: dict[str, Any]) -> None:
        """Say where shop.yaml came from, and give a day its story and the strip."""
        if (step := find_step(row.name)) is None or step.task_name != row.name:
            return
        page = context["page"]
        page["task"]["origin"] = workspace.describe_origin(step, row.task)
        if step.series is WEEK:
            page["task"]["view"] = "nodes"
            page["level"] |= workspace.describe_day(step, row)
            days = next_steps.list_days(next_steps.Place(row.attempt.person, WEEK))
            context |= {"days": days, "today": step.name}

    def keep_win(self, row: AttemptTask, level: LevelTry, disaster: Disaster) -> Json:
        """Save the shop and the receipt of a try that won a day."""
        return receipts.keep_win(row, level, disaster)

    def describe_ending(self, row: AttemptTask) -> dict[str, Any] | None:
        """Return a passed job's night, or else the learner's next step."""
        person, step = row.attempt.person, find_step(row.name)
        is_job = step and step.series is SHOP_JOBS and row.attempt.mode == PRACTICE
        if step is None or not is_job or not progress.is_won(row):
            return None
        following = offer_night(person, step) or choose_next_step(person, get_language())
        return {"name": row.name, "next": following}

    def list_jobs(self, person: Person | None) -> list[dict[str, Any]]:
        """Return the jobs in order."""
        return next_steps.list_jobs(person)

    def list_won_days(self, person: Person | None) -> set[str]:
        """Return the task names of the days that a learner has won."""
        return progress.list_won(person, WEEK)


def _step(name: str) -> Step:
    step = find_step(name)
    assert step is not None
    return step
