"""Pod table, for labs that are small enough to draw in full."""

from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.projection import rows
from simulation.projection.deltas import Row, Rows, update_rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.slots import SlotAllocator


class PodTable:
    """The table of pods, cached between reads."""

    def __init__(self) -> None:
        self.rows: Rows = {}
        self._places = SlotAllocator()
        self._services: Rows = {}
        self._listed: dict[str, list[str]] = {}
        """Pod to the Services that list it."""

    def read(self, world: World, news: DirtySet, services: Rows) -> Rows:
        """Return the table, rebuilding the rows of the dirty pods."""
        keys = [*news.pods, *self._follow_services(services)]
        if news.is_all:
            keys = [*self.rows, *world.store.keys(Pod)]
        found = {key: world.store.get(Pod, key) for key in keys}
        for key, pod in found.items():
            uid = self.rows[key]["uid"] if key in self.rows else ""
            if uid and (pod is None or pod.metadata.uid != uid):
                self._places.leave(uid)
        self._places.take([pod for pod in found.values() if pod is not None])
        fresh = {key: self._row(world, key, pod) for key, pod in found.items()}
        self.rows = update_rows(self.rows, fresh)
        return self.rows

    def _row(self, world: World, key: str, pod: Pod | None) -> Row | None:
        if pod is None:
            return None
        place = self._places.of(pod.metadata.uid)
        return rows.pod_row(world, key, pod, place, self._listed.get(key, []))

    def _follow_services(self, services: Rows) -> list[str]:
        """Take in which Services list which pods; return the pods of which that is news."""
        if services is self._services:
            return []
        self._services, before = services, self._listed
        self._listed = {}
        for name, service in services.items():
            for key in service["endpoints"]:
                self._listed.setdefault(key, []).append(name)
        return [
            key for key in {**before, **self._listed} if before.get(key) != self._listed.get(key)
        ]
