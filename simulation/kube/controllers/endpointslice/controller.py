"""EndpointSlice controller.

Keeps a Service's EndpointSlices in sync with the pods that its selector matches. Watches Services, pods and
outside changes to its slices, and writes EndpointSlices. An endpoint is ready when its pod is Ready and not
being deleted. Follows staging/src/k8s.io/endpointslice.
"""

from collections.abc import Iterable
from operator import attrgetter
from typing import Any

from msgspec.structs import replace

from simulation.kernel.memoize import memoize_by_identity
from simulation.kernel.reasons import Reason
from simulation.kernel.units import Instant
from simulation.kube.api.reads import HEADLESS_LABEL
from simulation.kube.controllers.endpointslice.cache import (
    MANAGED_BY,
    NamespaceCache,
    ServiceCache,
    is_managed,
)
from simulation.kube.controllers.endpointslice.causes import find_cause
from simulation.kube.controllers.endpointslice.reconciler import (
    DesiredEndpoint,
    Ports,
    SliceChanges,
    endpoint_pod_name,
    reconcile_slices,
)
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.controllers.framework.workqueue import NAMESPACE
from simulation.kube.objects.meta import ObjectMeta, OwnerReference
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.service import (
    Endpoint,
    EndpointConditions,
    EndpointPort,
    EndpointSlice,
    ObjectReference,
    Service,
    ServicePort,
)
from simulation.kube.rules.pods import is_finished, is_ready, is_terminating
from simulation.kube.rules.zones import ZONE_LABEL
from simulation.kube.store.indexes import (
    PODS_BY_NAMESPACE,
    SERVICE_NAME_LABEL,
    SLICE_MANAGED_BY_LABEL,
    SLICES_BY_SERVICE,
    service_of_slice,
)
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

RESERVED = (SERVICE_NAME_LABEL, SLICE_MANAGED_BY_LABEL, HEADLESS_LABEL)
"""Labels that a slice has of the controller, whatever its Service says."""
NEAR = ("PreferClose", "PreferSameZone", "PreferSameNode")
"""Values of trafficDistribution that keep requests close."""
_IS_READY = attrgetter("conditions.ready")


def _of_pod(change: Change) -> Iterable[str]:
    old, new = change.old, change.new
    if isinstance(old, Pod) and isinstance(new, Pod) and _lead_to_the_same(old, new):
        return ()
    return (NAMESPACE + change.either.metadata.namespace,)


def _lead_to_the_same(old: Pod, new: Pod) -> bool:
    """Tell whether an endpoint is made from the same facts."""
    return (
        old.status.pod_ip == new.status.pod_ip
        and old.spec.node_name == new.spec.node_name
        and is_ready(old) == is_ready(new)
        and is_finished(old) == is_finished(new)
        and is_terminating(old) == is_terminating(new)
        and old.metadata.labels == new.metadata.labels
    )


def _of_slice(change: Change) -> Iterable[str]:
    """Return the Service of a slice that another client has changed or deleted."""
    if change.by == EndpointSliceController.name:
        return ()
    return [
        service_of_slice(each) for each in (change.old, change.new) if each and is_managed(each)
    ]


def _managed_slices(view: View, service: str) -> list[EndpointSlice]:
    return [each for each in view.by(SLICES_BY_SERVICE, service) if is_managed(each)]


