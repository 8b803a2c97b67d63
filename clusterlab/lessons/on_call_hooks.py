"""What lessons, attempts and classes need from On call. That app builds on them, so it registers itself here."""

from collections.abc import Iterable
from typing import Any, NamedTuple, Protocol

from django.db.models import QuerySet

from clusterlab.accounts.models import Person
from clusterlab.content.texts import Text
from simulation.scenarios.runner import Snapshot

NO_DIAGNOSIS = ()
"""The answer "I don't know"."""


class Finding(NamedTuple):
    """A learner's progress on an alert."""

    is_restored: bool
    diagnosis: tuple[str, ...] | None
    """The objects that they blamed, once they've answered."""
    is_right: bool


class OnCall(Protocol):
    """Implemented by on_call/hooks.py."""

    def list_recaps(self, person: Person, language: str) -> list[dict[str, Any]]:
        """Return the rule of each cause that a learner has reviewed, newest first."""

    def investigations_of(self, persons: Iterable[int]) -> QuerySet[Any]:
        """Return these people's investigations. Like a run, each has a `person`, a `link` and `changed_at`."""

    def describe_goal(self, investigation: Any) -> dict[str, list[Text]]:
        """Return the alert and the goal that an investigation's page shows, by language."""

    def start_investigation(self, person: Person, alert: dict[str, Any]) -> str:
        """Start the alert that a class has handed out, and return the investigation's ID."""

    def load_findings(self, ids: Iterable[str]) -> dict[str, Finding]:
        """Return the findings of some investigations, by ID."""

    def find_opening(self, ids: Iterable[str]) -> Snapshot | None:
        """Return the lab as one of these investigations opened, if any of them has."""


on_call: OnCall
"""Set when the On call app is ready."""
