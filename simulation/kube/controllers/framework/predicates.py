"""Watch predicates.

Filters watch events so that controllers skip irrelevant pod updates. Fifteen controllers watch pods, and
most pod changes are status updates from a kubelet. Controllers that only care about a pod's lifecycle skip
those updates, and controllers that manage their own pods skip the pods of other owners.
"""

from collections.abc import Callable, Iterable, Mapping

from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_active
from simulation.kube.store.store import Change

KeysOf = Callable[[Change], Iterable[str]]
"""Returns the keys that a change concerns."""
Watching = list[tuple[str, KeysOf]]
"""Controllers by name, each with what it makes of a change."""

CUSTOM_KINDS = "*"
"""Watches every custom kind. Definitions come and go, so these can't be listed in advance."""

_OF_FATE: set[KeysOf] = set()
_OF_OWNER: dict[KeysOf, str] = {}


def skip_status_updates(keys_of: KeysOf) -> KeysOf:
    """Mark a key function as ignoring updates in which a pod stays active and keeps its spec."""
    _OF_FATE.add(keys_of)
    return keys_of


def skip_other_owners(kind: str, keys_of: KeysOf) -> KeysOf:
    """Mark a key function as ignoring pods that another kind of owner controls."""
    _OF_OWNER[keys_of] = kind
    return keys_of


class WatchFilter:
    """Selects the controllers that need to see a watch event."""

    def __init__(self, watches: Mapping[str, Mapping[str, KeysOf]]) -> None:
        self._owning = set(_OF_OWNER.values())
        self._watching: dict[str, Watching] = {}
        self._of_owned: dict[tuple[str, bool], Watching] = {}
        """Who hears of a pod, by the kind of its owner and whether it is a mere report."""
        for name, each in watches.items():
            for kind, keys_of in each.items():
                self._watching.setdefault(kind, []).append((name, keys_of))

    def of(self, change: Change) -> Watching:
        """Return the controllers that a change may affect."""
        watching = self._watching.get(change.kind if change.kind in KINDS.own else CUSTOM_KINDS)
        if watching is None:
            return []
        old, new = change.old, change.new
        pod = new if new is not None else old
        owners = pod.metadata.owner_references if isinstance(pod, Pod) else ()
        if len(owners) != 1 or not owners[0].controller:
            return watching
        if old is not None and old.metadata.owner_references is not owners:
            return watching
        # People may name any kind, which none of these owns.
        kind = owners[0].kind if owners[0].kind in self._owning else ""
        sort = kind, _is_report(old, new)
        if sort not in self._of_owned:
            self._of_owned[sort] = [
                (name, keys_of)
                for name, keys_of in watching
                if _OF_OWNER.get(keys_of, kind) == kind and not (sort[1] and keys_of in _OF_FATE)
            ]
        return self._of_owned[sort]


def _is_report(old: AnyObject | None, new: AnyObject | None) -> bool:
    """Return whether a change leaves a pod active, with the same spec."""
    if not isinstance(old, Pod) or not isinstance(new, Pod):
        return False
    return old.spec is new.spec and is_active(new) and is_active(old)
