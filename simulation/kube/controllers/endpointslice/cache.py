"""Cache of which EndpointSlice lists each pod, so that a sync only checks the pods that changed.

Derived from watch events and kept in the controller manager's memory. Without the cache, the controller
checks all pods and gets the same result.
"""

from itertools import compress, count
from operator import is_not

from simulation.kube.controllers.endpointslice.reconciler import endpoint_pod_name
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.node import Node
from simulation.kube.objects.service import Endpoint, EndpointSlice
from simulation.kube.rules.zones import ZONE_LABEL
from simulation.kube.store.indexes import SLICE_MANAGED_BY_LABEL, service_of_slice
from simulation.kube.store.store import Change
from simulation.kube.store.view import View

MANAGED_BY = "endpointslice-controller.k8s.io"


def is_managed(slice: AnyObject) -> bool:
    """Return whether a slice is this controller's. Users can add their own slices to a Service."""
    return slice.metadata.labels.get(SLICE_MANAGED_BY_LABEL) == MANAGED_BY


class ServiceCache:
    """Maps the pods of one Service to the slices that list them."""

    def __init__(self, slices: list[EndpointSlice]) -> None:
        self.slice_of: dict[str, str] = {}
        """Pod to the slice that names it."""
        self.pods: dict[str, None] = {}
        """What an earlier visit found wrong: it is looked at until it is found right."""
        self.is_due = False
        """Whether there is a slice to look at: it has changed, or its writes may have got lost."""
        for each in slices:
            self.slice_of.update((endpoint_pod_name(e), each.metadata.name) for e in each.endpoints)
        self.is_sound = len(self.slice_of) == sum(len(each.endpoints) for each in slices)
        """Whether no two slices name the same pod."""


class NamespaceCache:
    """The caches of all Services in a namespace that have been synced."""

    def __init__(self, namespace: str) -> None:
        self._namespace = namespace
        self._version = -1
        self.services: dict[str, ServiceCache] = {}

    def follow(self, view: View) -> dict[str, None]:
        """Take over what the watch has brought since the last visit; name the pods that changed."""
        changes = view.changes_since(self._version) if self._version >= 0 else None
        self._version = view.version
        pods: dict[str, None] = {}
        if changes is None:
            self.services.clear()
        for change in changes or ():
            if change.kind == "Node":
                if _zone_of(change.old) != _zone_of(change.new):
                    self.services.clear()
                continue
            namespace, _, name = change.key.partition("/")
            if namespace != self._namespace:
                continue
            if change.kind == "Pod":
                pods[name] = None
            elif change.kind == "Service":
                self.services.pop(change.key, None)
            elif change.kind == "EndpointSlice":
                self._slice_changed(change)
        return pods

    def _slice_changed(self, change: Change) -> None:
        key = service_of_slice(change.either)
        listing = self.services.get(key)
        if listing is None:
            return
        if not all(is_managed(each) for each in (change.old, change.new) if each):
            del self.services[key]
            return
        listing.is_due = True
        name = change.either.metadata.name
        gone, new = _differing(_endpoints(change.old), _endpoints(change.new))
        for pod in map(endpoint_pod_name, gone):
            if listing.slice_of.get(pod) == name:
                del listing.slice_of[pod]
        for pod in map(endpoint_pod_name, new):
            if pod in listing.slice_of:
                # Two slices name it: that takes a look at all.
                del self.services[key]
                return
            listing.slice_of[pod] = name


def _endpoints(slice: AnyObject | None) -> tuple[Endpoint, ...]:
    return slice.endpoints if isinstance(slice, EndpointSlice) else ()


def _differing(
    old: tuple[Endpoint, ...], new: tuple[Endpoint, ...]
) -> tuple[tuple[Endpoint, ...], tuple[Endpoint, ...]]:
    """Return two lists without what they begin and end with alike."""
    least = min(len(old), len(new))
    start = next(compress(count(), map(is_not, old, new)), least)
    ends = map(is_not, reversed(old), reversed(new))
    end = min(next(compress(count(), ends), least), least - start)
    return old[start : len(old) - end], new[start : len(new) - end]


def _zone_of(node: AnyObject | None) -> str | None:
    return node.metadata.labels.get(ZONE_LABEL) if isinstance(node, Node) else None
