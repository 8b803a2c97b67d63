"""Traffic sources: the Ingress rules, HTTPRoutes, node ports, load balancers and pods that lead to each Service.

Rules are listed as they're written, so that one that no controller serves is visible too. The ingress
controller's routing decides which rule gets the users' requests.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from simulation.kube.network.ingress.annotations.options import parse_canary
from simulation.kube.network.ingress.gateways import NOBODY, build_gateway_rules
from simulation.kube.network.ingress.ingresses import build_ingress_rules, list_served_ingresses
from simulation.kube.network.ingress.routing import RouteRule, match_rule
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Ingress, Service
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS
from simulation.kube.rules.unstructured import get_int, get_map, get_maps, get_string, get_strings
from simulation.kube.store.view import View
from simulation.kube.world import World
from simulation.machines.machine import WORKER
from simulation.projection.deltas import Row
from simulation.projection.workloads import row_key

REGEX_SYNTAX = re.compile(r"\.?[*+?]|[(\[{|$\\]")


class Rule(NamedTuple):
    """One path of an Ingress or HTTPRoute, and one Service that it leads to."""

    kind: str
    key: str
    host: str
    path: str
    service: str
    scheme: str = "http"
    weight: int | None = None


def live_inputs(world: World) -> tuple[object, ...]:
    """Return everything outside the store that the sources depend on."""
    traffic = world.traffic.state
    callers = sorted((each.pod, each.service, each.process) for each in traffic.clients.values())
    return _node_address(world), sorted(traffic.routes), callers


def find_sources(world: World) -> dict[str, list[Row]]:
    """Return the sources by Service key. The Service of a rule may not exist."""
    found: dict[str, list[Row]] = {}
    for service, source in (*_rule_sources(world), *_port_sources(world), *_callers(world)):
        found.setdefault(service, []).append(source)
    return found


def _source(kind: str, object_kind: str, key: str, label: str, url: str) -> Row:
    return {
        "kind": kind,
        "object": {"kind": object_kind, "key": key},
        "label": label,
        "weight": None,
        "url": url,
        "from": "",
        "routes": [],
        "clients": [],
    }


def _rule_sources(world: World) -> Iterator[tuple[str, Row]]:
    view = View(world.store)
    served = [*build_ingress_rules(view, list_served_ingresses(view)), *build_gateway_rules(view)]
    weights, routes = _canary_weights(served), _assign_routes(world, served)
    listeners: dict[str, dict[str, str]] = {}
    for each in served:
        if each.scheme and each.backend != NOBODY:
            listeners.setdefault(each.ingress, {}).setdefault(each.host, each.scheme)
    rules = [rule for each in view.list(Ingress) for rule in _ingress_rules(each)]
    for route in view.list("HTTPRoute"):
        rules += _http_route_rules(route, listeners.get(key_of(route), {}))
    for identity, rule in {each[:5]: each for each in rules}.items():
        host = rule.host.replace("*", "www") or LOAD_BALANCER_ADDRESS
        url = f"{rule.scheme}://{host}{REGEX_SYNTAX.split(rule.path)[0] or '/'}"
        label = f"{rule.host or '*'}{rule.path or '/*'}"
        source = _source(rule.kind, rule.kind, rule.key, label, url)
        source["weight"] = weights.get(identity, rule.weight)
        source["routes"] = routes.get(identity, [])
        yield rule.service, source


def _ingress_rules(ingress: Ingress) -> Iterator[Rule]:
    """Yield an Ingress's rules. The default backend has an empty path."""
    spec, key, namespace = ingress.spec, key_of(ingress), ingress.metadata.namespace
    paths = [
        (rule.host, each.path or "/", each.backend)
        for rule in spec.rules
        for each in (rule.http.paths if rule.http else ())
    ]
    if spec.default_backend is not None:
        paths += [(host, "", spec.default_backend) for host in [e.host for e in spec.rules] or [""]]
    secure = {host for each in spec.tls for host in each.hosts}
    # A canary gets nothing until the controller pairs it with a regular rule.
    weight = None if parse_canary(ingress, "") is None else 0
    for host, path, backend in paths:
        if backend.service is not None:
            service, scheme = (
                f"{namespace}/{backend.service.name}",
                "https" if host in secure else "http",
            )
            yield Rule("Ingress", key, host, path, service, scheme, weight)


