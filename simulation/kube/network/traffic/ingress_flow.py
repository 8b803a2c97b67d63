"""Computes the outcome rates of user requests that pass through one ingress controller."""

from msgspec.structs import replace

from simulation.kernel.records import Record
from simulation.kube.network import flows
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import (
    RESPONDS,
    ROUND_TRIPS,
    MilliRate,
    Rates,
    RetryPolicy,
    Target,
)
from simulation.kube.network.hops import Request
from simulation.kube.network.ingress.annotations.rate_limit import RateLimit
from simulation.kube.network.ingress.forwarding import forwarded_headers
from simulation.kube.network.ingress.proxying import ProxyRequest
from simulation.kube.network.ingress.routing import RouteRule
from simulation.kube.network.ingress.tables import Destination, IngressTables, is_self_contained
from simulation.kube.network.load_patterns import weight_targets
from simulation.kube.network.nginx.frontend import call_external_auth
from simulation.kube.network.nginx.logs import sample_failures
from simulation.kube.network.nginx.rate_limits import LIMITED, allowed_rate, connection_limited_rate
from simulation.kube.network.nginx.upstreams import max_tries, order_by_hash
from simulation.kube.network.obstacles import Obstacle, at_endpoints, at_ingress
from simulation.kube.network.proxy_backends import resolve_upstream_targets
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.network.traffic.browser import (
    build_retry_policy,
    follow_redirects,
    split_traffic,
)
from simulation.kube.network.traffic.call_graph import CallGraph
from simulation.kube.objects.pod import Pod
from simulation.machines.links import INTERNET


class IngressController(Record):
    """An ingress controller that receives user traffic."""

    pod: Pod
    is_healthy: bool
    tables: IngressTables


class FlowResult(Record):
    """The outcomes of a route's requests at one controller or proxy."""

    parts: tuple[Rates, ...]
    service: str = ""
    """The backend that the requests are routed to, if any."""
    canary: str = ""
    log: tuple[str, ...] = ()
    obstacles: tuple[Obstacle, ...] = ()


def solve_ingress_flow(
    graph: CallGraph, controller: IngressController, name: str, rate: MilliRate, count: int
) -> FlowResult:
    """Return the outcomes of a route's requests through one of `count` controllers."""
    cluster, route = graph.cluster, graph.cluster.traffic.state.routes[name]
    destination = destination_of(cluster, controller, name)
    if destination.rule is None:
        failed = {destination.failure_cause: rate} if destination.failure_cause and rate else {}
        final_rates = Rates(0 if destination.failure_cause else rate, failed=failed, latency_ms=2)
        return FlowResult((final_rates,), obstacles=tuple(at_ingress(final_rates)))
    service, options = destination.rule.backend, destination.rule.options
    canary = ""
    allowed_part = rate
    if options.rate_limit is not None:
        total = _total_rate_to_ingress(cluster, controller, destination.rule) // count
        allowed_part = allowed_rate(options.rate_limit, rate, total)
    log: list[str] = []
    parts = [Rates(failed={LIMITED: rate - allowed_part} if rate > allowed_part else {})]
    obstacles = list(at_ingress(parts[0]))
    link_delay = ROUND_TRIPS * cluster.links.round_trip_lag(INTERNET, controller.pod.spec.node_name)
    request, scheme = _initial_request(name), options.scheme_for(destination.scheme)
    headers = forwarded_headers(ProxyRequest(destination.host, scheme=destination.scheme), options)
    host = (destination.rule.http and destination.rule.http.new_host) or headers["host"]
    for weighted_backend, part in split_traffic(controller.tables, destination.rule, allowed_part):
        backend = weighted_backend.name
        if (destination.rule.canary or destination.rule.http) and backend != service:
            canary = backend
        if weighted_backend.error:
            parts.append(Rates(failed={"invalid-backend": part} if part else {}, latency_ms=2))
            obstacles += at_ingress(parts[-1])
            continue
        resolved_targets = resolve_upstream_targets(
            cluster, controller.pod, controller.tables, backend, scheme
        )
        targets = [
            replace(
                each,
                capacity=each.capacity // count,
                extra_latency_ms=each.extra_latency_ms + link_delay,
            )
            for each in resolved_targets
        ]
        if cluster.traffic.state.skips_shutdown_race:
            targets = flows.skip_refusing(targets)
        if options.hash_by:
            ordered_targets = order_by_hash(cluster, options, request, tuple(targets))
            tried_targets = ordered_targets[: max_tries(options)]
            responding_targets = [each for each in tried_targets if each.state == RESPONDS]
            targets = responding_targets[:1] or tried_targets
        weighted_targets = weight_targets(route, backend, targets)
        policy = build_retry_policy(cluster, options, link_delay)
        flow_rates = _solve_with_connection_limit(
            part, weighted_targets, policy, options.rate_limit
        )
        for each in flow_rates:
            parts.append(
                graph.deliver(
                    each,
                    weighted_targets,
                    host,
                    destination.path,
                    scheme,
                    headers,
                    allows_404=route.allows_404,
                )
            )
            key = backend.partition(":")[0]
            obstacles += at_endpoints(
                parts[-1], key, weighted_targets, graph.failing_pods, policy.tries > 1
            )
        if part:
            log += sample_failures(
                Request(destination.host, destination.path), backend, weighted_targets, flow_rates
            )
    return FlowResult(tuple(parts), service, canary, tuple(log), tuple(obstacles))


def _initial_request(name: str) -> ProxyRequest:
    host, _, path = name.partition("/")
    return ProxyRequest(host, f"/{path}")


def destination_of(
    cluster: NetworkCluster, controller: IngressController, name: str
) -> Destination:
    """Return where a route's requests end up after redirects."""
    tables, cache = controller.tables, cluster.traffic.destinations
    if name in cache:
        old, destination = cache[name]
        if old.rules == tables.rules and old.certificates == tables.certificates:
            cache[name] = tables, destination
            return destination
    request = _initial_request(name)
    destination = follow_redirects(
        tables,
        request.host,
        request.path,
        lambda url: call_external_auth(cluster, controller.pod, url, {}, trace_from_pod),
    )
    if is_self_contained(tables):
        cache[name] = tables, destination
    return destination


def _total_rate_to_ingress(
    cluster: NetworkCluster, controller: IngressController, rule: RouteRule
) -> MilliRate:
    """Return the total rate of all routes to an Ingress, because its rate limit counts them together."""
    total = 0
    for name, route in cluster.traffic.state.routes.items():
        matched_rule = destination_of(cluster, controller, name).rule
        if matched_rule is not None and matched_rule.ingress == rule.ingress:
            total += route.rps * 1_000
    return total


def _solve_with_connection_limit(
    rate: MilliRate, targets: list[Target], policy: RetryPolicy, throttle: RateLimit | None
) -> list[Rates]:
    """Return the outcome rates for a set of endpoints under a limit on concurrent requests."""
    rates = flows.solve_flow(rate, targets, policy)
    max_rate = connection_limited_rate(throttle, rates.latency_ms)
    if not max_rate or rate <= max_rate:
        return [rates]
    return [flows.solve_flow(max_rate, targets, policy), Rates(failed={LIMITED: rate - max_rate})]
