"""A job of the second course, as a kind of exercise."""

from collections.abc import Collection
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import get_language
from msgspec.structs import replace

from clusterlab.accounts.models import Person
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks.grader import read_shop
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import with_shop
from clusterlab.disclosure import withheld_from
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.practice.kinds import Ending, Kind, register
from clusterlab.practice.models import PRACTICE, AttemptTask
from clusterlab.series import progress, start, workspace
from clusterlab.series.catalog import SHOP_JOBS, Step
from clusterlab.series.nights import offer_night
from simulation.kernel.records import Json
from simulation.scenarios.runner import Snapshot


@register
class ShopJob(Kind):
    """The learner writes shop.yaml, starting from the job before."""

    name = "job"
    fits_exam = is_in_practice = has_variants = False
    opens_file = True

    def claims(self, task: Task) -> bool:
        """A school's task can take a job's name without being one."""
        return bool(task.shop_job)

    def open_in_practice(self, request: HttpRequest, task: Task) -> HttpResponse:
        """Continue the learner's attempt, if they have one."""
        return start.open_step(request, _step(task), "known" in request.POST)

    def build(self, person: Person, task: Task, mode: str, names: Collection[str]) -> Task:
        """Start from the learner's shop. An exam has the known good one, unless that would give an answer away."""
        if task.origin:
            return task
        if mode == PRACTICE:
            return progress.carry_over(person, _step(task), task)
        solves_another = not set(SHOP_JOB_NAMES[: task.shop_job - 1]).isdisjoint(names)
        if solves_another or withheld_from(person.pk, task).files:
            return replace(with_shop(task, ""), origin=progress.WITHHELD)
        return task

    def extend_page(self, row: AttemptTask, context: dict[str, Any]) -> None:
        """Say where shop.yaml came from."""
        context["page"]["task"]["origin"] = workspace.describe_origin(_step(row.task), row.task)

    def keep_pass(self, final: Snapshot) -> Json:
        """The next job starts from these manifests."""
        return {"won_shop": read_shop(final)}

    def describe_ending(self, row: AttemptTask) -> Ending | None:
        """Offer a passed job's night, or else the learner's next step."""
        if not progress.is_won(row):
            return None
        person = row.attempt.person
        step = offer_night(person, _step(row.task)) or choose_next_step(person, get_language())
        return Ending(step, reverse("job-download", args=[row.name]))


def _step(task: Task) -> Step:
    return SHOP_JOBS.list_steps()[task.shop_job - 1]
