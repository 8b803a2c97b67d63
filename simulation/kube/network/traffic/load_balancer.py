"""External load balancer for servers without an orchestrator.

Sends user requests to every server that passed its last health check on the route's port.
"""

from simulation.containers import published_ports
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import Rates, Target, solve_flow

CAPACITY = 400_000
"""Thousandths of requests a second that one copy of a program answers: two cores' worth."""


def balance_route(cluster: NetworkCluster, route: str, rate: int) -> Rates:
    """Return the outcome rates for a route, in thousandths of a request per second."""
    port = cluster.outside.balancer.get(route, 0)
    known = [
        place.rpartition(":")[0]
        for place, is_open in sorted(cluster.traffic.state.rotation.items())
        if is_open and place.endswith(f":{port}")
    ]
    if not known:
        return Rates(failed={"unreachable": rate} if rate else {})
    targets = []
    for server in known:
        found = published_ports.connect(cluster, server, port)
        late = 2 * cluster.links.round_trip_lag("internet", server)
        targets.append(Target(f"{server}/{found.container}", found.state, CAPACITY, late))
    return solve_flow(rate, targets)
