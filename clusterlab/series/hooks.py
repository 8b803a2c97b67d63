"""The week's and the jobs' part in attempts. See practice/series_hooks.py."""

from typing import Any

from clusterlab.accounts.models import Person
from clusterlab.series import next_steps, progress
from clusterlab.series.catalog import WEEK


class Hooks:
    """Implements series_hooks.Series."""

    def list_jobs(self, person: Person | None) -> list[dict[str, Any]]:
        """Return the jobs in order."""
        return next_steps.list_jobs(person)

    def list_won_days(self, person: Person | None) -> set[str]:
        """Return the task names of the days that a learner has won."""
        return progress.list_won(person, WEEK)
