"""Generates light synthetic traffic for idle routes, so that failed requests can be counted."""

import re
from collections import Counter
from collections.abc import Collection, Iterator
from itertools import islice

from simulation.chaos.apps import workloads_by_service
from simulation.chaos.limits import CHAOS_ROUTES_MAX
from simulation.chaos.report import Rules
from simulation.kube.limits import DNS_RECORDS_MAX
from simulation.kube.network.capacity import capacity_of
from simulation.kube.network.dns.public_hosts import is_public_host
from simulation.kube.network.envoy.diagnosis import find_gateway
from simulation.kube.network.ingress.routing import match_rule
from simulation.kube.network.ingress.tables import build_ingress_tables
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.service import Service
from simulation.kube.rules.envoy_gateway import owning_gateway, proxy_key
from simulation.kube.store.view import View
from simulation.kube.world import World

LIGHT_RPS = 10
SURGE_FACTOR = 3
"""The traffic test multiplies every route's requests by this."""
PLAIN_PATH = re.compile(r"/(?:[\w/~%@:=,-]|\.(?=\w))*", re.ASCII)
"""The part of a rule's path that comes before any regular expression."""


def choose_light_traffic(world: World, rules: Rules) -> dict[str, int]:
    """Return requests per second by route, low enough for a single pod to serve all of its Service's traffic."""
    pods = {
        service: workloads[0].pods[0]
        for service, workloads in workloads_by_service(world).items()
        if workloads and workloads[0].pods
    }
    idle_routes = (
        (route, service) for route, service in _list_quiet_routes(world) if service in pods
    )
    services = dict(islice(idle_routes, CHAOS_ROUTES_MAX if rules.is_limited else None))
    routes_per_pod = Counter(key_of(pods[service]) for service in services.values())
    rates, assigned_rps = {}, Counter[str]()
    for route, service in services.items():
        pod = pods[service]
        capacity = capacity_of(world, pod) // 1_000
        # A pod without a limit loses CPU to busy neighbors, so made-up traffic leaves it room.
        has_limit = any(each.resources.limits.cpu for each in pod.spec.containers)
        if not rules.is_graded:
            capacity = max(capacity // SURGE_FACTOR, min(capacity, 1))
        elif not has_limit:
            capacity //= SURGE_FACTOR
        key = key_of(pod)
        rates[route] = min(
            LIGHT_RPS, max(capacity // routes_per_pod[key], 1), capacity - assigned_rps[key]
        )
        assigned_rps[key] += rates[route]
    return rates


def lower_to_fit(world: World, guessed: Collection[str]) -> dict[str, int]:
    """Return reduced rates for synthetic routes that could overload a pod, directly or through other apps."""
    state, backends = world.traffic.state, workloads_by_service(world)
    pods = {
        each.key: each.pods for workloads in backends.values() for each in workloads if each.pods
    }
    workloads_of = {
        name: {e.key for e in workloads if e.pods} for name, workloads in backends.items()
    }
    owners = {key_of(pod): key for key, workload_pods in pods.items() for pod in workload_pods}
    loads, callees = Counter[str](), dict[str, set[str]]()
    for caller in state.callers.values():
        for link in (each for each in caller.links if each.rates.total()):
            called_workloads = workloads_of.get(link.service, set())
            loads.update(dict.fromkeys(called_workloads, link.rates.total()))
            callees.setdefault(owners.get(caller.pod, ""), set()).update(called_workloads)
    reachable_workloads: dict[str, set[str]] = {}
    for name, route in state.routes.items():
        workloads = set(workloads_of.get(route.service, ())) if route.rps else set()
        reachable_workloads[name] = workloads
        loads.update(dict.fromkeys(workloads, route.rps * 1_000))
        while (
            newly_reached := {each for key in workloads for each in callees.get(key, ())}
            - workloads
        ):
            workloads |= newly_reached
    in_real_use = {
        key
        for name in reachable_workloads
        if name not in guessed
        for key in reachable_workloads[name]
    }
    reduced_rates: dict[str, int] = {}
    for name in guessed:
        rps = world.traffic.requested_rps(name)
        for key in reachable_workloads.get(name, ()):
            max_rps = rps * capacity_of(world, pods[key][0]) // loads[key]
            # One request per second is worth keeping, even if it can't be tripled.
            minimum = int(key not in in_real_use and (max_rps > 0 or rps > 1))
            if (rate := max(max_rps // SURGE_FACTOR, minimum)) < reduced_rates.get(name, rps):
                reduced_rates[name] = rate
    return reduced_rates


def list_node_port_services(world: World) -> list[Service]:
    """Return the apps' Services that users reach on a node's address or an external IP, with no load balancer."""
    selected = workloads_by_service(world) if world.settings.load_balancers else {}
    return [
        each
        for each in world.store.list(Service)
        if selected.get(key_of(each)) and each.spec.type != "LoadBalancer"
        if each.spec.type == "NodePort" or each.spec.external_ips
    ]


def list_dns_records(world: World, routes: Collection[str]) -> list[str]:
    """Return the commands that point these routes' hosts at their Gateways."""
    found = _list_quiet_gateway_routes(world)
    return list(dict.fromkeys(line for route, _, line in found if line and route in routes))


def _list_quiet_gateway_routes(world: World) -> Iterator[tuple[str, str, str]]:
    """Yield each Gateway route without traffic, its Service, and the `point-dns` command that it needs.

    A host that's already in use isn't repointed.
    """
    state = world.traffic.state
    busy_routes = [name for name, each in state.routes.items() if each.rps]
    used_hosts = {rule.host for rule in build_ingress_tables(View(world.store)).rules}
    used_hosts |= {name.partition("/")[0] for name in busy_routes}
    addresses = dict(state.host_addresses or {})
    configs = {each.gateway: each for each in state.envoy.configs.values()} if state.envoy else {}
    for gateway, config in configs.items():
        service = world.store.get(Service, proxy_key(gateway))
        if service is None or not (ingress := service.status.load_balancer.ingress):
            continue
        # Users start on port 80, which may redirect them to another listener.
        listeners = config.listeners if any(each.port == 80 for each in config.listeners) else ()
        rules, address = [rule for each in listeners for rule in each.rules], ingress[0].ip
        parts = (
            e.partition("?")[0].partition("/")
            for e in busy_routes
            if find_gateway(world, e) == gateway
        )
        used_rules = [match_rule(rules, host, f"/{path}") for host, _, path in parts]
        for rule in rules:
            host = rule.host.replace("*", "www") or address
            if host not in used_hosts and is_public_host(host) and len(addresses) < DNS_RECORDS_MAX:
                addresses.setdefault(host, address)
            route = host + _plain_path(rule.path)
            if (
                addresses.get(host, host) == address
                and rule not in used_rules
                and route not in busy_routes
            ):
                line = "" if find_gateway(world, route) else f"point-dns {host} {gateway}"
                yield route, rule.backend.partition(":")[0], line


def _plain_path(path: str) -> str:
    found = PLAIN_PATH.match(path)
    return found[0] if found else "/"


def _list_quiet_routes(world: World) -> Iterator[tuple[str, str]]:
    busy_routes = {name: each for name, each in world.traffic.state.routes.items() if each.rps}
    rules = list(build_ingress_tables(View(world.store)).rules)
    parts = (name.partition("?")[0].partition("/") for name in busy_routes)
    used_rules = [match_rule(rules, host, f"/{path}") for host, _, path in parts]
    for rule in rules:
        route = (rule.host.replace("*", "www") or "any-host.test") + _plain_path(rule.path)
        if rule not in used_rules and route not in busy_routes:
            yield route, rule.backend.partition(":")[0]
    yield from ((route, service) for route, service, _ in _list_quiet_gateway_routes(world))
    busy_hosts = {re.split("[:/]", name)[0] for name in busy_routes}
    for service in world.store.list(Service):
        ports = [each.port for each in service.spec.ports if each.protocol == "TCP"]
        is_app = ports and not owning_gateway(service.metadata.labels)
        if not is_app:
            continue
        for address in service.status.load_balancer.ingress[:1]:
            if address.ip and address.ip not in busy_hosts:
                yield address.ip + ("/" if 80 in ports else f":{ports[0]}/"), key_of(service)
