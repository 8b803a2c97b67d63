"""The `app` and `namespace` tables, cached between reads, and the `call` table.

A row is rebuilt only if its plan changed (wiring.py), or something that it was built from did (rows.py).
"""

from collections import Counter
from typing import NamedTuple

from simulation.kernel.budget import allow_slice
from simulation.kernel.units import Instant
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.objects.service import EndpointSlice
from simulation.kube.store.indexes import service_of_slice
from simulation.kube.store.owners import CONTROLLER_KINDS
from simulation.kube.world import World
from simulation.lab.app_calls import list_calls
from simulation.projection.apps.namespaces import namespace_row
from simulation.projection.apps.pods import PodIndex
from simulation.projection.apps.rows import ENDPOINTS_OF, PODS_OF, Input, RowBuilder
from simulation.projection.apps.wiring import RowPlan, Wiring
from simulation.projection.deltas import Row, Rows, Tables, update_rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.limits import APP_PARTS_MAX, APP_ROWS_MAX


class BuiltRow(NamedTuple):
    """A cached row, with its item count (see APP_PARTS_MAX) and the inputs that it depends on."""

    row: Row
    parts: int
    inputs: set[Input]


class AppTables:
    """The tables of the Apps view. The first read needs a DirtySet with `is_all`."""

    def __init__(self) -> None:
        self._reset()

    def _reset(self) -> None:
        self._pods = PodIndex()
        self._endpoints: dict[str, dict[str, int]] = {}
        """The number of ready endpoints by Service and EndpointSlice."""
        self._quotas: dict[str, dict[str, ResourceQuota]] = {}
        self._wiring: Wiring | None = None
        self._plans: dict[str, RowPlan] = {}
        """The first APP_ROWS_MAX row plans, in priority order."""
        self._unplanned: Counter[str] = Counter()
        self._built: dict[str, BuiltRow] = {}
        self._readers: dict[Input, set[str]] = {}
        self._next_runs: dict[str, Instant] = {}
        self._omitted: Counter[str] = Counter()
        self._apps: Rows = {}
        self._namespaces: Rows = {}
        self.refresh_at: Instant | None = None
        """The time at which the tables next change, even if the lab's state doesn't."""

    def read(self, world: World, dirty: DirtySet) -> Tables:
        """Return the tables."""
        if dirty.is_all:
            self._reset()
        changed, namespaces = self._update_indexes(world, dirty)
        stale_rows = {key for each in changed for key in self._readers.get(each, ())}
        stale_rows.update(key for key, at in self._next_runs.items() if at <= world.now)
        needs_rewiring = self._wiring is None or self._wiring.is_outdated(world, dirty.changes)
        if needs_rewiring:
            stale_rows |= self._rewire(world)
        for key in stale_rows:
            self._rebuild(world, key)
        if stale_rows or needs_rewiring:
            namespaces |= self._fit()
        updated_rows = {name: self._namespace(world, name) for name in namespaces}
        self._namespaces = update_rows(self._namespaces, updated_rows)
        self.refresh_at = min(
            (*self._next_runs.values(), *self._pods.sync_times.values()), default=None
        )
        return {"app": self._apps, "namespace": self._namespaces, "call": list_calls(world)}

    def _update_indexes(self, world: World, dirty: DirtySet) -> tuple[set[Input], set[str]]:
        """Update the indexes. Return the inputs and the namespaces that changed."""
        changed: set[Input] = {(each.kind, each.key) for each in dirty.changes}
        namespaces = {*world.store.keys(Namespace)} if dirty.is_all else set[str]()
        for pod in self._pods.update(world, dirty):
            changed |= {(PODS_OF, pod.owner), ("Pod", f"{pod.namespace}/{pod.name}")}
            namespaces.add(pod.namespace)
        versions: list[tuple[AnyObject | None, bool]] = [
            version for each in dirty.changes for version in ((each.old, False), (each.new, True))
        ]
        if dirty.is_all:
            versions = [
                (e, True) for kind in (EndpointSlice, ResourceQuota) for e in world.store.list(kind)
            ]
        for obj, is_current in versions:
            if isinstance(obj, EndpointSlice):
                ready = (
                    sum(e.conditions.ready is not False for e in obj.endpoints)
                    if is_current
                    else None
                )
                _set_nested(self._endpoints, service_of_slice(obj), obj.metadata.name, ready)
                changed.add((ENDPOINTS_OF, service_of_slice(obj)))
            elif isinstance(obj, ResourceQuota):
                meta = obj.metadata
                _set_nested(self._quotas, meta.namespace, meta.name, obj if is_current else None)
                namespaces.add(meta.namespace)
            elif isinstance(obj, Namespace):
                namespaces.add(obj.metadata.name)
        return changed, namespaces

    def _rewire(self, world: World) -> set[str]:
        """Replace the plans, and return the rows whose plans differ."""
        self._wiring = Wiring(world)
        ranked = sorted(
            self._wiring.plans.items(),
            key=lambda each: (each[1].kind not in CONTROLLER_KINDS, each[1].created, each[0]),
        )
        before, self._plans = self._plans, dict(ranked[:APP_ROWS_MAX])
        self._unplanned = Counter(plan.namespace for _, plan in ranked[APP_ROWS_MAX:])
        changed = before.keys() - self._plans.keys()
        for key, plan in self._plans.items():
            allow_slice(5 + sum(len(each["sources"]) for each in plan.services))
            if before.get(key) != plan:
                changed.add(key)
        return changed

    def _rebuild(self, world: World, key: str) -> None:
        """Build a row again, or drop it if it's no longer planned.

        Record its inputs, so that a change to one finds the row.
        """
        old = self._built.pop(key, None)
        self._next_runs.pop(key, None)
        for each in old.inputs if old else ():
            self._readers[each].remove(key)
            if not self._readers[each]:
                del self._readers[each]
        if key not in self._plans:
            return
        builder = RowBuilder(world, self._plans[key], self._pods, self._endpoints)
        row = builder.build()
        allow_slice(20 * builder.parts)
        # Deltas skip a row that is still the same object.
        self._built[key] = BuiltRow(
            old.row if old and old.row == row else row, builder.parts, builder.inputs
        )
        for each in builder.inputs:
            self._readers.setdefault(each, set()).add(key)
        if row["next_at"] is not None:
            self._next_runs[key] = row["next_at"]

    def _fit(self) -> set[str]:
        """Fill the table with the rows that fit. Return the namespaces whose omitted count changed."""
        before = self._omitted
        self._omitted = self._unplanned.copy()
        self._apps = {}
        parts_left = APP_PARTS_MAX
        for key in self._plans:
            row, parts, _ = self._built[key]
            if parts > parts_left:
                self._omitted[row["ns"]] += 1
                continue
            self._apps[key] = row
            parts_left -= parts
            if row["omitted"]:
                self._omitted[row["ns"]] += row["omitted"]
        # Cluster-scoped objects have no namespace row, so they count toward the one that always exists.
        self._omitted["default"] += self._omitted.pop("", 0)
        return {name for name in (*before, *self._omitted) if before[name] != self._omitted[name]}

    def _namespace(self, world: World, name: str) -> Row | None:
        quotas = [quota for _, quota in sorted(self._quotas.get(name, {}).items())]
        pods = self._pods.by_namespace.get(name)
        return namespace_row(world.store, name, pods, quotas, self._omitted[name])


def _set_nested[Value](
    groups: dict[str, dict[str, Value]], group: str, name: str, value: Value | None
) -> None:
    """Set a value in a two-level dict, or remove it if it's None."""
    if value is not None:
        groups.setdefault(group, {})[name] = value
    elif groups.get(group, {}).pop(name, None) is not None and not groups[group]:
        del groups[group]
