"""Computes the outcome rates of user requests to a LoadBalancer Service.

kube-proxy picks one endpoint for each connection, and nothing retries a request that fails.
"""

from itertools import islice

from msgspec.structs import replace

from simulation.kube.network import load_balancers
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.endpoints import is_ingress_port, resolve_target
from simulation.kube.network.envoy.proxy import find_proxy
from simulation.kube.network.flows import (
    CLIENT_TIMEOUT,
    RESPONDS,
    ROUND_TRIPS,
    MilliRate,
    Rates,
    RetryPolicy,
    solve_flow,
)
from simulation.kube.network.load_patterns import weight_targets
from simulation.kube.network.obstacles import Obstacle, at_endpoints, at_ingress
from simulation.kube.network.policies import PacketFilter
from simulation.kube.network.routes import balancer_address
from simulation.kube.network.traffic.call_graph import CallGraph
from simulation.kube.network.traffic.ingress_flow import FlowResult
from simulation.kube.network.traffic.proxy_flow import solve_proxy_flow
from simulation.kube.objects.kinds import key_of
from simulation.machines.links import INTERNET

NO_RETRIES = RetryPolicy(tries=1)


def forwarding_nodes(cluster: NetworkCluster) -> set[str]:
    """Return the nodes whose kube-proxy receives user traffic from a load balancer, including the fallback node."""
    nodes: set[str] = set()
    for name in cluster.traffic.state.routes:
        if address := balancer_address(cluster, name):
            nodes.update(islice(load_balancers.healthy_workers(cluster), 1))
            service = load_balancers.find_service(cluster, address[0])
            nodes.update(load_balancers.entry_nodes(cluster, service) if service else ())
    return nodes


def solve_service_flow(graph: CallGraph, name: str, rate: MilliRate) -> FlowResult | None:
    """Return the outcomes of a route's requests, or None if they go to the ingress controllers."""
    cluster = graph.cluster
    address = balancer_address(cluster, name)
    if address is None:
        return None
    host, port = address
    service = load_balancers.find_service(cluster, host)
    nodes = load_balancers.backends_by_node(cluster, service, port) if service else {}
    if service is None or not nodes:
        timeout_rates = Rates(failed={"connect-timeout": rate} if rate else {})
        return FlowResult((timeout_rates,), obstacles=tuple(at_ingress(timeout_rates)))
    key = key_of(service)
    parts = []
    obstacles: list[Obstacle] = []
    backend_service, canary = key, ""
    count = sum(map(len, nodes.values()))
    for node_index, (node, backends) in enumerate(nodes.items()):
        if any(is_ingress_port(cluster, each.pod, each.port) for each in backends):
            return None
        is_local = load_balancers.is_local(service)
        packet_filter = PacketFilter(cluster, INTERNET if is_local else node)
        link_delay = ROUND_TRIPS * cluster.links.round_trip_lag(INTERNET, node)
        resolved_targets = (
            resolve_target(cluster, node, backend.pod, backend.ip, backend.port, packet_filter)
            for backend in backends
        )
        targets = [
            replace(each, extra_latency_ms=each.extra_latency_ms + link_delay)
            for each in resolved_targets
        ]
        route = cluster.traffic.state.routes[name]
        targets = weight_targets(route, node if is_local else key, targets)
        share = rate // len(nodes) + (node_index < rate % len(nodes))
        proxies = {
            target.pod: found_proxy
            for target in targets
            if (found_proxy := find_proxy(cluster, target.pod, target.port))
        }
        if not proxies:
            authority, _, path = name.partition("/")
            rates = solve_flow(share, targets, NO_RETRIES)
            host = authority.partition(":")[0]
            parts.append(
                graph.deliver(rates, targets, host, f"/{path}", allows_404=route.allows_404)
            )
            obstacles += at_endpoints(parts[-1], key, targets, graph.failing_pods, retries=False)
            continue
        # A proxy's own capacity isn't modeled, and its requests' outcomes are decided behind it.
        for index, target in enumerate(targets):
            part = share // len(targets) + (index < share % len(targets))
            proxy = proxies.get(target.pod) if target.state == RESPONDS else None
            if proxy is None or target.extra_latency_ms >= CLIENT_TIMEOUT:
                parts.append(solve_flow(part, [replace(target, weight=1)], NO_RETRIES))
                obstacles += at_endpoints(
                    parts[-1], key, [target], graph.failing_pods, retries=False
                )
                continue
            outcome = solve_proxy_flow(graph, proxy, name, part, count, target.extra_latency_ms)
            parts += outcome.parts
            obstacles += outcome.obstacles
            backend_service, canary = outcome.service, outcome.canary
    return FlowResult(tuple(parts), backend_service, canary, obstacles=tuple(obstacles))
