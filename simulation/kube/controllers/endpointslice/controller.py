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
from simulation.kube.controllers.framework.workqueue import NAMESPACE_KEY_PREFIX
from simulation.kube.objects.meta import ObjectMeta, OwnerReference
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import (
    Endpoint,
    EndpointConditions,
    EndpointPort,
    EndpointSlice,
    ObjectReference,
    Service,
    ServicePort,
)
from simulation.kube.rules.pods import is_finished, is_ready, is_sidecar, is_terminating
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

RESERVED_LABELS = (SERVICE_NAME_LABEL, SLICE_MANAGED_BY_LABEL, HEADLESS_LABEL)
"""Labels that the controller sets itself and never copies from the Service."""
PREFER_CLOSE_VALUES = ("PreferClose", "PreferSameZone", "PreferSameNode")
"""The trafficDistribution values that produce topology hints."""
_IS_READY = attrgetter("conditions.ready")


def _keys_for_pod(change: Change) -> Iterable[str]:
    old, new = change.old, change.new
    if isinstance(old, Pod) and isinstance(new, Pod) and _is_endpoint_unchanged(old, new):
        return ()
    return (NAMESPACE_KEY_PREFIX + change.new_or_old.metadata.namespace,)


def _is_endpoint_unchanged(old: Pod, new: Pod) -> bool:
    """Return whether a pod update leaves its endpoint unchanged."""
    return (
        old.status.pod_ip == new.status.pod_ip
        and old.spec.node_name == new.spec.node_name
        and is_ready(old) == is_ready(new)
        and is_finished(old) == is_finished(new)
        and is_terminating(old) == is_terminating(new)
        and old.metadata.labels == new.metadata.labels
    )


def _keys_for_slice(change: Change) -> Iterable[str]:
    """Return the Service of a slice that another client has changed or deleted."""
    if change.by == EndpointSliceController.name:
        return ()
    return [
        service_of_slice(each) for each in (change.old, change.new) if each and is_managed(each)
    ]


def _managed_slices(view: View, service: str) -> list[EndpointSlice]:
    return [each for each in view.by(SLICES_BY_SERVICE, service) if is_managed(each)]


class EndpointSliceController:
    """Publishes the addresses of each Service's pods."""

    name = "endpointslice"
    watches = {
        "EndpointSlice": _keys_for_slice,
        "Service": lambda change: (change.key,),
        "Pod": _keys_for_pod,
    }

    def reconcile(self, key: str, view: View, now: Instant, ctx: SyncContext) -> SyncResult:
        """Sync one Service's slices, or those of every Service in a namespace where a pod changed."""
        if key.startswith(NAMESPACE_KEY_PREFIX):
            writes = tuple(_sync_namespace(key.removeprefix(NAMESPACE_KEY_PREFIX), view, ctx))
            causes = tuple(find_cause(each, view, ctx.causes) for each in writes)
            return SyncResult((writes,), causes=causes)
        service = view.get(Service, key)
        if service is None:
            orphaned_slices = _managed_slices(view, key)
            because = Reason("endpoints-dropped", {"service": key})
            return SyncResult((tuple(Write("delete", each, because) for each in orphaned_slices),))
        if not service.spec.selector:
            return SyncResult()
        slices = _managed_slices(view, key)
        changes = reconcile_slices(slices, _desired_endpoints(service, view, slices))
        return SyncResult(
            ((*_slice_writes(service, slices, changes), *_label_patches(service, slices, changes)),)
        )


def _sync_namespace(namespace: str, view: View, ctx: SyncContext) -> list[Write]:
    """Sync every Service in a namespace against the pods that changed since the last sync."""
    namespace_cache = ctx.cache.get(namespace)
    if not isinstance(namespace_cache, NamespaceCache):
        namespace_cache = ctx.cache[namespace] = NamespaceCache(namespace)
    pods = {name: view.get(Pod, f"{namespace}/{name}") for name in namespace_cache.refresh(view)}
    writes: list[Write] = []
    for service in view.list(Service):
        if service.metadata.namespace == namespace and service.spec.selector:
            writes += _sync_service(service, pods, view, namespace_cache)
    return writes


