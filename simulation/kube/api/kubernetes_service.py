"""Reconciler for the `kubernetes` Service and its endpoints, which pods use to reach the API.

It runs in every API server, not in the controller manager, so any server that can write does the work. Upstream
reconciles every ten seconds. Here a run is only scheduled after a deletion, or after a control plane node
joins or leaves. Follows pkg/controlplane/controller/kubernetesservice and DefaultEndpointReconcilerInterval in
pkg/controlplane/instance.go.
"""

from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.printing.pods import node_roles
from simulation.kube.api.server import Reply
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.node import Node
from simulation.kube.objects.service import (
    Endpoint,
    EndpointConditions,
    EndpointPort,
    EndpointSlice,
    Service,
    ServicePort,
    ServiceSpec,
)
from simulation.kube.store.indexes import SERVICE_NAME_LABEL
from simulation.kube.store.store import Change
from simulation.kube.store.writes import Write

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

KEY = "default/kubernetes"
API_PORT = 6443
ADDRESS = "10.96.0.1"
"""The first IP address of the service CIDR."""
RECONCILE_INTERVAL: Duration = 10 * SECOND
PURPOSE = "kubernetes-service/look"
MANAGED_KINDS = ("EndpointSlice", "Service")
RESTORED = Reason("kubernetes-service-restored")
LISTED = Reason("kubernetes-service-listed")


def build_service() -> Service:
    """Return the Service as an API server creates it."""
    labels = {"component": "apiserver", "provider": "kubernetes"}
    ports = (ServicePort(443, "https", target_port=API_PORT),)
    meta = ObjectMeta(name="kubernetes", namespace="default", labels=labels)
    spec = ServiceSpec(ports=ports, cluster_ip=ADDRESS)
    defaulted = with_defaults(Service(metadata=meta, spec=spec))
    assert isinstance(defaulted, Service), (
        f"defaulting turned a Service into a {type(defaulted).__name__}"
    )
    return defaulted


def build_endpoint_slice(addresses: list[str]) -> EndpointSlice:
    """Return the Service's EndpointSlice, with an API server at each address."""
    labels = {SERVICE_NAME_LABEL: "kubernetes"}
    meta = ObjectMeta(name="kubernetes", namespace="default", labels=labels)
    ready = EndpointConditions(ready=True)
    endpoints = tuple(Endpoint((address,), ready) for address in addresses)
    ports = (EndpointPort("https", API_PORT),)
    return EndpointSlice(meta, "discovery.k8s.io/v1", endpoints=endpoints, ports=ports)


def on_change(cluster: ApiCluster, change: Change) -> None:
    """Schedule a reconciliation if a committed change affects the Service."""
    is_deleted = change.new is None and change.key == KEY and change.kind in MANAGED_KINDS
    if is_deleted or _adds_or_removes_a_server(cluster, change):
        _schedule_reconcile(cluster)


def _adds_or_removes_a_server(cluster: ApiCluster, change: Change) -> bool:
    if change.kind != "Node" or (change.old is not None and change.new is not None):
        return False
    node = change.new_or_old
    assert isinstance(node, Node), f"{node} is not a Node"
    # During bootstrap the slice doesn't exist yet, and it will be created with the right endpoints.
    has_slice = cluster.store.get(EndpointSlice, KEY) is not None
    return has_slice and "control-plane" in node_roles(node)


def _schedule_reconcile(cluster: ApiCluster) -> None:
    due = (cluster.now // RECONCILE_INTERVAL + 1) * RECONCILE_INTERVAL
    cluster.timeline.at(due, PURPOSE, KEY, (), Phase.API)


def reconcile(cluster: ApiCluster, event: Event) -> None:
    """Restore the Service and its endpoints, retrying until they are correct."""
    writes = _needed_writes(cluster)
    if not writes:
        return
    servers = [name for name in cluster.control_plane() if cluster.api.can_write_from(name)]
    if servers:
        reply = Reply("api/ignored", KEY)
        cluster.api.send(cluster, "kube-apiserver", servers[0], writes, reply)
    _schedule_reconcile(cluster)


def _needed_writes(cluster: ApiCluster) -> tuple[Write, ...]:
    """Return the writes that bring the Service and its EndpointSlice up to date."""
    writes = []
    if cluster.store.get(Service, KEY) is None:
        writes.append(Write("create", build_service(), RESTORED))
    addresses = [cluster.machines[name].address for name in cluster.control_plane()]
    desired, current = build_endpoint_slice(addresses), cluster.store.get(EndpointSlice, KEY)
    if current is None:
        writes.append(Write("create", desired, RESTORED))
    elif current.endpoints != desired.endpoints:
        changed = msgspec.structs.replace(current, endpoints=desired.endpoints)
        writes.append(Write("patch", changed, LISTED, ("endpoints",)))
    return tuple(writes)


HANDLERS = {PURPOSE: reconcile}
