"""ControllerRef management: adopting and releasing dependents by selector.

A controller releases a dependent whose labels no longer match, and adopts a matching one that has no
controller. Both patch the dependent's ownerReferences with a resourceVersion precondition, so two
controllers never adopt the same object. No scan is needed: orphans are indexed by namespace, and
controllers by a label that their selector requires. Follows pkg/controller/controller_ref_manager.go.
"""

from collections.abc import Callable, Iterable

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kube.controllers.framework.predicates import skip_other_owners
from simulation.kube.objects.kinds import KINDS, Owner, key_of, kind_of
from simulation.kube.objects.meta import OwnerReference, as_selector
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import ReplicaSet
from simulation.kube.rules.pods import matches_selector
from simulation.kube.store.indexes import Index, orphans_key, owner_uid, selector_keys
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

ORPHAN_KEY_PREFIX = "orphan "
"""Prefix of the queue key for a dependent that has no controller and may be adopted."""

OWNER_FIELDS = ("metadata.owner_references",)

Dependent = Pod | ReplicaSet
"""A kind of controller."""
"""A kind of dependent."""


def make_owner_key_func(kind: str) -> Callable[[Change], Iterable[str]]:
    """Return a key function that maps a changed dependent to its current or possible owners of a kind."""

    def keys(change: Change) -> Iterable[str]:
        old, new = change.old, change.new
        references = new.metadata.owner_references if new is not None else ()
        if old is not None and old.metadata.owner_references is not references:
            references += old.metadata.owner_references
        elif old is not None and len(references) == 1 and references[0].controller:
            # Fast path: the dependent has a single controller, which hasn't changed.
            is_our_kind, name = references[0].kind == kind, references[0].name
            return (f"{old.metadata.namespace}/{name}",) if is_our_kind else ()
        owner_keys = [
            f"{change.new_or_old.metadata.namespace}/{owner.name}"
            for owner in references
            if owner.controller and owner.kind == kind
        ]
        if _may_be_adopted(change):
            owner_keys.append(ORPHAN_KEY_PREFIX + change.key)
        return owner_keys

    return skip_other_owners(kind, keys)


def _may_be_adopted(change: Change) -> bool:
    """Return whether a change creates an orphan or relabels one."""
    old, new = change.old, change.new
    if new is None or owner_uid(new) or new.metadata.deletion_timestamp is not None:
        return False
    return old is None or bool(owner_uid(old)) or old.metadata.labels != new.metadata.labels


def find_adopters[D: Dependent, C: Owner](
    key: str, view: View, dependent: type[D], index: Index[C]
) -> tuple[str, ...]:
    """Return the keys of the controllers whose selectors match the orphan with this key."""
    orphan = view.get(dependent, key.removeprefix(ORPHAN_KEY_PREFIX))
    if orphan is None or owner_uid(orphan) or orphan.metadata.deletion_timestamp is not None:
        return ()
    labels = orphan.metadata.labels
    candidates = [each for value in selector_keys(orphan) for each in view.by(index, value)]
    return tuple(
        key_of(each)
        for each in candidates
        if each.metadata.deletion_timestamp is None
        and matches_selector(as_selector(each.spec.selector), labels)
    )


def claim_dependents[D: Dependent](
    owner: Owner, view: View, index: Index[D], can_claim: Callable[[D], bool] = lambda each: True
) -> tuple[list[D], tuple[Write, ...]]:
    """Return the dependents that an owner now controls, and the patches that release and adopt them.

    Only dependents that pass `can_claim` are released or adopted. The others keep their current owner.
    """
    owned = view.by(index, owner.metadata.uid)
    orphans = view.by(index, orphans_key(owner.metadata.namespace))
    selector = as_selector(owner.spec.selector)
    matching: list[D] = []
    to_release: list[D] = []
    for each in owned:
        if matches_selector(selector, each.metadata.labels):
            matching.append(each)
        else:
            to_release.append(each)
    to_adopt: list[D] = [
        each
        for each in orphans
        if matches_selector(selector, each.metadata.labels)
        and each.metadata.deletion_timestamp is None
        and can_claim(each)
    ]
    if (not to_release and not to_adopt) or owner.metadata.deletion_timestamp is not None:
        return matching, ()
    writes = (
        *(_release(owner, each) for each in to_release if can_claim(each)),
        *(_adopt(owner, each) for each in to_adopt),
    )
    return sorted([*matching, *to_adopt], key=key_of), writes


def _release(owner: Owner, obj: Dependent) -> Write:
    other_references = (
        each for each in obj.metadata.owner_references if each.uid != owner.metadata.uid
    )
    return _patch_owner_references(owner, obj, "releases", tuple(other_references))


def _adopt(owner: Owner, obj: Dependent) -> Write:
    other_references = (
        each for each in obj.metadata.owner_references if each.uid != owner.metadata.uid
    )
    return _patch_owner_references(
        owner, obj, "adopts", (*other_references, new_controller_ref(owner))
    )


def new_controller_ref(owner: Owner) -> OwnerReference:
    """Return the OwnerReference that marks an object as a dependent's controller."""
    kind, meta = kind_of(owner), owner.metadata
    return OwnerReference(
        api_version=KINDS[kind].api_version,
        kind=kind,
        name=meta.name,
        uid=meta.uid,
        controller=True,
        block_owner_deletion=True,
    )


def _patch_owner_references(
    owner: Owner,
    obj: Dependent,
    action: str,
    references: tuple[OwnerReference, ...],
) -> Write:
    meta = obj.metadata
    because = Reason(
        f"{kind_of(owner).lower()}-{action}", {"owner": owner.metadata.name, "name": meta.name}
    )
    updated = replace(obj, metadata=replace(meta, owner_references=references))
    return Write(
        "patch",
        updated,
        because,
        OWNER_FIELDS,
        require_uid=meta.uid,
        require_version=meta.resource_version,
    )
