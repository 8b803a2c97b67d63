"""Object store: the cluster's committed API objects.

Holds one dict per kind. Every committed change gets the next resourceVersion and stays for a while in a ring
buffer that serves watches. The store knows nothing about consensus: it receives writes in log order after their
entries are committed, and conflicts are decided only against its contents.
"""

from collections import deque
from hashlib import blake2b
from typing import Any, overload

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record, State
from simulation.kernel.units import Instant
from simulation.kube.limits import CHANGES_KEPT_MAX, TOMBSTONES_MAX
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.store.indexes import INDEXES, Index, Indexes
from simulation.kube.store.pod_counts import PodCounts
from simulation.kube.store.pod_interner import PodInterner

Objects = list[AnyObject]
Keys = list[str]
Items = list[tuple[str, AnyObject]]
type Listed[K] = list[K]
type Pairs[K] = list[tuple[str, K]]


class Change(Record):
    """One object before and after one committed write."""

    version: int
    at: Instant
    kind: str
    key: str
    old: AnyObject | None
    new: AnyObject | None
    by: str
    because: Reason
    causes: tuple[int, ...] = ()
    id: int = 0
    """The ID of its ledger entry."""

    @property
    def new_or_old(self) -> AnyObject:
        """The new object, or the old one if it was deleted."""
        obj = self.new if self.new is not None else self.old
        assert obj is not None, "a change needs an old or a new object"
        return obj


def kind_name(kind: Any) -> str:
    """Return a kind's name, given its class or its name."""
    return kind if kind.__class__ is str else kind.__name__


class Tombstone(Record):
    """When a name was last deleted, and how many objects have had it."""

    deleted_at: Instant
    incarnations: int


Changes = list[Change]


class StoreState(State):
    """Checkpointed state of the store."""

    version: int = 0
    objects: dict[str, dict[str, AnyObject]] = {}
    tombstones: dict[str, Tombstone] = {}
    generated_name_counts: dict[str, int] = msgspec.field(name="children", default_factory=dict)
    """The number of names generated so far for each parent."""
    changes: list[Change] = []
    is_compacted: bool = msgspec.field(name="is_linked", default=False)
    """Whether the changes omit `new`, as in a checkpoint. It equals the next change's `old` or the current object."""


def compact_for_checkpoint(state: StoreState) -> StoreState:
    """Return the state for a checkpoint, which holds each version of an object once."""
    changes = [msgspec.structs.replace(each, new=None) for each in state.changes]
    return msgspec.structs.replace(state, changes=changes, is_compacted=True)


def _restore_new_objects(state: StoreState) -> None:
    """Undo `compact_for_checkpoint` by filling in each change's `new` object."""
    restored_changes: list[Change] = []
    next_old_objects: dict[tuple[str, str], AnyObject | None] = {}
    for change in reversed(state.changes):
        name = (change.kind, change.key)
        new = (
            next_old_objects[name]
            if name in next_old_objects
            else state.objects.get(change.kind, {}).get(change.key)
        )
        restored_changes.append(msgspec.structs.replace(change, new=new))
        next_old_objects[name] = change.old
    state.changes, state.is_compacted = restored_changes[::-1], False


