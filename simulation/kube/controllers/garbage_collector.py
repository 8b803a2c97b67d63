"""Garbage collector: cascading deletion.

Deletes objects whose owner is gone, and watches every kind that can own or be owned. In background
deletion, the owner is removed first and its dependents follow. In foreground deletion, the owner stays
until all of its direct and indirect dependents are gone. Follows pkg/controller/garbagecollector.
"""

from collections.abc import Callable, Iterable

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.units import Instant
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.controllers.framework.predicates import CUSTOM_KINDS, skip_status_updates
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.pod import Pod
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

OWNERS = (*(kind for kind in sorted(KINDS.own) if KINDS[kind].owns), CUSTOM_KINDS)
ORPHAN = "orphan"
FOREGROUND = "foregroundDeletion"


@skip_status_updates
def _owner_gone(change: Change) -> Iterable[str]:
    if change.old is None:
        return ()
    if isinstance(change.old, Pod) and not _may_own(change.old):
        return ()
    if change.new is None:
        orphaned = ORPHAN in change.old.metadata.finalizers
        return () if orphaned else (f"{change.kind} {change.old.metadata.uid}",)
    if change.new.metadata.deletion_timestamp and change.kind != "Pod":
        return (f"{change.kind} {change.new.metadata.uid} {change.key}",)
    return ()


def _may_own(pod: Pod) -> bool:
    """Tell whether claims may go with a pod: without volumes nobody has to look for any."""
    volumes = pod.spec.rest.get("volumes") or ()
    return any("persistentVolumeClaim" in each or "ephemeral" in each for each in volumes)


WATCHES: dict[str, Callable[[Change], Iterable[str]]] = dict.fromkeys(OWNERS, _owner_gone)


class GarbageCollector:
    """Deletes the dependents of deleted owners."""

    name = "garbage-collector"
    watches = WATCHES

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Delete or set free the dependents of one owner."""
        kind, uid, *rest = key.split(" ")
        dependents = [obj for each in KINDS for obj in view.list(each) if _is_owned(obj, uid)]
        if rest:
            owner = view.get(kind, rest[0])
            above = _above(view, owner)
            return _finalize(owner, [each for each in dependents if each.metadata.uid not in above])
        return SyncResult((tuple(_delete(obj) for obj in dependents),))


def _is_owned(obj: AnyObject, uid: str) -> bool:
    return any(owner.uid == uid for owner in obj.metadata.owner_references)


def _above(view: View, owner: AnyObject | None) -> list[str]:
    """Return the uids of all that an object depends on: in a circle no object waits for another."""
    found: list[str] = []
    unseen = [owner]
    while unseen:
        each = unseen.pop()
        meta = each.metadata if each is not None else ObjectMeta()
        for one in meta.owner_references:
            if one.uid not in found:
                found.append(one.uid)
                unseen.append(view.get(one.kind, f"{meta.namespace}/{one.name}"))
    return found


def _delete(obj: AnyObject, propagation: str = "Background") -> Write:
    because = Reason("owner-gone", {"name": obj.metadata.name})
    uid = obj.metadata.uid
    return Write("delete", obj, because, require_uid=uid, propagation=propagation)


def _finalize(owner: AnyObject | None, dependents: list[AnyObject]) -> SyncResult:
    """Carry out --cascade=orphan or =foreground for an owner that waits for it."""
    if owner is None or owner.metadata.deletion_timestamp is None:
        return SyncResult()
    finalizers = owner.metadata.finalizers
    replace = msgspec.structs.replace
    because = Reason("owner-finalized", {"name": owner.metadata.name})
    if ORPHAN in finalizers:
        freed = []
        for obj in dependents:
            kept = tuple(
                each for each in obj.metadata.owner_references if each.uid != owner.metadata.uid
            )
            carrier = replace(obj, metadata=replace(obj.metadata, owner_references=kept))
            freed.append(Write("patch", carrier, because, ("metadata.owner_references",)))
        return SyncResult((tuple(freed), (_without(owner, ORPHAN, because),)))
    if FOREGROUND not in finalizers:
        return SyncResult()
    if not dependents:
        return SyncResult(((_without(owner, FOREGROUND, because),),))
    running = [obj for obj in dependents if obj.metadata.deletion_timestamp is None]
    # A dependent that is waited for waits for its own dependents as well (attemptToDeleteItem).
    return SyncResult((tuple(_delete(obj, "Foreground") for obj in running),), again_in=500)


def _without(owner: AnyObject, finalizer: str, because: Reason) -> Write:
    replace = msgspec.structs.replace
    kept = tuple(each for each in owner.metadata.finalizers if each != finalizer)
    carrier = replace(owner, metadata=replace(owner.metadata, finalizers=kept))
    return Write("patch", carrier, because, ("metadata.finalizers",))
