"""Service map: the Service addresses and endpoints that kube-proxy and CoreDNS derive from the API.

Both watch Services and EndpointSlices, and both keep using their last data if the watch breaks. Endpoint
selection follows pkg/proxy/topology.go.
"""

from collections.abc import Iterable
from typing import Any

from simulation.kernel.records import Record
from simulation.kernel.units import HOUR, SECOND, Duration
from simulation.kube.network.proxy_topology import (
    ProxyEndpoint,
    ProxyLocation,
    TrafficPolicies,
    categorize_endpoints,
)
from simulation.kube.objects.node import Node
from simulation.kube.objects.service import Endpoint, EndpointSlice, Service, ServicePort
from simulation.kube.rules.zones import ZONE_LABEL
from simulation.kube.store.indexes import SLICES_BY_SERVICE
from simulation.kube.store.view import View

HEADLESS = "None"
IPV4 = "IPv4"
"""The slices that a kube-proxy of this cluster looks at."""
CLIENT_IP = "ClientIP"
AFFINITY: Duration = 3 * HOUR
"""How long a client stays with a pod if nothing else is said."""
TCP = "TCP"
"""What requests travel by; names are looked up by UDP."""


class Backend(Record):
    """One address that kube-proxy sends connections to."""

    ip: str
    port: int
    pod: str = ""
    """namespace/name, as the EndpointSlice names it."""


class ServicePortInfo(Record):
    """One port of a Service and its backends."""

    number: int
    backends: tuple[Backend, ...] = ()
    protocol: str = TCP
    name: str = ""


class NodePort(Record):
    """A port on which every machine answers for a Service."""

    number: int
    port: int
    """The port of the Service that it stands for."""
    backends: tuple[Backend, ...] = ()
    """Where connections from outside go."""
    inner: tuple[Backend, ...] = ()
    """Where connections of the machine's own pods go."""
    has_endpoints: bool = False
    """Whether there is one on any node; without one connections are rejected, else dropped."""
    shows_client: bool = False
    """Whether pods see the address of the client, and not the machine's."""
    is_sticky: bool = False
    """sessionAffinity ClientIP."""
    sticks_for: Duration = AFFINITY
    """timeoutSeconds of its configuration."""


class ServiceInfo(Record):
    """A Service as kube-proxy and CoreDNS see it."""

    cluster_ip: str = ""
    external_name: str = ""
    ports: tuple[ServicePortInfo, ...] = ()
    ready: tuple[str, ...] = ()
    """Addresses of ready endpoints: what DNS answers for a headless Service."""
    node_ports: tuple[NodePort, ...] = ()
    hostnames: dict[str, tuple[str, ...]] = {}
    """Addresses of ready endpoints by the hostnames that their pods were given."""
    is_sticky: bool = False
    """Connections of one client go to one endpoint: sessionAffinity ClientIP."""
    sticks_for: Duration = AFFINITY
    """timeoutSeconds of its configuration."""
    outward: tuple[str, ...] = ()
    """Other addresses at which every kube-proxy takes connections for it: externalIPs, a load balancer's."""
    check_port: int = 0
    """healthCheckNodePort: where a kube-proxy says how many endpoints its machine has."""

    @property
    def is_headless(self) -> bool:
        """Return whether the Service has no cluster IP."""
        return self.cluster_ip == HEADLESS


class ServiceMap(Record):
    """Everything a kube-proxy and a CoreDNS know, by "namespace/name"."""

    fronts: dict[str, ServiceInfo] = {}

    def at(self, address: str, number: int = 0) -> tuple[str, ServiceInfo] | None:
        """Return (namespace/name, Service) of a ClusterIP, None if no Service has it.

        number: a port for which a Service may have taken another address, too.
        """
        for key, front in self.fronts.items():
            if front.cluster_ip == address:
                return key, front
        return self.outward(address, number) if number else None

    def outward(self, address: str, number: int) -> tuple[str, ServiceInfo] | None:
        """Return (namespace/name, Service) that takes an address of the world outside for a port."""
        for key, front in self.fronts.items():
            if address in front.outward and any(port.number == number for port in front.ports):
                return key, front
        return None

    def checked_at(self, number: int) -> tuple[str, ServiceInfo] | None:
        """Return (namespace/name, Service) whose endpoints on a machine are told at a port of that."""
        found = ((key, each) for key, each in self.fronts.items() if number == each.check_port)
        return next(found, None) if number else None

    def on_nodes(self, number: int) -> tuple[str, NodePort] | None:
        """Return (namespace/name, node port) that a port of every node means, None if no Service has it."""
        for key, front in self.fronts.items():
            for port in front.node_ports:
                if port.number == number:
                    return key, port
        return None


def build_service_map(
    view: View, node: str, alike: dict[str, ServiceInfo] | None = None
) -> ServiceMap:
    """Build the Service map that a node's kube-proxy programs from a view.

    alike: entries that were built from this view for another node and are the same on every node.
    """
    fronts, alike = {}, {} if alike is None else alike
    there = view.get(Node, node)
    place = ProxyLocation(
        node, there.metadata.labels.get(ZONE_LABEL) if there else None, prefers_same=True
    )
    for key, service in view.items(Service):
        if key in alike:
            fronts[key] = alike[key]
            continue
        slices = [each for each in view.by(SLICES_BY_SERVICE, key) if each.address_type == IPV4]
        fronts[key] = _front(service, slices, place)
        if not _differs(service):
            alike[key] = fronts[key]
    return ServiceMap(fronts)


