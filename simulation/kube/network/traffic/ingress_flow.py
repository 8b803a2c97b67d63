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
from simulation.kube.network.ingress.handler import NginxRequest
from simulation.kube.network.ingress.routing import RouteRule
from simulation.kube.network.ingress.tables import IngressTables
from simulation.kube.network.load_patterns import weight_targets
from simulation.kube.network.nginx.frontend import call_external_auth
from simulation.kube.network.nginx.logs import sample_failures
from simulation.kube.network.nginx.rate_limits import LIMITED, allowed_rate, connection_limited_rate
from simulation.kube.network.nginx.upstream_targets import resolve_upstream_targets
from simulation.kube.network.nginx.upstreams import max_tries, order_by_hash
from simulation.kube.network.obstacles import Obstacle, at_endpoints, at_ingress
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.network.traffic.browser import (
    Destination,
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
    answers: bool
    tables: IngressTables


class Passed(Record):
    """What became of a route's requests at one controller."""

    parts: tuple[Rates, ...]
    service: str = ""
    """The Service port that they are for, if they are for any, and its canary."""
    canary: str = ""
    log: tuple[str, ...] = ()
    obstacles: tuple[Obstacle, ...] = ()


def solve_ingress_flow(
    graph: CallGraph, controller: IngressController, name: str, rate: MilliRate, count: int
) -> Passed:
    """Return the outcomes of a route's requests through one of `count` controllers."""
    cluster = graph.cluster
    end = destination_of(cluster, controller, name)
    if end.rule is None:
        fate = {end.failed: rate} if end.failed and rate else {}
        ended = Rates(0 if end.failed else rate, failed=fate, latency_ms=2)
        return Passed((ended,), obstacles=tuple(at_ingress(ended)))
    service, canary, options = end.rule.backend, "", end.rule.options
    passing = rate
    if options.throttle is not None:
        total = _asked_of(cluster, controller, end.rule) // count
        passing = allowed_rate(options.throttle, rate, total)
    log: list[str] = []
    parts = [Rates(failed={LIMITED: rate - passing} if rate > passing else {})]
    obstacles = list(at_ingress(parts[0]))
    late = ROUND_TRIPS * cluster.links.round_trip_lag(INTERNET, controller.pod.spec.node_name)
    asked, scheme = _first(name), options.scheme_for(end.scheme)
    headers = forwarded_headers(NginxRequest(end.host, scheme=end.scheme), options)
    host = (end.rule.http and end.rule.http.new_host) or headers["host"]
    for chosen, part in split_traffic(controller.tables, end.rule, passing):
        backend = chosen.name
        canary = backend if (end.rule.canary or end.rule.http) and backend != service else canary
        if chosen.error:
            parts.append(Rates(failed={"invalid-backend": part} if part else {}, latency_ms=2))
            obstacles += at_ingress(parts[-1])
            continue
        found = resolve_upstream_targets(
            cluster, controller.pod, controller.tables, backend, scheme
        )
        halved = [
            replace(each, capacity=each.capacity // count, late_ms=each.late_ms + late)
            for each in found
        ]
        if cluster.traffic.state.skips_shutdown_race:
            halved = flows.skip_refusing(halved)
        if options.hash_by:
            in_turn = order_by_hash(cluster, options, asked, tuple(halved))[: max_tries(options)]
            halved = [each for each in in_turn if each.state == RESPONDS][:1] or in_turn
        spread = weight_targets(cluster.traffic.state.routes[name], backend, halved)
        policy = build_retry_policy(options, late)
        solved = _solved(part, spread, policy, options.throttle)
        for each in solved:
            parts.append(graph.deliver(each, spread, host, end.path, scheme, headers))
            key = backend.partition(":")[0]
            obstacles += at_endpoints(parts[-1], key, spread, graph.failing, policy.tries > 1)
        if part:
            log += sample_failures(Request(end.host, end.path), backend, spread, solved)
    return Passed(tuple(parts), service, canary, tuple(log), tuple(obstacles))


def _first(name: str) -> NginxRequest:
    host, _, path = name.partition("/")
    return NginxRequest(host, f"/{path}")


def destination_of(
    cluster: NetworkCluster, controller: IngressController, name: str
) -> Destination:
    """Return where a route's requests end up after redirects."""
    asked = _first(name)
    return follow_redirects(
        controller.tables,
        asked.host,
        asked.path,
        lambda url: call_external_auth(cluster, controller.pod, url, {}, trace_from_pod),
    )


def _asked_of(cluster: NetworkCluster, controller: IngressController, rule: RouteRule) -> MilliRate:
    """Return how much users ask of an Ingress by all routes: its limits count them together."""
    total = 0
    for name, route in cluster.traffic.state.routes.items():
        end = destination_of(cluster, controller, name).rule
        total += route.rps * 1_000 if end is not None and end.ingress == rule.ingress else 0
    return total


def _solved(
    rate: MilliRate, targets: list[Target], patience: RetryPolicy, throttle: RateLimit | None
) -> list[Rates]:
    """Return the outcome rates for a set of endpoints under a limit on concurrent requests."""
    solved = flows.solve_flow(rate, targets, patience)
    most = connection_limited_rate(throttle, solved.latency_ms)
    if not most or rate <= most:
        return [solved]
    return [flows.solve_flow(most, targets, patience), Rates(failed={LIMITED: rate - most})]
