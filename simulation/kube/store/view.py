"""Store view: the store as of the resourceVersion that a client has seen.

A view overlays the latest objects with their older versions from the ring buffer, for the changes that the
client hasn't received yet. Clients lag by milliseconds, so the overlay is small. A client that is disconnected
for long keeps its own tables and doesn't use views.
"""

from typing import Any, overload

from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.store.indexes import INDEXES, Index, owner_uids
from simulation.kube.store.pod_counts import PodCategory
from simulation.kube.store.store import Changes, Items, Listed, Objects, Pairs, Store, kind_name


class View:
    """Reads a store as of a resourceVersion."""

    __slots__ = ("_indexed", "_older", "_store", "version")

    def __init__(self, store: Store, seen: int | None = None) -> None:
        self._store = store
        self.version = store.version if seen is None else seen
        self._older: dict[str, dict[str, AnyObject | None]] | None = None
        self._indexed: dict[str, dict[str, Items]] = {}
        """The overlay grouped by each index used so far, so that repeated lookups scan it only once."""

    def _overlay(self, kind: str) -> dict[str, AnyObject | None]:
        """Return the older object versions that the client still sees for a kind. The overlay is built lazily."""
        if self._older is None:
            if self._store.changed_at(kind) <= self.version:
                return {}
            self._older = {}
            for change in self._store.changes_since(self.version) or ():
                self._older.setdefault(change.kind, {}).setdefault(change.key, change.old)
        return self._older.get(kind, {})

    @overload
    def get[K: AnyObject](self, kind: type[K], key: str) -> K | None: ...
    @overload
    def get(self, kind: str, key: str) -> AnyObject | None: ...
    def get(self, kind: Any, key: str) -> Any:
        """Return the object as of this view's version, or None."""
        newest = self._store.get(kind, key)
        if newest is not None and newest.metadata.resource_version <= self.version:
            return newest
        return self._overlay(kind_name(kind)).get(key, newest)

    @overload
    def list[K: AnyObject](self, kind: type[K]) -> Listed[K]: ...
    @overload
    def list(self, kind: str) -> Objects: ...
    def list(self, kind: Any) -> Any:
        """Return all objects of a kind, sorted by key."""
        return [obj for _, obj in self.items(kind)]

    @overload
    def items[K: AnyObject](self, kind: type[K]) -> Pairs[K]: ...
    @overload
    def items(self, kind: str) -> Items: ...
    def items(self, kind: Any) -> Any:
        """Return (key, object) pairs for a kind, sorted by key."""
        overlay = self._overlay(kind_name(kind))
        keys = sorted({*self._store.keys(kind), *overlay}) if overlay else self._store.keys(kind)
        pairs = ((key, self.get(kind, key)) for key in keys)
        return [(key, obj) for key, obj in pairs if obj is not None]

    @overload
    def by[K: AnyObject](self, index: Index[K], value: str) -> Listed[K]: ...
    @overload
    def by(self, index: str, value: str) -> Objects: ...
    def by(self, index: Any, value: str) -> Any:
        """Return the objects with this value in an index, sorted by key."""
        resolved_index = INDEXES[index] if isinstance(index, str) else index
        overlay = self._overlay(resolved_index.kind)
        pairs = self._store.by(resolved_index, value)
        if overlay:
            pairs = [(key, obj) for key, obj in pairs if key not in overlay]
            pairs += self._overlay_by(resolved_index).get(value, ())
            pairs.sort(key=lambda item: item[0])
        return [obj for _, obj in pairs]

    def dependents(self, uid: str) -> Objects:
        """Return the objects of any kind that have this owner, sorted by kind and key."""
        names = self._store.indexes.dependents(uid)
        unseen_changes = self._store.changes_since(self.version) or ()
        names += [(each.kind, each.key) for each in unseen_changes if uid in owner_uids(each.old)]
        objects = (self.get(kind, key) for kind, key in sorted(set(names)))
        return [obj for obj in objects if obj and uid in owner_uids(obj)]

    def changed_at(self, kind: str) -> int | None:
        """Return the version of the latest change to a kind, or None if the client hasn't seen it yet."""
        latest = self._store.changed_at(kind)
        return latest if latest <= self.version else None

    def changes_since(self, version: int) -> Changes | None:
        """Return the changes after a version that the client has seen, or None if they were compacted."""
        changes = self._store.changes_since(version) if version <= self.version else None
        if changes is None:
            return None
        return [change for change in changes if change.version <= self.version]

    def count_pods(self, owner: str) -> dict[PodCategory, int]:
        """Return the number of pods in each category for a controller's UID."""
        overlay = self._overlay("Pod").items()
        return self._store.pod_counts.for_owner(
            owner, ((self._store.get(Pod, key), old) for key, old in overlay)
        )

    def _overlay_by(self, index: Index) -> dict[str, Items]:
        """Return the overlay of an index's kind, grouped by index value."""
        if index.name not in self._indexed:
            grouped: dict[str, Items] = {}
            for key, obj in self._overlay(index.kind).items():
                if obj is not None:
                    grouped.setdefault(index.value_of(obj), []).append((key, obj))
            self._indexed[index.name] = grouped
        return self._indexed[index.name]
