"""Destinations: all the endpoints that a pod's connections to a host and port can reach."""

from simulation.containers.apps import protocol
from simulation.kernel.records import Record
from simulation.kernel.units import Duration
from simulation.kube.network.capacity import allowance_of
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.dns.pod_config import get_pod_dns
from simulation.kube.network.endpoints import resolve_target
from simulation.kube.network.facts import ControllerChoice
from simulation.kube.network.flows import RESPONDS, UNRESPONSIVE, Target
from simulation.kube.network.hops import NO_RESPONSE, REFUSED, Request
from simulation.kube.network.policies import PacketFilter
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.network.services import TCP
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.hostnames import service_key_of


class Destination(Record):
    """Where connections go. kube-proxy spreads them evenly over the targets."""

    address: str = ""
    service: str = ""
    targets: tuple[Target, ...] = ()
    """A target without a pod is an external server, such as a site on the internet."""
    error: str = ""
    """Why there are no targets."""
    is_dns_down: bool = False
    affinity_timeout: Duration = 0
    """The Service's session affinity timeout, if it has one."""
    next_pod: str = ""
    """The pod that the next connection goes to."""
    is_routed: bool = False
    """Whether the connection passes through an ingress controller, which chooses the upstream scheme."""
    has_proxy: bool = False
    """Whether the connection passes through a Gateway's proxy."""


def find_destination(
    cluster: NetworkCluster,
    pod: Pod,
    host: str,
    port: int,
    path: str = "/",
    seed: int | None = None,
) -> Destination:
    """Resolve a host as a pod would, and return the state of the endpoints behind it."""
    node = pod.spec.node_name
    request = Request(host, path, port, seed=seed, app_protocol=protocol.TCP)
    trace = trace_from_pod(cluster, pod, request)
    match = (
        get_service_map(cluster, node).find_by_address(trace.address, port)
        if trace.address
        else None
    )
    choices = [
        fact for hop in trace.hops for fact in hop.facts if isinstance(fact, ControllerChoice)
    ]
    is_routed = bool(choices)
    if match is None or is_routed:
        if not trace.code:
            return Destination(trace.address, error=trace.error, is_dns_down=trace.is_dns_down)
        callee = cluster.store.get(Pod, trace.pod)
        capacity = allowance_of(cluster, trace.pod, callee) if callee is not None else 0
        return Destination(
            trace.address,
            targets=(Target(trace.pod, RESPONDS, capacity, port=trace.port),),
            is_routed=is_routed,
            has_proxy=any(choice.gateway for choice in choices),
        )
    service, info = match
    service_port = next(
        (each for each in info.ports if (each.protocol, each.number) == (TCP, port)), None
    )
    if service_port is None:
        return Destination(trace.address, service, error=NO_RESPONSE)
    packet_filter = PacketFilter(cluster, pod)
    targets = tuple(
        resolve_target(cluster, node, backend.pod, backend.ip, backend.port, packet_filter)
        for backend in service_port.backends
    )
    error = "" if targets else REFUSED
    timeout = info.affinity_timeout if info.is_sticky else 0
    return Destination(
        trace.address, service, targets, error, affinity_timeout=timeout, next_pod=trace.pod
    )


def find_service_key(cluster: NetworkCluster, pod: Pod, host: str) -> str:
    """Return the key of the Service that a host name refers to from a pod, even if DNS is down."""
    keys = map(service_key_of, get_pod_dns(pod).candidates(host.lower()))
    return next((key for key in keys if cluster.store.get(Service, key) is not None), "")


def error_of(target: Target) -> str:
    """Return why a connection to an endpoint that doesn't respond fails."""
    return NO_RESPONSE if target.state == UNRESPONSIVE else REFUSED


def cause_of(error: str, target: Target | None = None) -> str:
    """Return the key in `Rates.failed` for a connection error."""
    if error != NO_RESPONSE:
        return error
    return "policy" if target is not None and target.drop_reason else "connect-timeout"