class Store:
    """Objects by kind and key, with their indexes and their latest changes."""

    def __init__(self, state: StoreState | None = None) -> None:
        self.state = state or StoreState()
        self.indexes = Indexes()
        self.pod_counts = PodCounts()
        self.pod_interner = PodInterner()
        for kind in sorted(self.state.objects):
            objects = self.state.objects[kind]
            for key in sorted(objects):
                obj = objects[key]
                if isinstance(obj, Pod):
                    obj = objects[key] = self.pod_interner.intern(obj)
                self._update_indexes(kind, key, None, obj)
        if self.state.is_compacted:
            _restore_new_objects(self.state)
        self._changes: deque[Change] = deque(self.state.changes, maxlen=CHANGES_KEPT_MAX)
        self._latest = {each.kind: each.version for each in self.state.changes}

    @property
    def version(self) -> int:
        """The resourceVersion of the latest change."""
        return self.state.version

    @property
    def oldest_version(self) -> int:
        """The oldest resourceVersion that a watch can start from."""
        return self._changes[0].version - 1 if self._changes else self.version

    @overload
    def get[K: AnyObject](self, kind: type[K], key: str) -> K | None: ...
    @overload
    def get(self, kind: str, key: str) -> AnyObject | None: ...
    def get(self, kind: Any, key: str) -> Any:
        """Return the newest object, or None."""
        # This inlines `kind_name`, because `get` is the engine's hottest call.
        objects = self.state.objects.get(kind if kind.__class__ is str else kind.__name__)
        return objects.get(key) if objects is not None else None

    @overload
    def list[K: AnyObject](self, kind: type[K]) -> Listed[K]: ...
    @overload
    def list(self, kind: str) -> Objects: ...
    def list(self, kind: Any) -> Any:
        """Return all objects of a kind, sorted by key."""
        objects = self.state.objects.get(kind_name(kind), {})
        return [objects[key] for key in sorted(objects)]

    def keys(self, kind: type[AnyObject] | str) -> Keys:
        """Return the keys of a kind, sorted."""
        return sorted(self.state.objects.get(kind_name(kind), {}))

    @overload
    def by[K: AnyObject](self, index: Index[K], value: str) -> Pairs[K]: ...
    @overload
    def by(self, index: str, value: str) -> Items: ...
    def by(self, index: Any, value: str) -> Any:
        """Return (key, object) pairs for the objects with this value in an index."""
        resolved_index = INDEXES[index] if isinstance(index, str) else index
        objects = self.state.objects.get(resolved_index.kind, {})
        return [(key, objects[key]) for key in self.indexes.keys(resolved_index.name, value)]

    def put(
        self,
        kind: str,
        key: str,
        new: AnyObject | None,
        at: Instant,
        by: str,
        because: Reason,
        causes: tuple[int, ...] = (),
        id: int = 0,
    ) -> Change:
        """Store an object under the next resourceVersion, or delete it if `new` is None."""
        old = self.get(kind, key)
        assert old is not None or new is not None, (
            f"{kind} {key} can't be deleted because it doesn't exist"
        )
        self.state.version += 1
        if new is not None:
            meta = msgspec.structs.replace(new.metadata, resource_version=self.state.version)
            new = msgspec.structs.replace(new, metadata=meta)
            if old is None and isinstance(new, Pod):
                new = self.pod_interner.intern(new)
            self.state.objects.setdefault(kind, {})[key] = new
        else:
            del self.state.objects[kind][key]
            self._add_tombstone(kind, key, at)
        if old is not None and new is None:
            self.state.generated_name_counts.pop(old.metadata.uid, None)
        self._update_indexes(kind, key, old, new)
        change = Change(self.state.version, at, kind, key, old, new, by, because, causes, id)
        self._changes.append(change)
        self._latest[kind] = change.version
        return change

    def _update_indexes(
        self, kind: str, key: str, old: AnyObject | None, new: AnyObject | None
    ) -> None:
        self.indexes.update(kind, key, old, new)
        if kind == "Pod":
            self.pod_counts.update(old, new)

    def _add_tombstone(self, kind: str, key: str, at: Instant) -> None:
        name = f"{kind} {key}"
        previous_tombstone = self.state.tombstones.pop(name, None)
        count = previous_tombstone.incarnations + 1 if previous_tombstone else 1
        self.state.tombstones[name] = Tombstone(at, count)
        if len(self.state.tombstones) > TOMBSTONES_MAX:
            del self.state.tombstones[next(iter(self.state.tombstones))]

    def incarnation(self, kind: str, key: str) -> int:
        """Return how many times an object with this name has been deleted."""
        tombstone = self.state.tombstones.get(f"{kind} {key}")
        return tombstone.incarnations if tombstone else 0

    def deleted_at(self, kind: str, key: str) -> Instant | None:
        """Return when this name was last deleted, or None if it has no tombstone."""
        tombstone = self.state.tombstones.get(f"{kind} {key}")
        return tombstone.deleted_at if tombstone else None

    def next_name_sequence(self, parent: str) -> int:
        """Return the sequence number for a parent's next generated name."""
        number = self.state.generated_name_counts.get(parent, 0)
        self.state.generated_name_counts[parent] = number + 1
        return number

    def changed_at(self, kind: str) -> int:
        """Return the resourceVersion of the latest change to a kind, or 0 if none is known."""
        return self._latest.get(kind, 0)

    def changes_since(self, version: int) -> Changes | None:
        """Return the changes after a version, oldest first, or None if they were compacted (410 Gone)."""
        if version >= self.version:
            return []
        if version < self.oldest_version:
            return None
        count = self.version - version
        return [self._changes[i] for i in range(len(self._changes) - count, len(self._changes))]

    def keep_changes_since(self, version: int) -> None:
        """Add the changes that a lagging watch still needs to the checkpointed state."""
        self.state.changes = self.changes_since(version) or []

    def compact(self, version: int) -> None:
        """Discard the changes up to a version. A watch that starts before it has to relist."""
        while self._changes and self._changes[0].version <= version:
            self._changes.popleft()

    def digest(self) -> int:
        """Return a checksum of all objects that doesn't depend on the order of writes."""
        total = 0
        for kind, objects in self.state.objects.items():
            for key, obj in objects.items():
                total ^= fingerprint(kind, key, obj)
        return total


_ENCODER = msgspec.msgpack.Encoder(order="deterministic")


def fingerprint(kind: str, key: str, obj: AnyObject) -> int:
    """Return 64 bits that identify an object's content."""
    content = _ENCODER.encode((kind, key, obj))
    return int.from_bytes(blake2b(content, digest_size=8).digest(), "big")
