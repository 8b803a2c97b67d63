"""Cluster IP and node port allocator for Services.

Follows pkg/registry/core/service/{ipallocator,portallocator} and storage/alloc.go. Existing allocations are
found through the store's indexes, so a write never scans Services that have none.
"""

from contextlib import suppress
from ipaddress import AddressValueError, IPv4Address, IPv4Network
from typing import TYPE_CHECKING

from msgspec.structs import replace

from simulation.kernel.dice import Dice
from simulation.kube.objects.service import (
    NODE_PORT_SERVICE_TYPES,
    Service,
    ServicePort,
    ServiceSpec,
)
from simulation.kube.rules.unstructured import get_map, get_strings
from simulation.kube.store.indexes import EXPOSED, SERVICES_BY_ADDRESS, SERVICES_BY_EXPOSURE

if TYPE_CHECKING:
    from simulation.kube.store.store import Store


SERVICE_CIDR = IPv4Network("10.96.0.0/12")
"""The range that kubeadm gives an API server."""
NODE_PORTS = range(30086, 32768)
"""The dynamic band of 30000-32767; the first 86 are kept for static choices."""
HEADLESS = "None"
FAMILY, SINGLE, DUAL = "IPv4", "SingleStack", "RequireDualStack"


def validate_ip_families(service: Service) -> list[str]:
    """Return errors for IP families that the cluster lacks. It only has IPv4."""
    spec, rest = service.spec, service.spec.rest
    if spec.type == "ExternalName":
        return []
    families, policy = rest.get("ipFamilies") or [FAMILY], rest.get("ipFamilyPolicy") or SINGLE
    wrong = "Invalid value: "
    if policy == SINGLE and len(families) > 1:
        return [
            f"spec.ipFamilyPolicy: {wrong}\"{SINGLE}\": must be 'RequireDualStack' or "
            "'PreferDualStack' when multiple IP families are specified"
        ]
    if ":" in spec.cluster_ip:
        return [
            f'spec.clusterIPs[0]: {wrong}["{spec.cluster_ip}"]: IPv6 is not configured on this cluster'
        ]
    if spec.cluster_ip == HEADLESS and not spec.selector:
        # Manually managed endpoints may use any address.
        return []
    found = []
    if policy == DUAL:
        text = "this cluster is not configured for dual-stack services"
        found.append(f'spec.ipFamilyPolicy: {wrong}"{DUAL}": {text}')
    return found + [
        f'spec.ipFamilies[{number}]: {wrong}"{each}": not configured on this cluster'
        for number, each in enumerate(families)
        if each != FAMILY
    ]


def check_allocation(service: Service, store: "Store", key: str = "") -> str:
    """Return the error message if a Service can't have the IP address or port that it requests.

    key: the Service's key if it already exists, so that it can keep its allocations.
    """
    spec = service.spec
    if spec.type != "ExternalName" and spec.cluster_ip not in ("", HEADLESS):
        why = _out_of_range(spec.cluster_ip, store) or (
            "provided IP is already allocated" if _is_held(spec.cluster_ip, store, key) else ""
        )
        if why:
            address = spec.cluster_ip
            return f'spec.clusterIPs: Invalid value: ["{address}"]: failed to allocate IP {address}: {why}'
    needs = _needs_node_ports(spec)
    if not needs and not any(port.node_port for port in spec.ports):
        return ""
    taken = _ports_held(store, key)
    for number, port in enumerate(spec.ports):
        if port.node_port in taken:
            where = f"spec.ports[{number}].nodePort"
            return f"{where}: Invalid value: {port.node_port}: provided port is already allocated"
    wanted = [number for number, port in enumerate(spec.ports) if not port.node_port]
    if needs and len(wanted) > len(_free_ports(service, taken)):
        return f"spec.ports[{wanted[-1]}].nodePort: Internal error: failed to allocate a nodePort: range is full"
    return ""


def _needs_node_ports(spec: ServiceSpec) -> bool:
    """Tell whether ports are chosen for those that ask for none (alloc.go, shouldAllocateNodePorts)."""
    if spec.type not in NODE_PORT_SERVICE_TYPES:
        return False
    return (
        spec.type != "LoadBalancer" or spec.rest.get("allocateLoadBalancerNodePorts") is not False
    )


