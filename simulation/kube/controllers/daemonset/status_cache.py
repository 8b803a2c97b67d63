"""Incremental DaemonSet status, for when only pod readiness has changed.

When a zone fails, a thousand nodes change one after another, and scanning all of them each time would take
quadratic time. The cached status is derived from watch events and kept in the controller manager's memory.
Any other change invalidates it, and the controller then scans all nodes.
"""

from collections.abc import Callable

from msgspec.structs import replace

from simulation.kernel.records import Record
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import DaemonSet, DaemonSetStatus
from simulation.kube.rules.pods import is_active, is_ready, is_terminating
from simulation.kube.store.indexes import PODS_BY_OWNER, orphans_key
from simulation.kube.store.store import Change
from simulation.kube.store.view import View

IsSame = Callable[[Node], bool]
"""Tells whether a node is to a DaemonSet what it was."""


class CachedStatus(Record):
    """The status from a sync that found one pod on each node and nothing to do."""

    status: DaemonSetStatus
    version: int
    """Up to which its changes are counted."""


def refresh_cached_status(
    tally: CachedStatus, owner: DaemonSet, view: View, is_same: IsSame
) -> CachedStatus | None:
    """Apply recent readiness changes to a cached status. Return None if a full sync is needed."""
    changes = view.changes_since(tally.version)
    if changes is None or owner.spec.min_ready_seconds:
        return None
    more = 0
    for change in changes:
        found = _of_change(change, owner, is_same)
        if found is None:
            return None
        more += found
    status = replace(
        tally.status,
        number_ready=tally.status.number_ready + more,
        number_available=tally.status.number_available + more,
        number_unavailable=tally.status.number_unavailable - more,
    )
    return CachedStatus(status, view.version)


def _of_change(change: Change, owner: DaemonSet, is_same: IsSame) -> int | None:
    """Return how many more pods are ready by a change, None if it changes more than that."""
    old, new = change.old, change.new
    if change.kind == "Pod":
        uid, orphans = owner.metadata.uid, orphans_key(owner.metadata.namespace)
        of = {PODS_BY_OWNER.value_of(each) for each in (old, new) if isinstance(each, Pod)}
        if not of & {uid, orphans}:
            return 0
        return _readiness(old, new) if of == {uid} else None
    if change.kind == "Node":
        is_known = isinstance(old, Node) and isinstance(new, Node) and is_same(new)
        return 0 if is_known else None
    if change.kind == "DaemonSet" and change.either.metadata.uid == owner.metadata.uid:
        is_counted = isinstance(old, DaemonSet) and isinstance(new, DaemonSet)
        return 0 if is_counted and _wish(old) == _wish(new) else None
    return None if change.kind == "ControllerRevision" else 0


def _wish(owner: object) -> tuple[object, ...]:
    """Return all of a DaemonSet but its status."""
    assert isinstance(owner, DaemonSet), "only those are compared"
    meta = owner.metadata
    return owner.spec, meta.generation, meta.labels, meta.annotations, meta.deletion_timestamp


def _readiness(old: object, new: object) -> int | None:
    """Return 1 if a pod has become ready, -1 if it is so no longer, and None if it is another one now."""
    if not isinstance(old, Pod) or not isinstance(new, Pod):
        return None
    if not all(is_active(each) and not is_terminating(each) for each in (old, new)):
        return None
    facts = [(e.metadata.uid, e.metadata.labels, e.spec.node_name) for e in (old, new)]
    return is_ready(new) - is_ready(old) if facts[0] == facts[1] else None
