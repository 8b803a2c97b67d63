"""Topics: the optional tables, which are computed only while a viewer subscribes to them."""

from collections.abc import Callable, Collection
from typing import Protocol

from simulation.kernel.units import Instant
from simulation.kube.world import World
from simulation.projection.apps.tables import AppTables
from simulation.projection.deltas import Rows, Tables
from simulation.projection.dirty_set import DirtySet
from simulation.projection.problems.table import ProblemTable

TOPICS = ("apps", "problems")


class Table(Protocol):
    """A table that's cached between reads. Its first read gets a DirtySet with `is_all`."""

    refresh_at: Instant
    """When the rows may change even if nothing happens in the lab."""

    def read(self, world: World, news: DirtySet) -> Rows:
        """Return the rows. Rows that were returned before must not be modified."""


TABLES: dict[str, tuple[str, Callable[[], Table]]] = {
    "problem": ("problems", ProblemTable),
}
"""Each optional table's topic and class."""


class OptionalTables:
    """The tables of the topics that have subscribers."""

    def __init__(self) -> None:
        self.topics: frozenset[str] = frozenset()
        self._tables: dict[str, Table] = {}
        self._apps: AppTables | None = None

    def subscribe(self, topics: Collection[str]) -> None:
        """Replace the topics, and drop the caches that are no longer needed."""
        self.topics = frozenset(topics)
        self._apps = self._apps if "apps" in topics else None
        self._tables = {
            name: table for name, table in self._tables.items() if TABLES[name][0] in topics
        }

    def is_due(self, now: Instant) -> bool:
        """Return whether the passing of time alone has changed a table."""
        instants = [each.refresh_at for each in (self._apps, *self._tables.values()) if each]
        return any(each is not None and each <= now for each in instants)

    def read(self, world: World, news: DirtySet) -> Tables:
        """Return the subscribed tables."""
        found: Tables = {}
        if self._apps is not None:
            found |= self._apps.read(world, news)
        elif "apps" in self.topics:
            self._apps = AppTables()
            found |= self._apps.read(world, DirtySet(is_all=True))
        for name, (topic, create) in TABLES.items():
            if name in self._tables:
                found[name] = self._tables[name].read(world, news)
            elif topic in self.topics:
                self._tables[name] = create()
                found[name] = self._tables[name].read(world, DirtySet(is_all=True))
        return found