def _free_ports(service: Service, held: set[int]) -> list[int]:
    """Return the node ports that can be given to a Service, in the order of their numbers."""
    asked = {port.node_port for port in service.spec.ports}
    return [port for port in NODE_PORTS if port not in held and port not in asked]


def _out_of_range(text: str, store: "Store") -> str:
    try:
        address = IPv4Address(text)
    except AddressValueError:
        return "the provided network does not match the current range"
    if address not in SERVICE_CIDR:
        is_added = any(address in each for each in _added(store))
        return "" if is_added else "the provided network does not match the current range"
    if address in (SERVICE_CIDR.network_address, SERVICE_CIDR.broadcast_address):
        return (
            f"the provided IP ({address}) is not in the valid range. The range of valid IPs is "
            f"{SERVICE_CIDR}"
        )
    return ""


def _added(store: "Store") -> list[IPv4Network]:
    """Return the ranges that people added by ServiceCIDRs."""
    found = []
    for each in store.list("ServiceCIDR"):
        for cidr in get_strings(get_map(each.rest, "spec"), "cidrs"):
            with suppress(ValueError):
                found.append(IPv4Network(cidr))
    return found


def _is_held(address: str, store: "Store", key: str = "") -> bool:
    return any(each != key for each, _ in store.by(SERVICES_BY_ADDRESS, address))


def _ports_held(store: "Store", key: str = "") -> set[int]:
    exposed = store.by(SERVICES_BY_EXPOSURE, EXPOSED)
    ports = (port for each, other in exposed if each != key for port in other.spec.ports)
    return {port.node_port for port in ports if port.node_port}


def allocate(service: Service, store: "Store", dice: Dice) -> Service:
    """Return a Service with a cluster IP and node ports allocated where it requested none."""
    spec = service.spec
    if spec.type != "ExternalName" and not spec.cluster_ip:
        key = f"{service.metadata.namespace}/{service.metadata.name}"
        spec = replace(spec, cluster_ip=_free_address(store, dice, key))
    if spec.cluster_ip and spec.type != "ExternalName":
        spec = replace(spec, rest={**spec.rest, "clusterIPs": [spec.cluster_ip]})
    if _needs_node_ports(spec) and not all(port.node_port for port in spec.ports):
        spec = replace(spec, ports=_with_node_ports(service, store, dice))
    asked = spec.type == "LoadBalancer" and spec.external_traffic_policy == "Local"
    if asked and not spec.rest.get("healthCheckNodePort"):
        port = _health_port(spec, store, dice)
        spec = replace(spec, rest={**spec.rest, "healthCheckNodePort": port})
    return replace(service, spec=spec)


def _health_port(spec: ServiceSpec, store: "Store", dice: Dice) -> int:
    """Return the port at which a load balancer asks whether a node has pods of a Service."""
    asked = {port.node_port for port in spec.ports} | _ports_held(store)
    free = [port for port in NODE_PORTS if port not in asked]
    return free[dice.below(len(free), "health check port", spec.cluster_ip)]


def _free_address(store: "Store", dice: Dice, key: str) -> str:
    """Return a cluster address from the dynamic band of the range."""
    attempt = 0
    while True:
        number = 256 + dice.below((1 << 16) - 512, "cluster address", key, attempt)
        address = str(SERVICE_CIDR.network_address + number)
        if not _is_held(address, store):
            return address
        attempt += 1


def _with_node_ports(service: Service, store: "Store", dice: Dice) -> tuple[ServicePort, ...]:
    """Give each port that has none one of the free ones; `check_allocation` has seen to it that there are."""
    free = _free_ports(service, _ports_held(store))
    ports = []
    for number, port in enumerate(service.spec.ports):
        if not port.node_port:
            choice = free.pop(dice.below(len(free), "node port", service.metadata.name, number))
            port = replace(port, node_port=choice)
        ports.append(port)
    return tuple(ports)
