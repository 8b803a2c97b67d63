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
"""The first of the range that Services get their addresses from."""
LOOK_PERIOD: Duration = 10 * SECOND
PURPOSE = "kubernetes-service/look"
OURS = ("EndpointSlice", "Service")
RESTORED = Reason("kubernetes-service-restored")
LISTED = Reason("kubernetes-service-listed")


def service() -> Service:
    """Return the Service as an API server creates it."""
    labels = {"component": "apiserver", "provider": "kubernetes"}
    ports = (ServicePort(443, "https", target_port=API_PORT),)
    meta = ObjectMeta(name="kubernetes", namespace="default", labels=labels)
    spec = ServiceSpec(ports=ports, cluster_ip=ADDRESS)
    made = with_defaults(Service(metadata=meta, spec=spec))
    assert isinstance(made, Service), f"defaults made a {type(made).__name__} of a Service"
    return made


def build_endpoint_slice(addresses: list[str]) -> EndpointSlice:
    """Return the Service's EndpointSlice, with an API server at each address."""
    labels = {SERVICE_NAME_LABEL: "kubernetes"}
    meta = ObjectMeta(name="kubernetes", namespace="default", labels=labels)
    ready = EndpointConditions(ready=True)
    every = tuple(Endpoint((address,), ready) for address in addresses)
    ports = (EndpointPort("https", API_PORT),)
    return EndpointSlice(meta, "discovery.k8s.io/v1", endpoints=every, ports=ports)


def on_change(cluster: "ApiCluster", change: Change) -> None:
    """Schedule a reconciliation if a committed change affects the Service."""
    is_lost = change.new is None and change.key == KEY and change.kind in OURS
    if is_lost or _adds_or_removes_a_server(cluster, change):
        _look_later(cluster)


def _adds_or_removes_a_server(cluster: "ApiCluster", change: Change) -> bool:
    if change.kind != "Node" or (change.old is not None and change.new is not None):
        return False
    node = change.either
    assert isinstance(node, Node), f"{node} is no Node"
    # While a cluster is being created there are no endpoints yet, and they will be right.
    is_born = cluster.store.get(EndpointSlice, KEY) is not None
    return is_born and "control-plane" in node_roles(node)


def _look_later(cluster: "ApiCluster") -> None:
    due = (cluster.now // LOOK_PERIOD + 1) * LOOK_PERIOD
    cluster.timeline.at(due, PURPOSE, KEY, (), Phase.API)


def reconcile(cluster: "ApiCluster", event: Event) -> None:
    """Restore the Service and its endpoints, retrying until they are correct."""
    writes = _wanted(cluster)
    if not writes:
        return
    servers = [name for name in cluster.control_plane() if cluster.api.can_write_from(name)]
    if servers:
        reply = Reply("api/ignored", KEY)
        cluster.api.send(cluster, "kube-apiserver", servers[0], writes, reply)
    _look_later(cluster)


def _wanted(cluster: "ApiCluster") -> tuple[Write, ...]:
    writes = []
    if cluster.store.get(Service, KEY) is None:
        writes.append(Write("create", service(), RESTORED))
    addresses = [cluster.machines[name].address for name in cluster.control_plane()]
    wanted, there = build_endpoint_slice(addresses), cluster.store.get(EndpointSlice, KEY)
    if there is None:
        writes.append(Write("create", wanted, RESTORED))
    elif there.endpoints != wanted.endpoints:
        changed = msgspec.structs.replace(there, endpoints=wanted.endpoints)
        writes.append(Write("patch", changed, LISTED, ("endpoints",)))
    return tuple(writes)


HANDLERS = {PURPOSE: reconcile}
