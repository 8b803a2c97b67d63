"""Pod counts per controller, grouped by labels and state.

A controller with thousands of pods syncs after every few changes. The counts tell it whether there is work to
do without a scan of its pods. Like an index, they are derived from the pods alone.
"""

from collections.abc import Iterable

from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_active, is_finished, is_ready, is_terminating
from simulation.kube.store.indexes import owner_key

Labels = tuple[tuple[str, str], ...]
PodCategory = tuple[Labels, bool, bool, bool]
"""Labels, and whether a pod is active, ready, and being deleted."""


def labels_of(pod: Pod) -> Labels:
    """Return the labels of a pod as a value that can be looked up."""
    return tuple(sorted(pod.metadata.labels.items()))


def pod_category(pod: Pod) -> PodCategory:
    """Return the category that a pod is counted under."""
    return labels_of(pod), is_active(pod), is_ready(pod), is_terminating(pod)


def _count_alike(old: Pod, new: Pod) -> bool:
    """Tell at a glance that a change is none for its controller, as most are."""
    before, after = old.metadata, new.metadata
    return (
        before.labels is after.labels
        and before.owner_references is after.owner_references
        and before.deletion_timestamp == after.deletion_timestamp
        and (old.status.phase == new.status.phase or is_finished(old) == is_finished(new))
        and is_ready(old) == is_ready(new)
    )


class PodCounts:
    """The number of pods in each category, per controller."""

    __slots__ = ("_counts",)

    def __init__(self) -> None:
        self._counts: dict[str, dict[PodCategory, int]] = {}
        """By the uid of the owner, or by what its namespace's orphans are filed under."""

    def update(self, old: AnyObject | None, new: AnyObject | None) -> None:
        """Follow one change of one pod."""
        if isinstance(old, Pod) and isinstance(new, Pod) and _count_alike(old, new):
            return
        before = (owner_key(old), pod_category(old)) if isinstance(old, Pod) else None
        after = (owner_key(new), pod_category(new)) if isinstance(new, Pod) else None
        if before == after:
            return
        if before is not None:
            self._add(*before, -1)
        if after is not None:
            self._add(*after, 1)

    def _add(self, owner: str, sort: PodCategory, number: int) -> None:
        counts = self._counts.setdefault(owner, {})
        counts[sort] = counts.get(sort, 0) + number
        if not counts[sort]:
            del counts[sort]
            if not counts:
                del self._counts[owner]

    def of(
        self, owner: str, instead: Iterable[tuple[AnyObject | None, AnyObject | None]] = ()
    ) -> dict[PodCategory, int]:
        """Return how many pods of each sort an owner has.

        instead: pairs of a pod as it is and as it shall be counted.
        """
        counts = dict(self._counts.get(owner, ()))
        for counted, known in instead:
            for pod, number in ((counted, -1), (known, 1)):
                if isinstance(pod, Pod) and owner_key(pod) == owner:
                    sort = pod_category(pod)
                    counts[sort] = counts.get(sort, 0) + number
        return {sort: count for sort, count in counts.items() if count}

    def owners(self) -> list[str]:
        """Return the keys in PODS_BY_OWNER that have pods, sorted."""
        return sorted(self._counts)

    def as_plain(self) -> dict[str, dict[PodCategory, int]]:
        """Return the contents in a comparable form, for the law that they equal a rebuild."""
        return self._counts
