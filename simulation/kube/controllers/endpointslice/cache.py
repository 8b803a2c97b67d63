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
    """Return whether this controller manages a slice. Users can also add slices to a Service."""
    return slice.metadata.labels.get(SLICE_MANAGED_BY_LABEL) == MANAGED_BY


class ServiceCache:
    """Maps the pods of one Service to the slices that list them."""

    def __init__(self, slices: list[EndpointSlice]) -> None:
        self.slice_by_pod: dict[str, str] = {}
        """Maps each pod to the slice that lists it."""
        self.pending_pods: dict[str, None] = {}
        """Pods whose endpoints were out of date in the last sync. They're rechecked until they match."""
        self.is_dirty = False
        """Whether the slices need a sync, because one changed or a write may have been lost."""
        for each in slices:
            self.slice_by_pod.update(
                (endpoint_pod_name(endpoint), each.metadata.name) for endpoint in each.endpoints
            )
        self.has_no_duplicates = len(self.slice_by_pod) == sum(
            len(each.endpoints) for each in slices
        )
        """Whether every pod is listed only once."""


class NamespaceCache:
    """The caches of all Services in a namespace that have been synced."""

    def __init__(self, namespace: str) -> None:
        self._namespace = namespace
        self._version = -1
        self.services: dict[str, ServiceCache] = {}

    def refresh(self, view: View) -> dict[str, None]:
        """Apply the watch events since the last sync, and return the names of the pods that changed."""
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
                self._on_slice_changed(change)
        return pods

    def _on_slice_changed(self, change: Change) -> None:
        key = service_of_slice(change.new_or_old)
        cache = self.services.get(key)
        if cache is None:
            return
        if not all(is_managed(each) for each in (change.old, change.new) if each):
            del self.services[key]
            return
        cache.is_dirty = True
        name = change.new_or_old.metadata.name
        removed, added = _trim_common_ends(_endpoints(change.old), _endpoints(change.new))
        for pod in map(endpoint_pod_name, removed):
            if cache.slice_by_pod.get(pod) == name:
                del cache.slice_by_pod[pod]
        for pod in map(endpoint_pod_name, added):
            if pod in cache.slice_by_pod:
                # The pod is in two slices, which only a full sync can fix.
                del self.services[key]
                return
            cache.slice_by_pod[pod] = name


def _endpoints(slice: AnyObject | None) -> tuple[Endpoint, ...]:
    return slice.endpoints if isinstance(slice, EndpointSlice) else ()


def _trim_common_ends(
    old: tuple[Endpoint, ...], new: tuple[Endpoint, ...]
) -> tuple[tuple[Endpoint, ...], tuple[Endpoint, ...]]:
    """Return both sequences without their common prefix and suffix."""
    min_length = min(len(old), len(new))
    # `compress(count(), flags)` yields the index of each true flag.
    start = next(compress(count(), map(is_not, old, new, strict=False)), min_length)
    suffix_mismatches = map(is_not, reversed(old), reversed(new), strict=False)
    end = min(next(compress(count(), suffix_mismatches), min_length), min_length - start)
    return old[start : len(old) - end], new[start : len(new) - end]


def _zone_of(node: AnyObject | None) -> str | None:
    return node.metadata.labels.get(ZONE_LABEL) if isinstance(node, Node) else None