class EndpointSliceController:
    """Lists the addresses behind each Service."""

    name = "endpointslice"
    watches = {"EndpointSlice": _of_slice, "Service": lambda change: (change.key,), "Pod": _of_pod}

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Compare the slices there are with the endpoints there should be."""
        if key.startswith(NAMESPACE):
            writes = tuple(_in_namespace(key.removeprefix(NAMESPACE), view, tools))
            causes = tuple(find_cause(each, view, tools.causes) for each in writes)
            return SyncResult((writes,), causes=causes)
        service = view.get(Service, key)
        if service is None:
            gone = _managed_slices(view, key)
            because = Reason("endpoints-dropped", {"service": key})
            return SyncResult((tuple(Write("delete", each, because) for each in gone),))
        if not service.spec.selector:
            return SyncResult()
        slices = _managed_slices(view, key)
        packing = reconcile_slices(slices, _of_all(service, view, slices))
        return SyncResult(
            ((*_writes(service, slices, packing), *_relabelled(service, slices, packing)),)
        )


def _in_namespace(namespace: str, view: View, tools: SyncContext) -> list[Write]:
    """Look at the pods that have changed since the last visit, for each Service that may mean them."""
    listings = tools.kept.get(namespace)
    if not isinstance(listings, NamespaceCache):
        listings = tools.kept[namespace] = NamespaceCache(namespace)
    pods = {name: view.get(Pod, f"{namespace}/{name}") for name in listings.follow(view)}
    writes: list[Write] = []
    for service in view.list(Service):
        if service.metadata.namespace == namespace and service.spec.selector:
            writes += _followed(service, pods, view, listings)
    return writes


def _followed(
    service: Service, pods: dict[str, Pod | None], view: View, listings: NamespaceCache
) -> Iterable[Write]:
    namespace = service.metadata.namespace
    key = f"{namespace}/{service.metadata.name}"
    listing = listings.services.get(key)
    if listing is None:
        slices = _managed_slices(view, key)
        listing = ServiceCache(slices)
        if listing.is_sound:
            listings.services[key] = listing
        packing = reconcile_slices(slices, _of_all(service, view, slices))
    else:
        wanted = {}
        due = {
            name: pods[name] if name in pods else view.get(Pod, f"{namespace}/{name}")
            for name in listing.pods
        }
        for name, pod in (due | pods).items():
            found = _wanted(service, pod, view)
            if found is not None or name in listing.slice_of:
                wanted[name] = found
        if not wanted and not listing.is_due:
            return ()
        touched = {listing.slice_of[each] for each in wanted if each in listing.slice_of}
        slices = _managed_slices(view, key)
        packing = reconcile_slices(slices, wanted, touched)
    listing.pods = dict.fromkeys(packing.pods)
    listing.is_due = bool(packing.filled or packing.emptied)
    return _writes(service, slices, packing)


def _of_all(
    service: Service, view: View, slices: list[EndpointSlice]
) -> dict[str, DesiredEndpoint | None]:
    """Return what is to be listed of all pods, and None for others that are listed."""
    wanted: dict[str, DesiredEndpoint | None] = {
        endpoint_pod_name(e): None for each in slices for e in each.endpoints
    }
    for pod in view.by(PODS_BY_NAMESPACE, service.metadata.namespace):
        found = _wanted(service, pod, view)
        if found is not None:
            wanted[pod.metadata.name] = found
    return wanted


def _wanted(service: Service, pod: Pod | None, view: View) -> DesiredEndpoint | None:
    """Return what is to be listed of a pod, None if the Service does not mean it.

    A named port leads to another number in a pod of another template (endpointslice/reconciler.go).
    """
    if pod is None or not (service.spec.selector or {}).items() <= pod.metadata.labels.items():
        return None
    found = build_endpoints(service, [pod], view)
    return DesiredEndpoint(_ports(service, pod), found[0]) if found else None


def _writes(service: Service, slices: list[EndpointSlice], packing: SliceChanges) -> list[Write]:
    writes = []
    emptied = {each.metadata.name for each in packing.emptied}
    kept = (each for each in slices if each.metadata.name not in emptied)
    ready = sum(_count_ready(each.endpoints) for each in kept) if packing.filled else 0
    for each in packing.filled:
        current, chunk = each.slice, each.endpoints
        gained = _count_ready(chunk) - (
            _count_ready(current.endpoints) if current is not None else 0
        )
        ready += gained
        because = _because(service, gained, ready)
        if current is None:
            writes.append(Write("create", _slice(service, chunk, each.ports), because))
        else:
            meta = replace(current.metadata, labels=_labels(service))
            new = replace(current, metadata=meta, endpoints=chunk, ports=each.ports)
            # Labels may make an object too large, which is looked at each time that they are written.
            labels = () if meta.labels == current.metadata.labels else ("metadata.labels",)
            writes.append(Write("patch", new, because, ("endpoints", "ports", *labels)))
    dropped = Reason("endpoints-dropped", {"service": service.metadata.name})
    return writes + [Write("delete", each, dropped) for each in packing.emptied]


def _relabelled(
    service: Service, slices: list[EndpointSlice], packing: SliceChanges
) -> list[Write]:
    """Hand on the labels of a Service to slices that stay as they are otherwise."""
    others = [each.slice for each in packing.filled] + packing.emptied
    labels = _labels(service)
    because = Reason("endpoints-noted", {"service": service.metadata.name})
    return [
        Write(
            "patch",
            replace(each, metadata=replace(each.metadata, labels=labels)),
            because,
            ("metadata.labels",),
        )
        for each in slices
        if each not in others and each.metadata.labels != labels
    ]


def _labels(service: Service) -> dict[str, str]:
    """Return the labels of a Service's slices (setEndpointSliceLabels)."""
    meta = service.metadata
    given = {name: value for name, value in meta.labels.items() if name not in RESERVED}
    headless = {HEADLESS_LABEL: ""} if service.spec.cluster_ip in ("", "None") else {}
    return {**given, **headless, SERVICE_NAME_LABEL: meta.name, SLICE_MANAGED_BY_LABEL: MANAGED_BY}


