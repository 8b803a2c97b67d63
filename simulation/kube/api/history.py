"""Version history of each kind, which lets a client list objects and then watch from the list's version.

Stored kinds use the store's ring buffer. Virtual kinds are computed on read, so their changes are found by
comparing each read with the previous one. Like a real watch cache, that log isn't part of the lab's state: on
another host, older versions have expired. The current version and objects never depend on it.
"""

from bisect import bisect_right
from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace

from simulation.kernel.budget import charge
from simulation.kube.api.rbac.bootstrap_policy import BINDING, ROLE
from simulation.kube.api.reads import VIRTUAL_KINDS, list_kind
from simulation.kube.api.virtual import config_maps
from simulation.kube.api.virtual.versions import version_at
from simulation.kube.limits import VIRTUAL_CHANGES_KEPT_MAX
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.store.events import EventRow
from simulation.kube.store.store import Items
from simulation.kube.store.view import View

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

TIMED_KINDS = ("Event", "Lease")
"""Kinds that change without a write to the store, so their versions follow the clock."""
GATEWAY_KINDS = ("Gateway", "GatewayClass", "HTTPRoute")
SOURCES = {
    **dict.fromkeys(
        GATEWAY_KINDS, (*GATEWAY_KINDS, "Namespace", "ReferenceGrant", "Secret", "Service")
    ),
    "Endpoints": ("Endpoints", "EndpointSlice", "Service"),
    "IPAddress": ("IPAddress", "Service"),
    "ResourceQuota": ("ResourceQuota", "Namespace", "Pod"),
}
"""The stored kinds that a virtual kind is computed from, if there are others besides itself."""
BUILD_WORK = 20
"""The budget charged for building one object of a virtual kind."""


class ObjectChange(NamedTuple):
    """One object before and after a version."""

    version: int
    old: AnyObject | None
    new: AnyObject | None


class StoredHistory:
    """The history of a kind whose objects are all in the store."""

    def __init__(self, cluster: ApiCluster, kind: str) -> None:
        self._cluster, self._kind = cluster, kind
        self.oldest, self.version = cluster.store.oldest_version, cluster.store.version

    def items_at(self, version: int) -> Items | None:
        """Return the keys and objects at a version, sorted by key. Return None if it's unknown."""
        if not self.oldest <= version <= self.version:
            return None
        return View(self._cluster.store, version).items(self._kind)

    def changes_since(self, version: int) -> list[ObjectChange]:
        """Return the changes after a known version, oldest first."""
        store = self._cluster.store
        if store.changed_at(self._kind) <= version:
            return []
        changes = store.changes_since(version) or ()
        charge(len(changes))
        return [
            ObjectChange(change.version, change.old, change.new)
            for change in changes
            if change.kind == self._kind
        ]


class ConfigMapHistory(StoredHistory):
    """The history of ConfigMaps. Built-in ones exist with their namespaces and are stored on first write."""

    def items_at(self, version: int) -> Items | None:
        """Return the stored and built-in ConfigMaps at a version."""
        stored = super().items_at(version)
        if stored is None:
            return None
        result = {**config_maps.built_in_config_maps(self._cluster), **dict(stored)}
        return [(key, result[key]) for key in sorted(result)]

    def changes_since(self, version: int) -> list[ObjectChange]:
        """Return the changes to stored and built-in ConfigMaps."""
        cluster, result = self._cluster, []
        for change in super().changes_since(version):
            new = change.new
            if change.old is None and new is not None and key_of(new) in config_maps.BUILT_IN_DATA:
                built_in = config_maps.build_config_map(cluster, key_of(new))
                if built_in.metadata.uid == new.metadata.uid:
                    change = change._replace(old=built_in)
            result.append(change)
        for at, old, new in StoredHistory(cluster, "Namespace").changes_since(version):
            namespace = old or new
            if namespace is not None and not (old and new):
                for each in config_maps.built_in_config_maps_in(cluster, namespace.metadata.name):
                    result.append(ObjectChange(at, each if old else None, each if new else None))
        return sorted(result, key=lambda each: each.version)