def _differs(service: Service) -> bool:
    """Tell whether a Service leads elsewhere on some nodes than on others."""
    spec = service.spec
    is_local = "Local" in (spec.internal_traffic_policy, spec.external_traffic_policy)
    return is_local or "trafficDistribution" in spec.rest


def _front(service: Service, slices: list[EndpointSlice], place: ProxyLocation) -> ServiceInfo:
    spec = service.spec
    ready = [e.addresses[0] for each in slices for e in each.endpoints if _is_ready(e)]
    ports = tuple(
        ServicePortInfo(
            port.port,
            _inside(service, _endpoints(slices, port.name, place)),
            port.protocol,
            port.name,
        )
        for port in spec.ports
    )
    on_nodes = tuple(
        _on_nodes(service, port, _endpoints(slices, port.name, place))
        for port in spec.ports
        if port.node_port and port.protocol == TCP
    )
    hostnames: dict[str, tuple[str, ...]] = {}
    for endpoint in (e for each in slices for e in each.endpoints if _is_ready(e)):
        name = endpoint.rest.get("hostname")
        if name:
            hostnames[name] = (*hostnames.get(name, ()), endpoint.addresses[0])
    addresses = tuple(dict.fromkeys(ready))
    keeps = spec.session_affinity == CLIENT_IP
    return ServiceInfo(
        spec.cluster_ip,
        spec.external_name,
        ports,
        addresses,
        on_nodes,
        hostnames,
        keeps,
        _sticks_for(service),
        (
            *spec.external_ips,
            *filter(None, (each.ip for each in service.status.load_balancer.ingress)),
        ),
        int(spec.rest.get("healthCheckNodePort") or 0),
    )


def _sticks_for(service: Service) -> Duration:
    """Return for how long a client is remembered under sessionAffinity ClientIP."""
    config = service.spec.rest.get("sessionAffinityConfig") or {}
    seconds = (config.get("clientIP") or {}).get("timeoutSeconds")
    return int(seconds) * SECOND if seconds else AFFINITY


class _Endpoints(Record):
    """What lies behind one port of a Service, as the proxy of a node sees it."""

    behind: dict[str, Backend]
    candidates: list[ProxyEndpoint]
    place: ProxyLocation

    def chosen(self, addresses: tuple[str, ...]) -> tuple[Backend, ...]:
        return tuple(self.behind[address] for address in addresses)


def _inside(service: Service, endpoints: _Endpoints) -> tuple[Backend, ...]:
    """Return where connections to the ClusterIP go."""
    policies = TrafficPolicies(service.spec.internal_traffic_policy or "Cluster")
    choice = categorize_endpoints(endpoints.candidates, policies, endpoints.place)
    return endpoints.chosen(choice.local or choice.cluster)


def _on_nodes(service: Service, port: ServicePort, endpoints: _Endpoints) -> NodePort:
    """Return where connections to a node go: pkg/proxy/iptables/proxier.go, KUBE-EXT chains.

    By externalTrafficPolicy Local only to endpoints of that node, except for the node's own pods.
    """
    policies = TrafficPolicies("Cluster", service.spec.external_traffic_policy or "Cluster", True)
    choice = categorize_endpoints(endpoints.candidates, policies, endpoints.place)
    outside = choice.local if policies.external == "Local" else choice.cluster
    return NodePort(
        port.node_port,
        port.port,
        endpoints.chosen(outside),
        endpoints.chosen(choice.cluster),
        choice.has_any,
        policies.external == "Local",
        service.spec.session_affinity == CLIENT_IP,
        _sticks_for(service),
    )


def _endpoints(slices: list[EndpointSlice], port_name: str, place: ProxyLocation) -> _Endpoints:
    behind: dict[str, Backend] = {}
    candidates = []
    for each in slices:
        number = next((port.port for port in each.ports if port.name == port_name), None)
        for endpoint in each.endpoints if number else ():
            assert number, f"{each.metadata.name} has no port {port_name}"
            address, reference = endpoint.addresses[0], endpoint.target_ref
            pod = f"{reference.namespace}/{reference.name}" if reference else ""
            behind[address] = Backend(address, number, pod)
            candidates.append(_candidate(endpoint, place.node))
    return _Endpoints(behind, candidates, place)


def _candidate(endpoint: Endpoint, node: str) -> ProxyEndpoint:
    told, hints = endpoint.conditions, endpoint.rest.get("hints")
    # There may be ten thousand, and few Services ask for hints.
    zones, nodes = _hints(hints) if hints else ((), ())
    return ProxyEndpoint(
        endpoint.addresses[0],
        _is_ready(endpoint),
        _is_ready(endpoint) if told.serving is None else told.serving,
        bool(told.terminating),
        endpoint.node_name == node,
        zones,
        nodes,
    )


def _hints(given: dict[str, Any]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    zones, nodes = (
        tuple(str(each.get("name")) for each in given.get(name) or ())
        for name in ("forZones", "forNodes")
    )
    return zones, nodes


def count_local_endpoints(slices: Iterable[EndpointSlice], node: str) -> int:
    """Return how many ready endpoints are on a node."""
    return sum(e.node_name == node and _is_ready(e) for each in slices for e in each.endpoints)


def _is_ready(endpoint: Endpoint) -> bool:
    # discovery/v1 types.go: a condition that is not set is to be read as true.
    return endpoint.conditions.ready is not False
