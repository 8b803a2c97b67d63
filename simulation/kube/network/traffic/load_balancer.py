"""External load balancer for servers without an orchestrator.

Sends user requests to every server that passed its last health check on the route's port.
"""

from msgspec.structs import replace

from simulation.containers import docker_requests, published_ports
from simulation.containers.apps.protocol import HTTP, SERVER_ERROR, TIMED_OUT, AppRequest
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import TLS_MISMATCH, Rates, Target, skip_refusing, solve_flow
from simulation.kube.network.traffic.call_graph import APP_ERROR, APP_HANGS, is_not_found

CAPACITY = 400_000
"""The rate that one container can serve with two cores, in thousandths of a request per second."""


def balance_route(cluster: NetworkCluster, route: str, rate: int) -> Rates:
    """Return the outcome rates for a route, in thousandths of a request per second."""
    port = cluster.outside.balancer.get(route.partition("?")[0], 0)
    servers = [
        backend.rpartition(":")[0]
        for backend, is_healthy in sorted(cluster.traffic.state.rotation.items())
        if is_healthy and backend.endswith(f":{port}")
    ]
    if not servers:
        return Rates(failed={"unreachable": rate} if rate else {})
    targets = []
    for server in servers:
        connection = published_ports.connect(cluster, server, port)
        link_delay = 2 * cluster.links.round_trip_lag("internet", server)
        targets.append(
            Target(f"{server}/{connection.container}", connection.state, CAPACITY, link_delay)
        )
    rates = solve_flow(rate, skip_refusing(targets))
    host, _, path = route.partition("/")
    request = AppRequest(port, f"/{path}", headers={"host": host}, scheme=HTTP)
    for target, served in rates.pods:
        reply = docker_requests.send_from_outside(cluster, target.partition("/")[0], request).reply
        if reply.response is not None and reply.response.is_tls_mismatch:
            rates = _with_failures(rates, TLS_MISMATCH, served)
        elif reply.response is None or reply.response.code >= SERVER_ERROR:
            cause = APP_HANGS if reply.error == TIMED_OUT else APP_ERROR
            rates = _with_failures(rates, cause, served)
        elif is_not_found(reply) and not cluster.traffic.state.routes[route].allows_404:
            rates = _with_failures(rates, APP_ERROR, served)
    return rates


def _with_failures(rates: Rates, cause: str, rate: int) -> Rates:
    """Count some of the successful requests as failed, the fast ones first."""
    fast = min(rate, rates.ok)
    slow = min(rate - fast, rates.slow)
    failed = {cause: rates.failed.get(cause, 0) + fast + slow} if fast + slow else {}
    return replace(rates, ok=rates.ok - fast, slow=rates.slow - slow, failed=rates.failed | failed)
