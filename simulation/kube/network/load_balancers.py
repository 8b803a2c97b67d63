"""External load balancers of Services: which nodes they forward to, and the endpoints behind those nodes."""

from collections.abc import Iterator
from contextlib import suppress
from ipaddress import ip_address, ip_network
from itertools import islice

from simulation.kube.limits import BALANCED_NODES_MAX
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.ingress.proxying import USER_ADDRESS
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.network.services import TCP, Backend
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.service import Service
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.store.indexes import SLICES_BY_SERVICE
from simulation.machines.links import INTERNET
from simulation.machines.machine import CONTROL_PLANE


def find_service(cluster: NetworkCluster, address: str) -> Service | None:
    """Return the Service that has an external address. The ingress controllers' address is handled separately."""
    if address == LOAD_BALANCER_ADDRESS or not address[:1].isdigit():
        return None
    for service in cluster.store.list(Service):
        if any(each.ip == address for each in service.status.load_balancer.ingress):
            return service
    return None


def is_local(service: Service) -> bool:
    """Return whether a node passes external connections only to its own pods."""
    spec = service.spec
    return spec.external_traffic_policy == "Local" and any(port.node_port for port in spec.ports)


def node_port_of(service: Service, port: int) -> int:
    """Return the node port behind a TCP port, or 0 if there is none."""
    ports = (each for each in service.spec.ports if (each.protocol, each.port) == (TCP, port))
    return next((each.node_port or 0 for each in ports), 0)


def healthy_workers(cluster: NetworkCluster) -> Iterator[str]:
    """Yield the workers and entry nodes that a load balancer can reach."""
    for name, machine in sorted(cluster.machines.items()):
        if (
            machine.role != CONTROL_PLANE
            and cluster.is_up(name)
            and cluster.links.can_connect(INTERNET, name)
        ):
            yield name


def entry_nodes(cluster: NetworkCluster, service: Service) -> list[str]:
    """Return the nodes that receive a Service's connections. With the Cluster policy, one node represents them all."""
    slices = cluster.store.by(SLICES_BY_SERVICE, key_of(service)) if is_local(service) else ()
    nodes_with_endpoints = {
        endpoint.node_name
        for _, endpoint_slice in slices
        for endpoint in endpoint_slice.endpoints
        if endpoint.conditions.ready is not False
    }
    local_nodes = (
        [name for name in healthy_workers(cluster) if name in nodes_with_endpoints]
        if nodes_with_endpoints
        else []
    )
    return local_nodes[:BALANCED_NODES_MAX] or list(islice(healthy_workers(cluster), 1))


def backends_by_node(
    cluster: NetworkCluster, service: Service, port: int
) -> dict[str, tuple[Backend, ...]]:
    """Return the backends that each entry node forwards a port to, or nothing if user traffic is dropped."""
    if not _admits_users(service):
        return {}
    node_backends = {}
    for node in entry_nodes(cluster, service):
        info = get_service_map(cluster, node).services.get(key_of(service))
        if info is None:
            continue
        backends = {each.number: each.backends for each in info.ports if each.protocol == TCP}
        backends |= {each.port: each.backends for each in info.node_ports}
        if port in backends:
            node_backends[node] = backends[port]
    return node_backends


def _admits_users(service: Service) -> bool:
    ranges = service.spec.rest.get("loadBalancerSourceRanges") or ()
    for cidr in ranges:
        with suppress(ValueError):
            if ip_address(USER_ADDRESS) in ip_network(cidr.strip(), strict=False):
                return True
    return not ranges
