"""The `gateway` table: the rule behind each address that customers use, and how its requests are split."""

from collections import Counter

from simulation.kube.network.envoy.diagnosis import find_gateway
from simulation.kube.network.flows import RESPONDS, MilliRate, Rates, Target
from simulation.kube.network.ingress.gateways import list_attachments
from simulation.kube.network.ingress.http_rules import NO_BACKEND, HttpRule
from simulation.kube.network.ingress.proxying import HTTP
from simulation.kube.network.ingress.routing import RouteRule, match_rule
from simulation.kube.network.ingress.tables import IngressTables, build_ingress_tables
from simulation.kube.network.routes import balancer_address
from simulation.kube.network.state import Route
from simulation.kube.network.traffic.browser import split_traffic
from simulation.kube.network.traffic.call_graph import CallGraph
from simulation.kube.objects.config import Unsimulated
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.projection.deltas import Row, Rows
from simulation.projection.subjects.parts import shorten, truncate_list


def read(world: World) -> Rows:
    """Return a row for each address that has a rule. Rates are in thousandths of a request per second."""
    view = View(world.store)
    ingress_tables = build_ingress_tables(view)
    rows: Rows = {}
    for name, route in truncate_list(sorted(world.traffic.state.routes.items())):
        host, _, path = name.partition("/")
        gateway = find_gateway(world, name)
        tables = _proxy_tables(world, gateway) if gateway else ingress_tables
        rules = [each for each in tables.rules if each.scheme in ("", HTTP)]
        is_routed = route.rps and (gateway or not balancer_address(world, name))
        rule = match_rule(rules, host, f"/{path}") if is_routed else None
        if rule is not None:
            rows[name] = {
                "kind": "HTTPRoute" if rule.is_http_route else "Ingress",
                "key": rule.ingress,
                "gateway": gateway or _gateway_of(view, rule),
                "backends": _backends(tables, rule, route.rps * 1_000),
                "failing": _failing_pods(world, tables, route, host, f"/{path}"),
            }
    return rows


def _proxy_tables(world: World, gateway: str) -> IngressTables:
    """Return the rules and endpoints that a Gateway's proxy last received."""
    state = world.traffic.state.envoy
    for config in state.configs.values() if state else ():
        if config.gateway == gateway:
            rules = tuple(rule for each in config.listeners for rule in each.rules)
            return IngressTables(rules, config.tables.upstreams)
    return IngressTables()


def _gateway_of(view: View, rule: RouteRule) -> str:
    route = view.get("HTTPRoute", rule.ingress) if rule.is_http_route else None
    places = list_attachments(view, route) if isinstance(route, Unsimulated) else ()
    return next((each.gateway for each in places if each.host == rule.host), "")


def _backends(tables: IngressTables, rule: RouteRule, rate: MilliRate) -> list[Row]:
    """Return a rule's backend Services. Weights are only set if there are several backends."""
    canary = rule.canary
    backends: list[tuple[str, int | None, str]] = [(rule.backend, None, "")]
    if rule.http:
        backends = _route_backends(tables, rule, rule.http)
    elif canary is not None:
        header = f"{canary.header}: {canary.header_value}" if canary.header_value else ""
        backends = [
            (rule.backend, max(canary.total - canary.weight, 0), ""),
            (canary.backend, canary.weight, shorten(header)),
        ]
    rates: Counter[str] = Counter()
    for each, part in split_traffic(tables, rule, rate):
        rates[each.name] += part
    return [
        {
            "service": backend.partition(":")[0],
            "weight": weight,
            "header": header,
            "rate": rates.get(backend, 0),
            "has_endpoints": bool(tables.upstreams.get(backend)),
        }
        for backend, weight, header in backends
        if backend != NO_BACKEND
    ]


def _route_backends(
    tables: IngressTables, rule: RouteRule, http: HttpRule
) -> list[tuple[str, int | None, str]]:
    """Return an HTTPRoute rule's backends, and those that a header selects at the same address."""
    headers: dict[str, str] = {}
    for each in tables.rules:
        is_same_address = (each.host, each.path, each.scheme) == (rule.host, rule.path, rule.scheme)
        if is_same_address and each.http and each.http.headers:
            text = ", ".join(f"{header.name}: {header.value}" for header in each.http.headers)
            headers.setdefault(each.backend, shorten(text))
    weights: Counter[str] = Counter()
    for backend in http.backends:
        weights[backend.name] += backend.weight
    if len(weights) == 1:
        weights[rule.backend] = 100
    names = truncate_list({**weights, **headers})
    return [
        (name, weights[name] if len(names) > 1 else None, headers.get(name, "")) for name in names
    ]


def _failing_pods(
    world: World, tables: IngressTables, route: Route, host: str, path: str
) -> dict[str, MilliRate]:
    """Return the rate of requests that each pod's app fails."""
    if not route.rates.failed:
        return {}
    graph = CallGraph(world)
    peers = (each for endpoints in tables.upstreams.values() for each in endpoints)
    targets = [Target(each.pod, RESPONDS, port=each.port) for each in peers]
    endpoint_pods = {each.pod for each in targets}
    failure_rates = {}
    for pod, rate in truncate_list(each for each in route.rates.pods if each[0] in endpoint_pods):
        result = graph.deliver(
            Rates(rate, pods=((pod, rate),)),
            targets,
            host,
            path,
            scheme="",
            allows_404=route.allows_404,
        )
        failure_rates[pod] = rate - result.ok
    return failure_rates