class VirtualHistory:
    """The history of a virtual kind, built by diffing reads. Changes between two reads are merged."""

    def __init__(self, cluster: ApiCluster, kind: str) -> None:
        self._kind = kind
        self._changes: list[ObjectChange] = []
        self._objects = self._read(cluster)
        self.oldest = self.version
        if kind not in TIMED_KINDS:
            self.oldest = max(cluster.store.oldest_version, self._source_version)

    def __len__(self) -> int:
        """Return the current number of objects."""
        return len(self._objects)

    def items_at(self, version: int) -> Items | None:
        """Return the keys and objects at a version, sorted by key. Return None if it's unknown."""
        if not self.oldest <= version <= self.version:
            return None
        result = dict(self._objects)
        for _, old, new in reversed(self.changes_since(version)):
            if old is not None:
                result[key_of(old)] = old
            elif new is not None:
                del result[key_of(new)]
        return [(key, result[key]) for key in sorted(result)]

    def changes_since(self, version: int) -> list[ObjectChange]:
        """Return the changes after a known version, oldest first."""
        return self._changes[bisect_right(self._changes, version, key=lambda each: each.version) :]

    def catch_up(self, cluster: ApiCluster) -> None:
        """Read the objects again, but only if they may have changed."""
        if self._kind == "Lease" or self._latest_source(cluster) != self._source_version:
            self.refresh(cluster)
        elif self._kind != "Event":
            self.version = cluster.store.version
        elif cluster.events.rows(cluster.now) != self._rows:
            self.refresh(cluster)

    def refresh(self, cluster: ApiCluster) -> None:
        """Read the objects again, and log how they differ from the previous read."""
        before, since = self._objects, self.version
        after = self._objects = self._read(cluster)
        new_changes = [
            self._change(cluster, since, before.get(key), new)
            for key, new in after.items()
            if before.get(key) != new
        ]
        new_changes += [
            ObjectChange(self.version, before[key], None) for key in before if key not in after
        ]
        self._changes += sorted(new_changes, key=lambda each: each.version)
        if (excess := len(self._changes) - VIRTUAL_CHANGES_KEPT_MAX) > 0:
            self.oldest = self._changes[excess - 1].version
            del self._changes[:excess]

    def _read(self, cluster: ApiCluster) -> dict[str, AnyObject]:
        """Return the current objects, and note their version and what they were computed from."""
        self._source_version = self._latest_source(cluster)
        self._rows: list[EventRow] = []
        self.version = cluster.store.version
        if self._kind == "Event":
            self._rows = cluster.events.rows(cluster.now)
            # A command can cause Events while the clock is paused.
            self.version += sum(row.count for row in self._rows if row.last == cluster.now)
        if self._kind in TIMED_KINDS:
            self.version = version_at(cluster.now, self.version)
        return {key_of(each): each for each in list_kind(cluster, self._kind)}

    def _latest_source(self, cluster: ApiCluster) -> int:
        return max(map(cluster.store.changed_at, SOURCES.get(self._kind, (self._kind,))))

    def _change(
        self, cluster: ApiCluster, since: int, old: AnyObject | None, new: AnyObject
    ) -> ObjectChange:
        if since < new.metadata.resource_version <= self.version:
            return ObjectChange(new.metadata.resource_version, old, new)
        # Informers ignore an update that keeps its version. But an object that clients can write has to keep
        # it, because their updates are checked against it.
        if self._kind not in (ROLE, BINDING) and cluster.store.get(self._kind, key_of(new)) is None:
            new = with_version(new, self.version)
        return ObjectChange(self.version, old, new)


History = StoredHistory | VirtualHistory


def history_of(cluster: ApiCluster, kind: str) -> History:
    """Return a kind's history for a list. A watch can continue from its version."""
    cached_history: VirtualHistory | None = cluster.virtual_histories.get(kind)
    if cached_history is not None:
        cached_history.refresh(cluster)
    history = _create_history(cluster, kind) if cached_history is None else cached_history
    if isinstance(history, VirtualHistory):
        charge(BUILD_WORK * len(history))
    return history


def watched_history(cluster: ApiCluster, kind: str) -> History:
    """Return a kind's history for a watch. This is cheap if nothing has changed."""
    cached_history: VirtualHistory | None = cluster.virtual_histories.get(kind)
    if cached_history is None:
        return _create_history(cluster, kind)
    cached_history.catch_up(cluster)
    return cached_history


def with_version(obj: AnyObject, version: int) -> AnyObject:
    """Return an object with another resourceVersion."""
    return replace(obj, metadata=replace(obj.metadata, resource_version=version))


def _create_history(cluster: ApiCluster, kind: str) -> History:
    if kind == config_maps.KIND:
        return ConfigMapHistory(cluster, kind)
    if kind not in VIRTUAL_KINDS:
        return StoredHistory(cluster, kind)
    history = cluster.virtual_histories[kind] = VirtualHistory(cluster, kind)
    return history
