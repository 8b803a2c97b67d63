"""Computes the outcome rates of user requests that pass through one of a Gateway's proxies."""

from msgspec.structs import replace

from simulation.kernel.units import Duration
from simulation.kube.network.envoy import routing
from simulation.kube.network.envoy.proxy import Proxy, forwarded_headers
from simulation.kube.network.flows import READ_TIMEOUT, MilliRate, Rates, RetryPolicy, solve_flow
from simulation.kube.network.ingress.annotations import urls
from simulation.kube.network.ingress.certificates import matches_hostname
from simulation.kube.network.ingress.proxying import HTTP, HTTPS, ProxyRequest
from simulation.kube.network.ingress.routing import RouteRule
from simulation.kube.network.load_patterns import weight_targets
from simulation.kube.network.obstacles import Obstacle, at_endpoints, at_ingress
from simulation.kube.network.proxy_backends import resolve_upstream_targets
from simulation.kube.network.traffic.browser import REDIRECT_LIMIT, split_traffic
from simulation.kube.network.traffic.call_graph import CallGraph
from simulation.kube.network.traffic.ingress_flow import FlowResult
from simulation.kube.rules.envoy_gateway import container_port


def solve_proxy_flow(
    graph: CallGraph, proxy: Proxy, name: str, rate: MilliRate, count: int, late_ms: Duration
) -> FlowResult:
    """Return the outcomes of a route's requests through one of `count` proxies.

    late_ms: the delay between the users and the proxy.
    """
    destination = _follow_redirects(proxy, name)
    if isinstance(destination, str):
        final_rates = _direct_response_rates(destination, rate)
        return FlowResult((final_rates,), obstacles=tuple(at_ingress(final_rates)))
    rule, request = destination
    cluster, tables = graph.cluster, proxy.config.tables
    assert rule.http, "a proxy only has the rules of HTTPRoutes"
    timeout = routing.timeout_of(rule.http) or READ_TIMEOUT
    policy = RetryPolicy(routing.CONNECT_TIMEOUT, 1, late_ms + timeout)
    parts, obstacles, services = [], list[Obstacle](), []
    for backend, part in split_traffic(tables, rule, rate):
        decision = routing.apply_filters(rule, request, backend)
        service = backend.name.partition(":")[0]
        services.append(service)
        if decision.status or backend.error:
            parts.append(_direct_response_rates("" if decision.status else "invalid-backend", part))
            obstacles += at_ingress(parts[-1])
            continue
        targets = [
            replace(
                each,
                capacity=each.capacity // count,
                extra_latency_ms=each.extra_latency_ms + late_ms,
            )
            for each in resolve_upstream_targets(cluster, proxy.pod, tables, backend.name)
        ]
        route = cluster.traffic.state.routes[name]
        targets = weight_targets(route, backend.name, targets)
        host = routing.upstream_host(rule.http, backend, request.host)
        headers = forwarded_headers(request)
        rates = solve_flow(part, targets, policy)
        parts.append(
            graph.deliver(
                rates, targets, host, decision.path, HTTP, headers, allows_404=route.allows_404
            )
        )
        obstacles += at_endpoints(parts[-1], service, targets, graph.failing_pods, retries=False)
    canary = services[-1] if services[-1] != services[0] else ""
    return FlowResult(tuple(parts), services[0], canary, obstacles=tuple(obstacles))


def _direct_response_rates(cause: str, rate: MilliRate) -> Rates:
    return Rates(0 if cause else rate, failed={cause: rate} if cause and rate else {}, latency_ms=2)


def _follow_redirects(proxy: Proxy, name: str) -> tuple[RouteRule, ProxyRequest] | str:
    """Return the rule that forwards a route's requests, or else why they fail.

    The cause is empty if users are redirected to a host that leads elsewhere.
    """
    authority, _, uri = name.partition("/")
    path, separator, query = uri.partition("?")
    request = ProxyRequest(authority.partition(":")[0], f"/{path}", query=separator + query)
    port = proxy.port
    addresses = proxy.cluster.traffic.state.host_addresses or {}
    address = addresses.get(request.host, request.host)
    for _ in range(REDIRECT_LIMIT):
        listeners = routing.listeners_on(proxy.config, port)
        if not listeners:
            return "connect-timeout"
        port_uses_tls = bool(listeners[0].certificates)
        request_uses_tls = request.scheme == HTTPS
        if port_uses_tls != request_uses_tls:
            return "tls-mismatch"
        listener = routing.select_listener(listeners, request.host)
        certificates = listener.certificates if listener else ()
        if request_uses_tls and not any(
            matches_hostname(each, request.host) for each in certificates
        ):
            return "certificate"
        decision = routing.route_request(listeners, request.host, request)
        if decision.rule is None:
            return "not-found"
        if not decision.status:
            return decision.rule, request
        url = urls.parse_url(decision.location)
        if url is None or addresses.get(url.host, url.host) != address:
            return ""
        request = ProxyRequest(url.host, url.path, url.scheme, url.query)
        port = container_port(url.port)
    return "redirects"
