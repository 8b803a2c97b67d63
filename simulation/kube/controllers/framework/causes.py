"""Finds the cause of each write in a sync that covers a whole namespace.

One such sync handles the pods of many apps, so the oldest change that queued it may belong to another app.
Only the work queue and the ledger are read. Both are in checkpoints, so a thawed lab finds the same causes.
"""

from collections.abc import Collection, Iterable
from functools import cached_property

from simulation.kube.store.ledger import Ledger


class Causes:
    """The changes that queued a key. Objects are named as in the ledger, such as "Pod/default/web-0"."""

    def __init__(self, ledger: Ledger, queued: tuple[int, ...] = ()) -> None:
        self._ledger, self._queued = ledger, queued

    @cached_property
    def by_subject(self) -> dict[str, int]:
        """Each changed object's oldest change, oldest first."""
        found: dict[str, int] = {}
        for entry in filter(None, map(self._ledger.entries.get, sorted(self._queued))):
            found.setdefault(entry.subject, entry.id)
        return found

    def oldest(self, subjects: Iterable[str]) -> int:
        """Return the oldest change of these objects that queued the key, or 0."""
        return min(filter(None, map(self.by_subject.get, subjects)), default=0)

    def latest_in_ledger(self, subjects: Collection[str]) -> int:
        """Return the latest entry about these objects, whether or not it queued the key, or 0."""
        entries = reversed(self._ledger.entries.values())
        return next((each.id for each in entries if each.subject in subjects), 0)