def _because(service: Service, gained: int, ready: int) -> Reason:
    """Return the reason for a slice's change. `ready` counts the endpoints in all of the Service's slices."""
    key = "endpoints-noted"
    if gained:
        key = "endpoints-lost" if gained < 0 else "endpoints-listed"
    params: dict[str, str | int] = {"service": service.metadata.name, "ready": ready}
    return Reason(key, params)


@memoize_by_identity
def _count_ready(endpoints: tuple[Endpoint, ...]) -> int:
    """Return how many endpoints are ready; what was written last is what is found next."""
    return sum(map(bool, map(_IS_READY, endpoints)))


def build_endpoints(service: Service, pods: list[Pod], view: View) -> list[Endpoint]:
    """Return the endpoints of the pods that a Service selects."""
    selector = service.spec.selector or {}
    found = []
    for pod in pods:
        selected = selector.items() <= pod.metadata.labels.items()
        if selected and should_be_in_endpoints(pod):
            node = view.get(Node, pod.spec.node_name)
            if node is None and not service.spec.publish_not_ready_addresses:
                # Its Node is deleted; the garbage collector will take the pod as well.
                continue
            zone = node.metadata.labels.get(ZONE_LABEL) if node is not None else None
            found.append(pod_to_endpoint(service, pod, zone))
    return found


def should_be_in_endpoints(pod: Pod, include_terminating: bool = True) -> bool:
    """Return whether a pod is listed as an endpoint, ready or not."""
    if is_finished(pod) or not pod.status.pod_ip:
        return False
    return include_terminating or not is_terminating(pod)


def pod_to_endpoint(service: Service, pod: Pod, zone: str | None = None) -> Endpoint:
    """Convert a pod to an endpoint, with its node's zone if there is one."""
    serving, terminating = is_ready(pod), is_terminating(pod)
    ready = service.spec.publish_not_ready_addresses or (serving and not terminating)
    return Endpoint(
        _addresses(pod),
        EndpointConditions(ready, serving, terminating),
        ObjectReference("Pod", pod.metadata.namespace, pod.metadata.name, pod.metadata.uid),
        pod.spec.node_name or None,
        zone,
        {**_hostname(service, pod), **(_hints(service, pod, zone) if ready else {})},
    )


def _addresses(pod: Pod) -> tuple[str, ...]:
    """Return the pod's addresses of the family of its first one; a slice holds one family only."""
    is_v6 = ":" in pod.status.pod_ip
    same = tuple(each.ip for each in pod.status.pod_ips if (":" in each.ip) is is_v6)
    return same or (pod.status.pod_ip,)


def _hostname(service: Service, pod: Pod) -> dict[str, str]:
    """Return the name that a pod has asked for below the name of its headless Service."""
    hostname, subdomain = pod.spec.rest.get("hostname"), pod.spec.rest.get("subdomain")
    named = hostname and subdomain == service.metadata.name
    return {"hostname": str(hostname)} if named else {}


def _hints(service: Service, pod: Pod, zone: str | None) -> dict[str, Any]:
    """Return from where a ready endpoint is preferred (endpointslice/trafficdist)."""
    wish = service.spec.rest.get("trafficDistribution")
    if wish not in NEAR:
        return {}
    hints = {"forNodes": [{"name": pod.spec.node_name}]} if wish == NEAR[-1] else {}
    if zone:
        hints["forZones"] = [{"name": zone}]
    return {"hints": hints} if hints else {}


def _ports(service: Service, pod: Pod | None) -> Ports:
    """Return the ports that a pod has of those that a Service leads to."""
    numbers = ((port, find_target_port(port, pod)) for port in service.spec.ports)
    return tuple(
        EndpointPort(port.name, number, port.protocol, port.app_protocol)
        for port, number in numbers
        if number is not None
    )


def is_sidecar(container: Container) -> bool:
    """Tell whether an init container keeps running beside the others."""
    return container.restart_policy == "Always"


def find_target_port(port: ServicePort, pod: Pod | None) -> int | None:
    """Return the pod's port number that a Service port targets."""
    target = port.target_port
    if target is None or target == 0:
        return port.port
    if isinstance(target, int):
        return target
    sidecars = [each for each in pod.spec.init_containers if is_sidecar(each)] if pod else []
    for container in (*pod.spec.containers, *sidecars) if pod else ():
        for each in container.ports:
            if each.name == target and each.protocol == port.protocol:
                return each.container_port
    return None


def _slice(service: Service, chunk: tuple[Endpoint, ...], ports: Ports) -> EndpointSlice:
    meta = service.metadata
    owner = OwnerReference("v1", "Service", meta.name, meta.uid, True, True)
    return EndpointSlice(
        api_version="discovery.k8s.io/v1",
        metadata=ObjectMeta(
            generate_name=f"{meta.name}-",
            namespace=meta.namespace,
            labels=_labels(service),
            owner_references=(owner,),
        ),
        endpoints=chunk,
        ports=ports,
    )
