"""In-cluster clients: programs in pods that request a URL in a loop, such as load generators.

A client waits for each response before it sends the next request, so it never overloads an endpoint: slower
responses lower its rate. Requests go through the kube-proxy on the client's node, which picks one pod for
each new connection and doesn't retry.
"""

from simulation.containers.apps.protocol import HTTP, PollingRequest
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.endpoints import rps_per_core
from simulation.kube.network.flows import CLIENT_TIMEOUT, RESPONDS, SILENT, Rates, Target
from simulation.kube.network.nginx.upstreams import RESPONSE_TIME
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
"""Of a new connection and a request inside the cluster, the program's own start included."""
MILLI = 1_000


def add_client(cluster: NetworkCluster, pod: Pod, container: str, asks: PollingRequest) -> None:
    """Register a program that has started sending requests."""
    key = process_key(pod.metadata.uid, container)
    name = f"{pod.metadata.namespace}/{pod.metadata.name}"
    cluster.traffic.state.clients[key] = Client(name, pod.spec.node_name, key, asks)
    cluster.traffic.solved = None


class _Offer(Record):
    """What a client would ask for if every answer came as fast as it can."""

    client: Client
    rate: int
    service: str = ""
    targets: tuple[Target, ...] = ()
    trouble: str = ""
    scheme: str = HTTP


def solve_client_rates(cluster: NetworkCluster, graph: CallGraph) -> None:
    """Compute the clients' rates from now on."""
    clients = cluster.traffic.state.clients
    offers = [_offer(cluster, clients[key]) for key in sorted(clients)]
    wanted: dict[str, int] = {}
    for offer in offers:
        for target in offer.targets:
            part = offer.rate // len(offer.targets)
            wanted[target.pod] = wanted.get(target.pod, 0) + part
    for offer in offers:
        rate = offer.rate
        for target in offer.targets:
            if target.capacity and wanted[target.pod] > target.capacity:
                # One slow answer holds up all that the client would ask for next.
                rate = min(rate, offer.rate * target.capacity // wanted[target.pod])
        offer.client.service = offer.service
        asks = offer.client.asks
        offer.client.rates = graph.deliver(
            _fared(offer, rate), [*offer.targets], asks.host, asks.path, offer.scheme
        )


def _offer(cluster: NetworkCluster, client: Client) -> _Offer:
    pod, asks = cluster.store.get(Pod, client.pod), client.asks
    if pod is None:
        return _Offer(client, 0)
    found = find_destination(cluster, pod, asks.host, asks.port, asks.path)
    targets = _sticky_targets(client, found) if asks.pause < found.sticks_for else found.targets
    waits = [_answer_time(cluster, target) for target in targets]
    lasts = asks.pause + ROUND_TRIP + (sum(waits) // len(waits) if waits else 0)
    scheme = "" if found.is_routed else HTTP
    return _Offer(
        client, MILLI * SECOND // lasts, found.service, targets, cause_of(found.error), scheme
    )


def _sticky_targets(client: Client, found: Destination) -> tuple[Target, ...]:
    """Return the endpoint that session affinity keeps a client on."""
    targets = {each.pod: each for each in found.targets}
    current = [pod for pod, _ in client.rates.pods]
    candidates = (*(current if len(current) == 1 else ()), found.picked)
    return next(((targets[pod],) for pod in candidates if pod in targets), found.targets)


def _answer_time(cluster: NetworkCluster, target: Target) -> Duration:
    """Return how long an endpoint that has nothing else to do takes for an answer."""
    if target.state == SILENT:
        return CLIENT_TIMEOUT
    if target.state != RESPONDS:
        return 0
    pod = cluster.store.get(Pod, target.pod)
    if pod is None:
        return RESPONSE_TIME
    return target.late_ms + SECOND // max(rps_per_core(cluster, pod), 1)


def _fared(offer: _Offer, rate: int) -> Rates:
    """Share a rate out evenly, as kube-proxy does."""
    if not offer.targets:
        return Rates(failed={offer.trouble: rate} if rate else {})
    each, left = divmod(rate, len(offer.targets))
    ok, failed, pods = 0, dict[str, int](), []
    for number, target in enumerate(offer.targets):
        share = each + (number < left)
        if target.state == RESPONDS:
            ok += share
            pods.append((target.pod, share))
        elif share:
            cause = cause_of(error_of(target), target)
            failed[cause] = failed.get(cause, 0) + share
    latency = MILLI * SECOND // rate - offer.client.asks.pause if rate else 0
    return Rates(ok, 0, failed, max(latency, 0), tuple(pods))
