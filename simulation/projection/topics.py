"""Topics: the optional tables, which are computed only while a viewer subscribes to them.

The topic `apps` has the tables `app`, `namespace` and `call`, and `problems` has `problem`. The other topics are
the subjects of the lessons' figures.
"""

from collections.abc import Collection

from simulation.kernel.units import SECOND, Instant
from simulation.kube.world import World
from simulation.projection.apps.tables import AppTables
from simulation.projection.deltas import Tables
from simulation.projection.dirty_set import DirtySet
from simulation.projection.problems.table import ProblemTable
from simulation.projection.subjects.catalog import SUBJECTS, read_subjects

VIEW_TOPICS = ("apps", "problems")
TOPICS = (*VIEW_TOPICS, *SUBJECTS)


class OptionalTables:
    """The tables of the topics that have subscribers."""

    def __init__(self) -> None:
        self.topics: frozenset[str] = frozenset()
        self._apps: AppTables | None = None
        self._problems: ProblemTable | None = None
        self._refresh_at: Instant | None = None

    def subscribe(self, topics: Collection[str]) -> None:
        """Replace the topics, and drop the caches that are no longer needed."""
        self.topics = frozenset(topics)
        self._apps = self._apps if "apps" in topics else None
        self._problems = self._problems if "problems" in topics else None

    def is_due(self, now: Instant) -> bool:
        """Return whether a table needs a refresh just because time has passed."""
        return self._refresh_at is not None and self._refresh_at <= now

    def read(self, world: World, dirty: DirtySet) -> Tables:
        """Return the subscribed tables. A newly subscribed table is built from scratch."""
        tables: Tables = {}
        if "apps" in self.topics:
            changed = dirty if self._apps else DirtySet(is_all=True)
            self._apps = self._apps or AppTables()
            tables |= self._apps.read(world, changed)
        if "problems" in self.topics:
            changed = dirty if self._problems else DirtySet(is_all=True)
            self._problems = self._problems or ProblemTable()
            tables["problem"] = self._problems.read(world, changed)
        instants = [each.refresh_at for each in (self._apps, self._problems) if each]
        if not self.topics.isdisjoint(SUBJECTS):
            tables |= read_subjects(world, self.topics)
            instants.append((world.now // SECOND + 1) * SECOND)
        self._refresh_at = min((each for each in instants if each is not None), default=None)
        return tables
