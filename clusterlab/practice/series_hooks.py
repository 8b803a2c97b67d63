"""What attempts need from the week and the jobs. That app builds on them, so it registers itself here."""

from typing import Any, Protocol

from clusterlab.accounts.models import Person


class Series(Protocol):
    """Implemented by series/hooks.py."""

    def list_jobs(self, person: Person | None) -> list[dict[str, Any]]:
        """Return the jobs in order, as Practice lists them."""

    def list_won_days(self, person: Person | None) -> set[str]:
        """Return the task names of the days that a learner has won."""


series: Series
"""Set when the series app is ready."""
