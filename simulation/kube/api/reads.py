"""Object reads: lists and gets objects of any kind, including those that aren't in the store.

Some objects are built on request: Events come from a log, Endpoints are derived from EndpointSlices, Leases are
renewed by silent writes, and every namespace has a quota that isn't stored.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING, Any
from zlib import crc32

from simulation.kernel.units import SECOND
from simulation.kube.api.admission import lab_quota
from simulation.kube.api.rbac import authorizer
from simulation.kube.api.rbac.bootstrap_policy import BINDING, ROLE
from simulation.kube.api.virtual import gateway_status, service_cidrs
from simulation.kube.api.virtual.config_maps import built_in_config_maps
from simulation.kube.api.virtual.versions import version_at
from simulation.kube.objects.config import Event, Lease, Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.objects.service import EndpointPort, EndpointSlice, ObjectReference, Service
from simulation.kube.rules.names import generate_uid
from simulation.kube.store.events import EventRow
from simulation.kube.store.indexes import SERVICE_NAME_LABEL
from simulation.machines.links import INTERNET

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

HEADLESS_LABEL = "service.kubernetes.io/headless"
ENDPOINTS_MANAGER = {"endpoints.kubernetes.io/managed-by": "endpoint-controller"}
VIRTUAL_KINDS = (
    *("ClusterRole", "ClusterRoleBinding", "ComponentStatus", "ConfigMap", "Endpoints", "Event"),
    *("Gateway", "GatewayClass", "HTTPRoute", "IPAddress", "Lease", "ResourceQuota"),
    "ServiceCIDR",
)
"""Kinds that have objects beyond those in the store."""
NANOSECONDS_PER_MS = 1_000_000
HEALTH_PORTS = {"controller-manager": 10257, "scheduler": 10259}
"""The health check ports of an API server's local components (pkg/controlplane/instance.go)."""


def list_kind(cluster: ApiCluster, kind: str) -> list[AnyObject]:
    """Return all objects of a kind, sorted by namespace and name."""
    if kind == "Event":
        rows = cluster.events.rows(cluster.now)
        names = _event_names(rows, cluster.calendar.unix_of(0))
        logged_events = [
            build_event(row, name, generate_uid(cluster.dice, kind, row.namespace, name, 0))
            for row, name in zip(rows, names, strict=True)
        ]
        return [*logged_events, *cluster.store.list(Event)]
    if kind in _VIRTUAL_LISTERS:
        return _VIRTUAL_LISTERS[kind](cluster)
    if kind in (ROLE, BINDING):
        return list(authorizer.list_cluster_rbac(cluster, kind).values())
    if kind == "ResourceQuota":
        stored = {key_of(each): each for each in cluster.store.list(ResourceQuota)}
        built_in = {key_of(each): each for each in lab_quota.list_quotas(cluster)}
        return [(built_in | stored)[key] for key in sorted(built_in | stored)]
    if kind == "Lease":
        return sorted(
            [*cluster.store.list(Lease), *cluster.compute_leases()],
            key=lambda each: (each.metadata.namespace, each.metadata.name),
        )
    return cluster.store.list(kind)


def lookup_object(cluster: ApiCluster, kind: str, namespace: str, name: str) -> AnyObject | None:
    """Return one object, or None. The namespace is empty for cluster-scoped kinds."""
    if kind in VIRTUAL_KINDS:
        for each in list_kind(cluster, kind):
            if (each.metadata.namespace, each.metadata.name) == (namespace, name):
                return each
        return None
    return cluster.store.get(kind, f"{namespace}/{name}" if namespace else name)


def lookup_by_key(cluster: ApiCluster, kind: str, key: str) -> AnyObject | None:
    """Return the object with a key ("namespace/name", or only a name), or None."""
    namespace, _, name = key.rpartition("/")
    return lookup_object(cluster, kind, namespace, name)


def lookup_virtual(cluster: ApiCluster, kind: str, key: str, verb: str) -> AnyObject | None:
    """Return an object that exists without being stored, if the verb can change it."""
    # The holder of a lease recreates it at its next heartbeat.
    can_change = kind in (ROLE, BINDING, "ConfigMap", "ServiceCIDR") or (
        kind == "Lease" and verb == "delete"
    )
    return lookup_by_key(cluster, kind, key) if can_change else None


def _event_names(rows: list[EventRow], start_time: int) -> list[str]:
    """Return a name for each event: its object's name plus the nanosecond of its first occurrence.

    Many events share a millisecond, so the nanoseconds come from a hash of the event.

    start_time: the lab's start time, in seconds since 1970.
    """
    used_names: set[str] = set()
    names = []
    for row in rows:
        identity = f"{row.kind} {row.uid} {row.reason} {row.source} {row.message}"
        millisecond = start_time * SECOND + row.first
        fraction = crc32(identity.encode()) % NANOSECONDS_PER_MS
        nanosecond = millisecond * NANOSECONDS_PER_MS + fraction
        while (name := f"{row.name}.{nanosecond:x}") in used_names:
            nanosecond += 1
        used_names.add(name)
        names.append(name)
    return names


def build_event(row: EventRow, name: str = "", uid: str = "") -> Event:
    """Return an entry of the event log as the API shows it."""
    namespace = row.namespace or "default"
    return Event(
        metadata=ObjectMeta(
            name=name,
            namespace=namespace,
            uid=uid,
            creation_timestamp=row.first,
            resource_version=version_at(row.last, row.count),
        ),
        involved_object=ObjectReference(row.kind, row.namespace, row.name, row.uid),
        type=row.type,
        reason=row.reason,
        message=row.message,
        source={"component": row.source, **({"host": row.host} if row.host else {})},
        count=row.count,
        first_timestamp=row.first,
        last_timestamp=row.last,
        reporting_component=row.source,
    )