def _sync_service(
    service: Service, pods: dict[str, Pod | None], view: View, namespace_cache: NamespaceCache
) -> Iterable[Write]:
    """Return the writes for one Service. If it has a cache, only changed and pending pods are checked."""
    namespace = service.metadata.namespace
    key = f"{namespace}/{service.metadata.name}"
    cache = namespace_cache.services.get(key)
    if cache is None:
        slices = _managed_slices(view, key)
        cache = ServiceCache(slices)
        # The cache holds one slice for each pod, so it can't be used until any duplicates are removed.
        if cache.has_no_duplicates:
            namespace_cache.services[key] = cache
        changes = reconcile_slices(slices, _desired_endpoints(service, view, slices))
    else:
        desired_endpoints = {}
        pending = {
            name: pods[name] if name in pods else view.get(Pod, f"{namespace}/{name}")
            for name in cache.pending_pods
        }
        for name, pod in (pending | pods).items():
            desired = _desired_endpoint(service, pod, view)
            if desired is not None or name in cache.slice_by_pod:
                desired_endpoints[name] = desired
        if not desired_endpoints and not cache.is_dirty:
            return ()
        affected_slices = {
            cache.slice_by_pod[each] for each in desired_endpoints if each in cache.slice_by_pod
        }
        slices = _managed_slices(view, key)
        changes = reconcile_slices(slices, desired_endpoints, affected_slices)
    # These writes may fail, and the pods may never change again, so check them in the next sync too.
    cache.pending_pods = dict.fromkeys(changes.changed_pods)
    cache.is_dirty = bool(changes.to_write or changes.to_delete)
    return _slice_writes(service, slices, changes)


def _desired_endpoints(
    service: Service, view: View, slices: list[EndpointSlice]
) -> dict[str, DesiredEndpoint | None]:
    """Return the desired endpoint of every selected pod, and None for each listed pod that must be removed."""
    desired_endpoints: dict[str, DesiredEndpoint | None] = {
        endpoint_pod_name(endpoint): None for each in slices for endpoint in each.endpoints
    }
    for pod in view.by(PODS_BY_NAMESPACE, service.metadata.namespace):
        desired = _desired_endpoint(service, pod, view)
        if desired is not None:
            desired_endpoints[pod.metadata.name] = desired
    return desired_endpoints


def _desired_endpoint(service: Service, pod: Pod | None, view: View) -> DesiredEndpoint | None:
    """Return a pod's desired endpoint, or None if the Service shouldn't list it.

    Ports are resolved per pod, because a named port can have a different number in each template.
    """
    if pod is None or not (service.spec.selector or {}).items() <= pod.metadata.labels.items():
        return None
    endpoints = build_endpoints(service, [pod], view)
    return DesiredEndpoint(_endpoint_ports(service, pod), endpoints[0]) if endpoints else None


def _slice_writes(
    service: Service, slices: list[EndpointSlice], changes: SliceChanges
) -> list[Write]:
    writes = []
    emptied_names = {each.metadata.name for each in changes.to_delete}
    kept_slices = (each for each in slices if each.metadata.name not in emptied_names)
    ready = sum(_count_ready(each.endpoints) for each in kept_slices) if changes.to_write else 0
    for each in changes.to_write:
        current, chunk = each.slice, each.endpoints
        ready_before = _count_ready(current.endpoints) if current is not None else 0
        ready_delta = _count_ready(chunk) - ready_before
        ready += ready_delta
        because = _write_reason(service, ready_delta, ready)
        if current is None:
            writes.append(Write("create", _new_slice(service, chunk, each.ports), because))
        else:
            meta = replace(current.metadata, labels=_slice_labels(service))
            new = replace(current, metadata=meta, endpoints=chunk, ports=each.ports)
            # Writing labels triggers a check of the object's size, so skip them if they haven't changed.
            labels = () if meta.labels == current.metadata.labels else ("metadata.labels",)
            writes.append(Write("patch", new, because, ("endpoints", "ports", *labels)))
    delete_reason = Reason("endpoints-dropped", {"service": service.metadata.name})
    return writes + [Write("delete", each, delete_reason) for each in changes.to_delete]


def _label_patches(
    service: Service, slices: list[EndpointSlice], changes: SliceChanges
) -> list[Write]:
    """Copy a Service's labels to the slices that have no other changes."""
    already_written = [each.slice for each in changes.to_write] + changes.to_delete
    labels = _slice_labels(service)
    because = Reason("endpoints-noted", {"service": service.metadata.name})
    return [
        Write(
            "patch",
            replace(each, metadata=replace(each.metadata, labels=labels)),
            because,
            ("metadata.labels",),
        )
        for each in slices
        if each not in already_written and each.metadata.labels != labels
    ]


def _slice_labels(service: Service) -> dict[str, str]:
    """Return the labels of a Service's slices (setEndpointSliceLabels)."""
    meta = service.metadata
    copied_labels = {
        name: value for name, value in meta.labels.items() if name not in RESERVED_LABELS
    }
    headless = {HEADLESS_LABEL: ""} if service.spec.cluster_ip in ("", "None") else {}
    return {
        **copied_labels,
        **headless,
        SERVICE_NAME_LABEL: meta.name,
        SLICE_MANAGED_BY_LABEL: MANAGED_BY,
    }