def _http_route_rules(route: AnyObject, listeners: dict[str, str]) -> Iterator[Rule]:
    """Yield an HTTPRoute's rules. `listeners` has the scheme of each host that a Gateway serves it on."""
    spec, namespace = get_map(route.rest, "spec"), route.metadata.namespace
    hosts = listeners or dict.fromkeys(get_strings(spec, "hostnames") or [""], "http")
    for rule in get_maps(spec, "rules"):
        weights: dict[str, int] = {}
        for each in get_maps(rule, "backendRefs"):
            if get_string(each, "name") and get_string(each, "kind", "Service") == "Service":
                service = f"{get_string(each, 'namespace', namespace)}/{get_string(each, 'name')}"
                weights[service] = weights.get(service, 0) + max(get_int(each, "weight", 1), 0)
        total = max(sum(weights.values()), 1)
        for match in get_maps(rule, "matches") or [{}]:
            path = get_string(get_map(match, "path"), "value", "/")
            for service, weight in weights.items():
                percent = round(100 * weight / total) if len(weights) > 1 else None
                for host, scheme in hosts.items():
                    yield Rule("HTTPRoute", key_of(route), host, path, service, scheme, percent)


def _identity(rule: RouteRule, key: str, backend: str) -> tuple[str, ...]:
    """Return the first five fields of the Rule that one of the controller's rules came from."""
    kind = "HTTPRoute" if rule.scheme else "Ingress"
    return kind, key, rule.host, "" if rule.default else rule.path, backend.partition(":")[0]


def _canary_weights(served: list[RouteRule]) -> dict[tuple[str, ...], int]:
    found = {}
    for rule in served:
        if rule.canary is not None and not rule.scheme:
            percent = 100 * min(rule.canary.weight, rule.canary.total) // rule.canary.total
            found[_identity(rule, rule.ingress, rule.backend)] = 100 - percent
            found[_identity(rule, rule.canary.ingress, rule.canary.backend)] = percent
    return found


def _assign_routes(world: World, served: list[RouteRule]) -> dict[tuple[str, ...], list[str]]:
    """Return the keys in the `route` table whose requests each rule gets."""
    found: dict[tuple[str, ...], list[str]] = {}
    forwarding = [each for each in served if each.backend != NOBODY]
    for name in sorted(world.traffic.state.routes):
        host, _, path = name.partition("/")
        rule = match_rule(forwarding, host, f"/{path}")
        if rule is not None:
            found.setdefault(_identity(rule, rule.ingress, rule.backend), []).append(name)
            if rule.canary is not None and rule.canary.weight:
                canary = _identity(rule, rule.canary.ingress, rule.canary.backend)
                found.setdefault(canary, []).append(name)
    return found


def _node_address(world: World) -> str:
    workers = (each for each in world.machines.values() if each.role == WORKER and each.is_on)
    return min((each.address for each in workers), default="")


def _port_sources(world: World) -> Iterator[tuple[str, Row]]:
    node = _node_address(world)
    for service in world.store.list(Service):
        key, balancers = key_of(service), service.status.load_balancer.ingress
        ports = sorted({each.port for each in service.spec.ports})
        if service.spec.type == "LoadBalancer" and not balancers:
            # The lab has no cloud provider, so this is the usual case.
            yield key, _source("LoadBalancer", "Service", key, "<pending>", "")
        for label in (f"{e.ip or e.hostname}:{port}" for e in balancers[:1] for port in ports):
            yield key, _source("LoadBalancer", "Service", key, label, f"http://{label}/")
        for port in sorted({each.node_port for each in service.spec.ports if each.node_port}):
            url = f"http://{node}:{port}/" if node else ""
            yield key, _source("NodePort", "Service", key, f":{port}", url)


def _callers(world: World) -> Iterator[tuple[str, Row]]:
    found: dict[tuple[str, str], Row] = {}
    for client in sorted(world.traffic.state.clients.values(), key=lambda e: (e.pod, e.process)):
        pod = world.store.get(Pod, client.pod)
        if pod is None or not client.service:
            continue
        caller = row_key(world.store, pod)
        if (client.service, caller) not in found:
            namespace, kind, name = caller.split("/", 2)
            url = f"http://{client.asks.host}:{client.asks.port}{client.asks.path}"
            source = _source("Caller", kind, f"{namespace}/{name}", name, url)
            found[client.service, caller] = source | {"from": client.pod}
        clients = found[client.service, caller]["clients"]
        if client.pod not in clients[-1:]:
            clients.append(client.pod)
    return ((service, source) for (service, _), source in found.items())