def _endpoints(cluster: ApiCluster) -> list[AnyObject]:
    """Return the Endpoints derived from EndpointSlices, plus those that users created."""
    by_key: dict[str, AnyObject] = {}
    subsets: dict[str, dict[str, Any]] = {}
    versions: dict[str, int] = {}
    for each in cluster.store.list(EndpointSlice):
        assert isinstance(each, EndpointSlice)
        key = f"{each.metadata.namespace}/{each.metadata.labels.get(SERVICE_NAME_LABEL, '')}"
        _add_slice(subsets.setdefault(key, {}), each)
        versions[key] = max(versions.get(key, 0), each.metadata.resource_version)
    for service in cluster.store.list(Service):
        key = key_of(service)
        if key in subsets:
            meta = service.metadata
            headless = {HEADLESS_LABEL: ""} if service.spec.cluster_ip in ("", "None") else {}
            endpoints_meta = ObjectMeta(
                name=meta.name,
                namespace=meta.namespace,
                uid=generate_uid(cluster.dice, "Endpoints", meta.namespace, meta.uid, 0),
                labels={**meta.labels, **headless, **ENDPOINTS_MANAGER},
                creation_timestamp=meta.creation_timestamp,
                resource_version=max(meta.resource_version, versions[key]),
            )
            # If a Service has ports, pods that expose none of them aren't its endpoints.
            non_empty = [
                subset
                for subset in subsets[key].values()
                if len(subset) > 1 and (subset["ports"] or not service.spec.ports)
            ]
            rest = {"subsets": non_empty} if non_empty else {}
            by_key[key] = Unsimulated(endpoints_meta, "v1", rest, "Endpoints")
    for stored in cluster.store.list("Endpoints"):
        by_key[key_of(stored)] = stored
    return [by_key[key] for key in sorted(by_key)]


def _config_maps(cluster: ApiCluster) -> list[AnyObject]:
    stored = {key_of(each): each for each in cluster.store.list("ConfigMap")}
    by_key: dict[str, AnyObject] = {**built_in_config_maps(cluster), **stored}
    return [by_key[key] for key in sorted(by_key)]


def _component_statuses(cluster: ApiCluster) -> list[AnyObject]:
    """Return the current health of an API server's local components."""
    server = cluster.api.pick_server(cluster, INTERNET)
    statuses: list[AnyObject] = []
    for name, port in HEALTH_PORTS.items():
        is_healthy = cluster.is_process_running(server, f"kube-{name}")
        if is_healthy:
            message = "ok"
        else:
            message = f'Get "https://127.0.0.1:{port}/healthz": dial tcp 127.0.0.1:{port}: connect: connection refused'
        statuses.append(_component_status(name, is_healthy, message))
    if server:
        has_etcd = cluster.api.can_write_from(server)
        statuses.append(
            _component_status("etcd-0", has_etcd, "ok" if has_etcd else "context deadline exceeded")
        )
    return statuses


def _component_status(name: str, is_healthy: bool, message: str) -> AnyObject:
    condition = {"type": "Healthy", "status": "True" if is_healthy else "False", "message": message}
    return Unsimulated(ObjectMeta(name=name), "v1", {"conditions": [condition]}, "ComponentStatus")


def _add_slice(subsets: dict[str, Any], endpoint_slice: EndpointSlice) -> None:
    """Add the endpoints of a slice to the subset that has the same ports."""
    ports = [
        {"port": port.port, "protocol": port.protocol, **_optional_port_fields(port)}
        for port in endpoint_slice.ports
    ]
    subset = subsets.setdefault(str(ports), {"ports": ports})
    for endpoint in endpoint_slice.endpoints:
        ready = endpoint.conditions.ready is not False
        field = "addresses" if ready else "notReadyAddresses"
        address: dict[str, Any] = {"ip": endpoint.addresses[0]}
        if endpoint.node_name:
            address["nodeName"] = endpoint.node_name
        if endpoint.rest.get("hostname"):
            address["hostname"] = endpoint.rest["hostname"]
        target = endpoint.target_ref
        if target is not None:
            reference = {
                "kind": target.kind,
                "name": target.name,
                "namespace": target.namespace,
                "uid": target.uid,
            }
            address["targetRef"] = {name: text for name, text in reference.items() if text}
        addresses = [*subset.get(field, ()), address]
        subset[field] = sorted(addresses, key=lambda entry: str(entry["ip"]))


def _optional_port_fields(port: EndpointPort) -> dict[str, str]:
    fields = {"name": port.name, "appProtocol": port.app_protocol or ""}
    return {name: text for name, text in fields.items() if text}


_VIRTUAL_LISTERS: dict[str, Callable[[ApiCluster], list[AnyObject]]] = {
    "ComponentStatus": _component_statuses,
    "ConfigMap": _config_maps,
    "Endpoints": _endpoints,
    "Gateway": gateway_status.list_gateways,
    "GatewayClass": gateway_status.list_gateway_classes,
    "HTTPRoute": gateway_status.list_http_routes,
    "IPAddress": service_cidrs.list_ip_addresses,
    "ServiceCIDR": service_cidrs.list_service_cidrs,
}
