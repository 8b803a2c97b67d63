"""Pod interner: lets the pods of one owner share their equal values.

Values are immutable, so sharing is invisible. Shared values are stored once and compare by identity, which
matters with thousands of pods. The interner also caches the pod that was last admitted from each owner's
template, to speed up creating the next one.
"""

import msgspec
from msgspec.structs import replace

from simulation.kube.limits import OWNERS_REMEMBERED_MAX
from simulation.kube.objects.pod import Pod, PodSpec
from simulation.kube.store.indexes import owner_uid


class PodInterner:
    """The latest pod of each owner."""

    __slots__ = ("_latest", "_made")

    def __init__(self) -> None:
        self._latest: dict[str, Pod] = {}
        self._made: dict[str, tuple[Pod, Pod]] = {}
        """By owner a pod as it was asked for, and as it was created."""

    def share(self, pod: Pod) -> Pod:
        """Return a new pod with its sibling's values where they are equal."""
        owner = owner_uid(pod)
        known = self._latest.pop(owner, None) if owner else None
        if known is not None:
            pod = _like(pod, known)
        if owner:
            self._latest[owner] = pod
            if len(self._latest) > OWNERS_REMEMBERED_MAX:
                del self._latest[next(iter(self._latest))]
        return pod

    def made(self, asked: Pod, created: Pod) -> None:
        """Remember what was created when a pod was asked for."""
        owner = owner_uid(asked)
        if owner:
            self._made.pop(owner, None)
            self._made[owner] = (asked, created)
            if len(self._made) > OWNERS_REMEMBERED_MAX:
                del self._made[next(iter(self._made))]

    def made_of(self, asked: Pod) -> Pod | None:
        """Return what was created last of the same template, on the node that is asked for."""
        before, created = self._made.get(owner_uid(asked), (None, None))
        if before is None or created is None:
            return None
        node, old, new = asked.spec.node_name, before.metadata, asked.metadata
        is_same = (
            replace(before.spec, node_name=node) == asked.spec
            and old.labels == new.labels
            and old.annotations == new.annotations
            and old.finalizers == new.finalizers
            and before.status == asked.status
        )
        if not is_same or created.spec.node_name == node:
            return created if is_same else None
        return replace(created, spec=replace(created.spec, node_name=node))


def _like(pod: Pod, other: Pod) -> Pod:
    if pod.spec == other.spec:
        return replace(pod, spec=other.spec)
    if pod.spec.containers is other.spec.containers:
        # It was made of what they share.
        return pod
    mine, theirs = msgspec.structs.astuple(pod.spec), msgspec.structs.astuple(other.spec)
    parts = (b if a == b else a for a, b in zip(mine, theirs, strict=True))
    return replace(pod, spec=PodSpec(*parts))
