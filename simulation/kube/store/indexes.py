"""Store indexes, such as pods by node and pods by owner.

An index is derived from the objects alone, and an invariant checks that it equals a rebuild.
"""

from collections.abc import Callable
from typing import Any

from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.meta import as_selector
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import EndpointSlice, Service
from simulation.kube.objects.workload import Job, ReplicaSet

"""One kind of object."""


def owner_uid(obj: AnyObject) -> str:
    """Return the UID of an object's controller, or an empty string."""
    for owner in obj.metadata.owner_references:
        if owner.controller:
            return owner.uid
    return ""


def owner_uids(obj: AnyObject | None) -> set[str]:
    """Return the UIDs of all of an object's owners."""
    return {each.uid for each in obj.metadata.owner_references} if obj else set()


def orphans_key(namespace: str) -> str:
    """Return the index key for a namespace's objects that have no controller."""
    return f"orphans/{namespace}"


def owner_key(obj: AnyObject) -> str:
    """Return the controlling owner's UID, or the namespace's orphans key."""
    return owner_uid(obj) or orphans_key(obj.metadata.namespace)


def selector_value(obj: Any) -> str:
    """Return a selector's index key, "namespace label=value", using one label that the selector requires."""
    selector = as_selector(obj.spec.selector)
    label = min(selector.match_labels.items(), default=("", "")) if selector else ("", "")
    return _label_value(obj, label)


def selector_keys(obj: AnyObject) -> list[str]:
    """Return the index keys of the selectors that might match an object."""
    labels = [("", ""), *sorted(obj.metadata.labels.items())]
    return [_label_value(obj, label) for label in labels]


def _label_value(obj: AnyObject, label: tuple[str, str]) -> str:
    key, value = label
    return f"{obj.metadata.namespace} {key}={value}"


SERVICE_NAME_LABEL = "kubernetes.io/service-name"
"""The label that names an EndpointSlice's Service."""
SLICE_MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by"
"""The label that names the controller that manages an EndpointSlice."""


def service_of_slice(obj: AnyObject) -> str:
    """Return the key of an EndpointSlice's Service."""
    name = obj.metadata.labels.get(SERVICE_NAME_LABEL, "")
    return f"{obj.metadata.namespace}/{name}"


EXPOSED = "exposed"


def node_ports_of(service: Service) -> set[int]:
    """Return the node ports that a Service holds, including its health check port."""
    ports = [port.node_port for port in service.spec.ports]
    return {port for port in (*ports, service.spec.rest.get("healthCheckNodePort")) if port}


def exposure(service: Service) -> str:
    """Return EXPOSED if a Service has node ports, and an empty string otherwise."""
    return EXPOSED if node_ports_of(service) else ""


class Index[K: AnyObject]:
    """Groups the objects of one kind by a value computed from each, like a client-go IndexFunc."""

    __slots__ = ("kind", "name", "value_of")

    def __init__(self, name: str, kind: type[K], value_of: Callable[[K], str]) -> None:
        self.name = name
        self.kind = kind.__name__
        self.value_of = value_of


PODS_BY_NODE = Index("pod/node", Pod, lambda pod: pod.spec.node_name or "")
PODS_BY_OWNER = Index("pod/owner", Pod, owner_key)
PODS_BY_NAMESPACE = Index("pod/namespace", Pod, lambda pod: pod.metadata.namespace)
REPLICA_SETS_BY_OWNER = Index("replicaset/owner", ReplicaSet, owner_key)
JOBS_BY_OWNER = Index("job/owner", Job, owner_key)
BY_SELECTOR: dict[str, Index[Any]] = {
    info.kind: Index(f"{info.kind.lower()}/selector", info.struct, selector_value)
    for info in KINDS.values()
    if info.templated and info.owns
}
"""For each kind that adopts dependents, an index of its objects by a label that their selectors require."""
SERVICES_BY_ADDRESS = Index("service/address", Service, lambda service: service.spec.cluster_ip)
SERVICES_BY_EXPOSURE = Index("service/exposure", Service, exposure)
SLICES_BY_SERVICE = Index("slice/service", EndpointSlice, service_of_slice)

_ALL: tuple[Index[Any], ...] = (
    PODS_BY_NODE,
    PODS_BY_OWNER,
    PODS_BY_NAMESPACE,
    REPLICA_SETS_BY_OWNER,
    JOBS_BY_OWNER,
    *BY_SELECTOR.values(),
    SERVICES_BY_ADDRESS,
    SERVICES_BY_EXPOSURE,
    SLICES_BY_SERVICE,
)
INDEXES = {index.name: index for index in _ALL}

BY_KIND: dict[str, tuple[Index[Any], ...]] = {
    kind: tuple(index for index in INDEXES.values() if index.kind == kind)
    for kind in sorted({index.kind for index in INDEXES.values()})
}


def _has_same_index_values(old: AnyObject | None, new: AnyObject | None) -> bool:
    """Cheaply detect a pod update that affects no index, such as a kubelet's status update."""
    if not isinstance(old, Pod) or not isinstance(new, Pod):
        return False
    before, after = old.metadata.owner_references, new.metadata.owner_references
    return old.spec is new.spec and before is after


class Indexes:
    """All indexes over the objects of a store."""

    __slots__ = ("_dependents", "_keys")

    def __init__(self) -> None:
        self._keys: dict[str, dict[str, dict[str, None]]] = {name: {} for name in INDEXES}
        self._dependents: dict[str, set[tuple[str, str]]] = {}

    def update(self, kind: str, key: str, old: AnyObject | None, new: AnyObject | None) -> None:
        """Update the indexes for one changed object."""
        if kind == "Pod" and _has_same_index_values(old, new):
            return
        self._update_dependents((kind, key), owner_uids(old), owner_uids(new))
        for index in BY_KIND.get(kind, ()):
            before = index.value_of(old) if old is not None else None
            after = index.value_of(new) if new is not None else None
            if before == after:
                continue
            buckets = self._keys[index.name]
            if before is not None:
                bucket = buckets[before]
                del bucket[key]
                if not bucket:
                    del buckets[before]
            if after is not None:
                buckets.setdefault(after, {})[key] = None

    def _update_dependents(self, name: tuple[str, str], before: set[str], after: set[str]) -> None:
        for uid in sorted(after - before):
            self._dependents.setdefault(uid, set()).add(name)
        for uid in sorted(before - after):
            self._dependents[uid].remove(name)
            if not self._dependents[uid]:
                del self._dependents[uid]

    def dependents(self, uid: str) -> list[tuple[str, str]]:
        """Return the kind and key of each object that has this owner, sorted."""
        return sorted(self._dependents.get(uid, ()))

    def count(self, name: str, value: str) -> int:
        """Return the number of objects with this value in an index."""
        return len(self._keys[name].get(value, ()))

    def keys(self, name: str, value: str) -> list[str]:
        """Return the sorted keys of the objects with this value in an index."""
        return sorted(self._keys[name].get(value, ()))

    def as_plain(self) -> dict[str, dict[str, list[str]]]:
        """Return the contents in a form that tests can compare with rebuilt indexes."""
        return {
            name: {value: sorted(keys) for value, keys in sorted(buckets.items())}
            for name, buckets in self._keys.items()
        }
