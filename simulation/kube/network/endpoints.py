"""Actual state of Service endpoints, as a request from inside the cluster finds them."""

from simulation.kube.network.capacity import allowance_of
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import (
    CONNECT_TIMEOUT,
    REFUSES,
    RESPONDS,
    ROUND_TRIPS,
    UNRESPONSIVE,
    Target,
)
from simulation.kube.network.policies import PacketFilter
from simulation.kube.network.policy_rules import TCP
from simulation.kube.network.routes import INGRESS_NAMESPACE
from simulation.kube.objects.pod import Pod
from simulation.kube.store.indexes import PODS_BY_NAMESPACE
from simulation.machines import machine as hardware

INGRESS_LABELS = {"app.kubernetes.io/name": "ingress-nginx"}
INGRESS_PORTS = (80, 443)
"""The ports of the ingress controllers and their load balancer."""


def ingress_pods(cluster: NetworkCluster) -> list[tuple[str, Pod]]:
    """Return the ingress controller's scheduled pods."""
    return [
        (key, pod)
        for key, pod in cluster.store.by(PODS_BY_NAMESPACE, INGRESS_NAMESPACE)
        if isinstance(pod, Pod)
        and INGRESS_LABELS.items() <= pod.metadata.labels.items()
        and pod.spec.node_name
    ]


def is_ingress_port(cluster: NetworkCluster, key: str, port: int) -> bool:
    """Return whether an ingress controller routes the requests that reach a pod's port."""
    if port not in INGRESS_PORTS or not key.startswith(f"{INGRESS_NAMESPACE}/"):
        return False
    return key in dict(ingress_pods(cluster))


def resolve_target(
    cluster: NetworkCluster,
    machine: str,
    key: str,
    ip: str,
    port: int,
    packet_filter: PacketFilter,
    protocol: str = TCP,
) -> Target:
    """Return the actual state of an endpoint for a request from a machine.

    key: the endpoint's pod as "namespace/name", or empty if the address has no known owner.
    """
    key = key or find_pod_by_ip(cluster, ip)
    pod = cluster.store.get(Pod, key)
    if not isinstance(pod, Pod):
        return Target(key, _address_state(cluster, machine, ip), port=port, address=ip)
    drop_reason = packet_filter.to_pod(pod, port, protocol)
    if drop_reason:
        return Target(key, UNRESPONSIVE, drop_reason=drop_reason, port=port, address=ip)
    node = pod.spec.node_name
    lag = cluster.links.round_trip_lag(machine, node)
    if not cluster.is_up(node) or not cluster.links.can_connect(machine, node):
        return Target(key, UNRESPONSIVE, port=port, address=ip)
    if lag >= CONNECT_TIMEOUT:
        return Target(key, UNRESPONSIVE, port=port, address=ip)
    if not is_serving(cluster, pod, port):
        return Target(key, REFUSES, port=port, address=ip)
    return Target(
        key, RESPONDS, allowance_of(cluster, key, pod), ROUND_TRIPS * lag, port=port, address=ip
    )


def find_pod_by_ip(cluster: NetworkCluster, ip: str) -> str:
    """Return the pod that has an IP address, or an empty string if there is none."""
    for name in sorted(cluster.machines):
        for process in cluster.machines[name].processes.values():
            if process.ip == ip:
                return process.owner_name
    return ""


def _address_state(cluster: NetworkCluster, machine: str, ip: str) -> str:
    """Return how a connection fails if the API has no pod for its address."""
    for name in sorted(cluster.machines):
        host = cluster.machines[name]
        if any(process.ip == ip for process in host.processes.values()):
            return REFUSES if cluster.links.can_connect(machine, name) else UNRESPONSIVE
    return UNRESPONSIVE


def is_serving(cluster: NetworkCluster, pod: Pod, port: int | None = None) -> bool:
    """Return whether a pod is listening on a port, or on any port if none is given."""
    machine = cluster.machines.get(pod.spec.node_name)
    return machine is not None and hardware.is_serving(machine, pod.metadata.uid, cluster.now, port)