def _write_reason(service: Service, ready_delta: int, ready: int) -> Reason:
    """Return the reason for a slice's change. `ready` counts the endpoints in all of the Service's slices."""
    key = "endpoints-noted"
    if ready_delta:
        key = "endpoints-lost" if ready_delta < 0 else "endpoints-listed"
    params: dict[str, str | int] = {"service": service.metadata.name, "ready": ready}
    return Reason(key, params)


@memoize_by_identity
def _count_ready(endpoints: tuple[Endpoint, ...]) -> int:
    """Count the ready endpoints. Memoized, because the next sync reads the tuple that this one wrote."""
    return sum(map(bool, map(_IS_READY, endpoints)))


def build_endpoints(service: Service, pods: list[Pod], view: View) -> list[Endpoint]:
    """Return the endpoints of the pods that a Service selects."""
    selector = service.spec.selector or {}
    endpoints = []
    for pod in pods:
        is_selected = selector.items() <= pod.metadata.labels.items()
        if is_selected and should_be_in_endpoints(pod):
            node = view.get(Node, pod.spec.node_name)
            if node is None and not service.spec.publish_not_ready_addresses:
                # The pod's Node was deleted, so the pod garbage collector will remove the pod too.
                continue
            zone = node.metadata.labels.get(ZONE_LABEL) if node is not None else None
            endpoints.append(pod_to_endpoint(service, pod, zone))
    return endpoints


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
        addresses=_addresses(pod),
        conditions=EndpointConditions(ready, serving, terminating),
        target_ref=ObjectReference(
            "Pod", pod.metadata.namespace, pod.metadata.name, pod.metadata.uid
        ),
        node_name=pod.spec.node_name or None,
        zone=zone,
        rest={**_hostname(service, pod), **(_topology_hints(service, pod, zone) if ready else {})},
    )


def _addresses(pod: Pod) -> tuple[str, ...]:
    """Return the pod's IPs in the same family as its primary IP. A slice holds only one family."""
    is_v6 = ":" in pod.status.pod_ip
    same_family_ips = tuple(each.ip for each in pod.status.pod_ips if (":" in each.ip) is is_v6)
    return same_family_ips or (pod.status.pod_ip,)


def _hostname(service: Service, pod: Pod) -> dict[str, str]:
    """Return the endpoint's hostname field, if the pod's subdomain is this Service."""
    hostname, subdomain = pod.spec.rest.get("hostname"), pod.spec.rest.get("subdomain")
    has_hostname = hostname and subdomain == service.metadata.name
    return {"hostname": str(hostname)} if has_hostname else {}


def _topology_hints(service: Service, pod: Pod, zone: str | None) -> dict[str, Any]:
    """Return the zone and node hints for a ready endpoint (endpointslice/trafficdist)."""
    distribution = service.spec.rest.get("trafficDistribution")
    if distribution not in PREFER_CLOSE_VALUES:
        return {}
    hints = {}
    if distribution == "PreferSameNode":
        hints["forNodes"] = [{"name": pod.spec.node_name}]
    if zone:
        hints["forZones"] = [{"name": zone}]
    return {"hints": hints} if hints else {}


def _endpoint_ports(service: Service, pod: Pod | None) -> Ports:
    """Resolve a Service's target ports for a pod, skipping named ports that the pod doesn't have."""
    numbers = ((port, find_target_port(port, pod)) for port in service.spec.ports)
    return tuple(
        EndpointPort(port.name, number, port.protocol, port.app_protocol)
        for port, number in numbers
        if number is not None
    )


def find_target_port(port: ServicePort, pod: Pod | None) -> int | None:
    """Return the pod's port number that a Service port targets."""
    target = port.target_port
    if target is None or target == 0:
        return port.port
    if isinstance(target, int):
        return target
    if pod is None:
        return None
    sidecars = [each for each in pod.spec.init_containers if is_sidecar(each)]
    for container in (*pod.spec.containers, *sidecars):
        for each in container.ports:
            if each.name == target and each.protocol == port.protocol:
                return each.container_port
    return None


def _new_slice(service: Service, chunk: tuple[Endpoint, ...], ports: Ports) -> EndpointSlice:
    meta = service.metadata
    owner = OwnerReference(
        api_version="v1",
        kind="Service",
        name=meta.name,
        uid=meta.uid,
        controller=True,
        block_owner_deletion=True,
    )
    return EndpointSlice(
        api_version="discovery.k8s.io/v1",
        metadata=ObjectMeta(
            generate_name=f"{meta.name}-",
            namespace=meta.namespace,
            labels=_slice_labels(service),
            owner_references=(owner,),
        ),
        endpoints=chunk,
        ports=ports,
    )
