"""Cluster IP and node port allocator for Services.

Follows pkg/registry/core/service/{ipallocator,portallocator} and storage/alloc.go. Existing allocations are
found through the store's indexes, so a write never scans Services that have none.
"""

from contextlib import suppress
from ipaddress import AddressValueError, IPv4Address, IPv4Network
from typing import TYPE_CHECKING

from msgspec.structs import replace

from simulation.kernel.dice import Dice
from simulation.kube.api.validation.services import (
    NODE_PORT_MAX,
    NODE_PORT_MIN,
    NODE_PORT_RANGE_MESSAGE,
)
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.service import (
    NODE_PORT_SERVICE_TYPES,
    Service,
    ServicePort,
    ServiceSpec,
)
from simulation.kube.rules.unstructured import get_map, get_strings
from simulation.kube.store.indexes import (
    EXPOSED,
    SERVICES_BY_ADDRESS,
    SERVICES_BY_EXPOSURE,
    node_ports_of,
)

if TYPE_CHECKING:
    from simulation.kube.store.store import Store


SERVICE_CIDR = IPv4Network("10.96.0.0/12")
"""kubeadm's default service CIDR."""
NODE_PORTS = range(30086, 32768)
"""The dynamic band of 30000-32767. The first 86 ports are reserved for static assignment."""
HEADLESS = "None"
FAMILY, SINGLE_STACK, REQUIRE_DUAL_STACK = "IPv4", "SingleStack", "RequireDualStack"


def validate_ip_families(service: Service) -> list[str]:
    """Return errors for IP families that the cluster lacks. It only has IPv4."""
    spec, rest = service.spec, service.spec.rest
    if spec.type == "ExternalName":
        return []
    families = rest.get("ipFamilies") or [FAMILY]
    policy = rest.get("ipFamilyPolicy") or SINGLE_STACK
    invalid_prefix = "Invalid value: "
    if policy == SINGLE_STACK and len(families) > 1:
        return [
            f"spec.ipFamilyPolicy: {invalid_prefix}\"{SINGLE_STACK}\": must be 'RequireDualStack' or "
            "'PreferDualStack' when multiple IP families are specified"
        ]
    if ":" in spec.cluster_ip:
        return [
            f'spec.clusterIPs[0]: {invalid_prefix}["{spec.cluster_ip}"]: IPv6 is not configured on this cluster'
        ]
    if spec.cluster_ip == HEADLESS and not spec.selector:
        # Manually managed endpoints may use any address.
        return []
    errors = []
    if policy == REQUIRE_DUAL_STACK:
        text = "this cluster is not configured for dual-stack services"
        errors.append(f'spec.ipFamilyPolicy: {invalid_prefix}"{REQUIRE_DUAL_STACK}": {text}')
    return errors + [
        f'spec.ipFamilies[{index}]: {invalid_prefix}"{each}": not configured on this cluster'
        for index, each in enumerate(families)
        if each != FAMILY
    ]


def check_allocation(service: Service, store: Store, key: str = "") -> str:
    """Return the error message if a Service can't have the IP address or port that it requests.

    key: the Service's key if it already exists, so that it can keep its allocations.
    """
    spec = service.spec
    if spec.type != "ExternalName" and spec.cluster_ip not in ("", HEADLESS):
        reason = _check_ip_range(spec.cluster_ip, store)
        if not reason and _is_ip_allocated(spec.cluster_ip, store, key):
            reason = "provided IP is already allocated"
        if reason:
            address = spec.cluster_ip
            return f'spec.clusterIPs: Invalid value: ["{address}"]: failed to allocate IP {address}: {reason}'
    needs_ports = _needs_node_ports(spec)
    if not needs_ports and not node_ports_of(service):
        return ""
    allocated_ports = _allocated_ports(store, key)
    for index, port in enumerate(spec.ports):
        if port.node_port in allocated_ports:
            where = f"spec.ports[{index}].nodePort"
            return f"{where}: Invalid value: {port.node_port}: provided port is already allocated"
    unassigned = [index for index, port in enumerate(spec.ports) if not port.node_port]
    if needs_ports and len(unassigned) > len(_free_ports(service, allocated_ports)):
        return f"spec.ports[{unassigned[-1]}].nodePort: Internal error: failed to allocate a nodePort: range is full"
    return ""


def check_health_check_port(service: Service, store: Store, key: str = "") -> str:
    """Return the error message if a Service can't have the healthCheckNodePort that it requests.

    It's allocated after the Service's node ports, and only once (allocHealthCheckNodePort in alloc.go).
    """
    port, current = service.spec.rest.get("healthCheckNodePort"), store.get(Service, key)
    if not port or (current and current.spec.rest.get("healthCheckNodePort") == port):
        return ""
    path, errors = "spec.healthCheckNodePort", []
    if port in _allocated_ports(store, key):
        errors.append((path, "provided port is already allocated"))
    elif any(each.node_port == port for each in service.spec.ports):
        errors += waivable([(path, "provided port is already allocated")])
    elif not NODE_PORT_MIN <= port <= NODE_PORT_MAX:
        errors += waivable([(path, NODE_PORT_RANGE_MESSAGE)])
    prefix = f"failed to allocate requested HealthCheck NodePort {port}"
    return next((f"{prefix}: {cause}" for _, cause in errors), "")


