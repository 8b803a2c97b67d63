"""In-cluster clients: programs in pods that request a URL in a loop, such as load generators.

A client waits for each response before it sends the next request, so it never overloads an endpoint: slower
responses lower its rate. Requests go through the kube-proxy on the client's node, which picks one pod for
each new connection and doesn't retry.
"""

from simulation.containers.apps.protocol import HTTP, PollingRequest
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration
from simulation.kube.network.capacity import rps_per_core
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import (
    CLIENT_TIMEOUT,
    RESPONDS,
    RESPONSE_TIME,
    UNRESPONSIVE,
    Rates,
    Target,
)
from simulation.kube.network.state import Client
from simulation.kube.network.traffic.call_graph import CallGraph
from simulation.kube.network.traffic.destinations import (
    Destination,
    cause_of,
    error_of,
    find_destination,
)
from simulation.kube.objects.pod import Pod
from simulation.machines.machine import process_key

ROUND_TRIP: Duration = 2
"""The time for one in-cluster request, including starting the program and connecting."""
MILLI = 1_000


def add_client(cluster: NetworkCluster, pod: Pod, container: str, poll: PollingRequest) -> None:
    """Register a program that has started sending requests."""
    key = process_key(pod.metadata.uid, container)
    name = f"{pod.metadata.namespace}/{pod.metadata.name}"
    cluster.traffic.state.clients[key] = Client(name, pod.spec.node_name, key, poll)
    cluster.traffic.solver_inputs = None


class _OfferedLoad(Record):
    """A client's offered load: the rate that it would send if no endpoint were saturated."""

    client: Client
    rate: int
    service: str = ""
    targets: tuple[Target, ...] = ()
    failure_cause: str = ""
    scheme: str = HTTP


def solve_client_rates(cluster: NetworkCluster, graph: CallGraph) -> None:
    """Compute the clients' rates from now on."""
    clients = cluster.traffic.state.clients
    offers = [_offer(cluster, clients[key]) for key in sorted(clients)]
    demand: dict[str, int] = {}
    for offer in offers:
        for target in offer.targets:
            part = offer.rate // len(offer.targets)
            demand[target.pod] = demand.get(target.pod, 0) + part
    for offer in offers:
        rate = offer.rate
        for target in offer.targets:
            if target.capacity and demand[target.pod] > target.capacity:
                # The client waits for each response, so one saturated endpoint slows all of its requests.
                rate = min(rate, offer.rate * target.capacity // demand[target.pod])
        offer.client.service = offer.service
        poll = offer.client.request
        offer.client.rates = graph.deliver(
            _outcome_rates(offer, rate), [*offer.targets], poll.host, poll.path, offer.scheme
        )


def _offer(cluster: NetworkCluster, client: Client) -> _OfferedLoad:
    """Return the load from a polling client. It waits for each response, so slow endpoints lower its rate."""
    pod, poll = cluster.store.get(Pod, client.pod), client.request
    if pod is None:
        return _OfferedLoad(client, 0)
    destination = find_destination(cluster, pod, poll.host, poll.port, poll.path)
    targets = (
        _sticky_targets(client, destination)
        if poll.pause < destination.affinity_timeout
        else destination.targets
    )
    response_times = [_response_time(cluster, target) for target in targets]
    mean_response_time = sum(response_times) // len(response_times) if response_times else 0
    cycle_time = poll.pause + ROUND_TRIP + mean_response_time
    scheme = "" if destination.is_routed else HTTP
    return _OfferedLoad(
        client,
        MILLI * SECOND // cycle_time,
        destination.service,
        targets,
        cause_of(destination.error),
        scheme,
    )


def _sticky_targets(client: Client, destination: Destination) -> tuple[Target, ...]:
    """Return the endpoint that session affinity keeps a client on."""
    targets = {target.pod: target for target in destination.targets}
    current_pods = [pod for pod, _ in client.rates.pods]
    if len(current_pods) == 1 and current_pods[0] in targets:
        return (targets[current_pods[0]],)
    if destination.next_pod in targets:
        return (targets[destination.next_pod],)
    return destination.targets


def _response_time(cluster: NetworkCluster, target: Target) -> Duration:
    """Return the response time of an idle endpoint."""
    if target.state == UNRESPONSIVE:
        return CLIENT_TIMEOUT
    if target.state != RESPONDS:
        return 0
    pod = cluster.store.get(Pod, target.pod)
    if pod is None:
        return RESPONSE_TIME
    return target.extra_latency_ms + SECOND // max(rps_per_core(cluster, pod), 1)


def _outcome_rates(offer: _OfferedLoad, rate: int) -> Rates:
    """Return the outcome rates when kube-proxy spreads a client's requests evenly over the endpoints."""
    if not offer.targets:
        return Rates(failed={offer.failure_cause: rate} if rate else {})
    per_target, remainder = divmod(rate, len(offer.targets))
    ok, failed, pods = 0, dict[str, int](), []
    for index, target in enumerate(offer.targets):
        share = per_target + (index < remainder)
        if target.state == RESPONDS:
            ok += share
            pods.append((target.pod, share))
        elif share:
            cause = cause_of(error_of(target), target)
            failed[cause] = failed.get(cause, 0) + share
    latency = MILLI * SECOND // rate - offer.client.request.pause if rate else 0
    return Rates(ok, 0, failed, max(latency, 0), tuple(pods))
