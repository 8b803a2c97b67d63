"""What attempts need from the week and the jobs. That app builds on them, so it registers itself here."""

from typing import Any, Protocol

from django.http import HttpRequest, HttpResponse

from clusterlab.accounts.models import Person
from clusterlab.content.tasks.level import Disaster, LevelTry
from clusterlab.practice.models import AttemptTask
from simulation.kernel.records import Json
from simulation.lab.lab import Lab


class Series(Protocol):
    """Implemented by series/hooks.py."""

    def start_job(self, request: HttpRequest, name: str) -> HttpResponse:
        """Continue a job, or start it from the learner's shop."""

    def open_day_lab(self, row: AttemptTask) -> Lab:
        """Return a day's lab. It opens even if the learner's file doesn't apply."""

    def extend_page(self, row: AttemptTask, context: dict[str, Any]) -> None:
        """Add to the context of a task's page, if the task is a day or a job."""

    def keep_win(self, row: AttemptTask, level: LevelTry, disaster: Disaster) -> Json:
        """Save the shop and the receipt of a try that won a day, and return what its report adds."""

    def describe_ending(self, row: AttemptTask) -> dict[str, Any] | None:
        """Return what follows a job, if this attempt passed it."""

    def list_jobs(self, person: Person | None) -> list[dict[str, Any]]:
        """Return the jobs in order, as Practice lists them."""

    def list_won_days(self, person: Person | None) -> set[str]:
        """Return the task names of the days that a learner has won."""


series: Series
"""Set when the series app is ready."""