def _needs_node_ports(spec: ServiceSpec) -> bool:
    """Return whether ports without a nodePort get one (shouldAllocateNodePorts in alloc.go)."""
    if spec.type not in NODE_PORT_SERVICE_TYPES:
        return False
    return (
        spec.type != "LoadBalancer" or spec.rest.get("allocateLoadBalancerNodePorts") is not False
    )


def _free_ports(service: Service, allocated: set[int]) -> list[int]:
    """Return the node ports that are available to a Service, in ascending order."""
    requested = node_ports_of(service)
    return [port for port in NODE_PORTS if port not in allocated and port not in requested]


def _check_ip_range(text: str, store: Store) -> str:
    try:
        address = IPv4Address(text)
    except AddressValueError:
        return "the provided network does not match the current range"
    if address not in SERVICE_CIDR:
        is_added = any(address in each for each in _extra_cidrs(store))
        return "" if is_added else "the provided network does not match the current range"
    if address in (SERVICE_CIDR.network_address, SERVICE_CIDR.broadcast_address):
        return (
            f"the provided IP ({address}) is not in the valid range. The range of valid IPs is "
            f"{SERVICE_CIDR}"
        )
    return ""


def _extra_cidrs(store: Store) -> list[IPv4Network]:
    """Return the ranges that users added with ServiceCIDR objects."""
    networks = []
    for each in store.list("ServiceCIDR"):
        for cidr in get_strings(get_map(each.rest, "spec"), "cidrs"):
            with suppress(ValueError):
                networks.append(IPv4Network(cidr))
    return networks


def _is_ip_allocated(address: str, store: Store, key: str = "") -> bool:
    return any(each != key for each, _ in store.by(SERVICES_BY_ADDRESS, address))


def _allocated_ports(store: Store, key: str = "") -> set[int]:
    exposed_services = store.by(SERVICES_BY_EXPOSURE, EXPOSED)
    return {
        port
        for service_key, service in exposed_services
        if service_key != key
        for port in node_ports_of(service)
    }


def allocate(service: Service, store: Store, dice: Dice) -> Service:
    """Return a Service with a cluster IP and node ports allocated where it requested none."""
    spec = service.spec
    if spec.type != "ExternalName" and not spec.cluster_ip:
        key = f"{service.metadata.namespace}/{service.metadata.name}"
        spec = replace(spec, cluster_ip=_pick_cluster_ip(store, dice, key))
    if spec.cluster_ip and spec.type != "ExternalName":
        spec = replace(spec, rest={**spec.rest, "clusterIPs": [spec.cluster_ip]})
    if _needs_node_ports(spec) and not all(port.node_port for port in spec.ports):
        spec = replace(spec, ports=_with_node_ports(service, store, dice))
    needs_health_check = spec.type == "LoadBalancer" and spec.external_traffic_policy == "Local"
    if needs_health_check and not spec.rest.get("healthCheckNodePort"):
        port = _pick_health_check_port(spec, store, dice)
        spec = replace(spec, rest={**spec.rest, "healthCheckNodePort": port})
    return replace(service, spec=spec)


def _pick_health_check_port(spec: ServiceSpec, store: Store, dice: Dice) -> int:
    """Pick the node port on which a load balancer checks whether a node has the Service's pods."""
    allocated_ports = {port.node_port for port in spec.ports} | _allocated_ports(store)
    free_ports = [port for port in NODE_PORTS if port not in allocated_ports]
    return free_ports[dice.below(len(free_ports), "health check port", spec.cluster_ip)]


def _pick_cluster_ip(store: Store, dice: Dice, key: str) -> str:
    """Pick a free cluster IP from the dynamic band of the service CIDR."""
    attempt = 0
    while True:
        number = 256 + dice.below((1 << 16) - 512, "cluster address", key, attempt)
        address = str(SERVICE_CIDR.network_address + number)
        if not _is_ip_allocated(address, store):
            return address
        attempt += 1


def _with_node_ports(service: Service, store: Store, dice: Dice) -> tuple[ServicePort, ...]:
    """Assign a free node port to each port without one. `check_allocation` ensures there are enough."""
    free_ports = _free_ports(service, _allocated_ports(store))
    ports = []
    for number, port in enumerate(service.spec.ports):
        if not port.node_port:
            choice = free_ports.pop(
                dice.below(len(free_ports), "node port", service.metadata.name, number)
            )
            port = replace(port, node_port=choice)
        ports.append(port)
    return tuple(ports)
