"""Chooses traffic for the routes that have none, so that their lost requests can be counted."""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import islice

from simulation.chaos.apps import workloads_by_service
from simulation.chaos.limits import CHAOS_ROUTES_MAX
from simulation.chaos.report import Rules
from simulation.kube.network.endpoints import capacity_of
from simulation.kube.network.ingress.routing import match_rule
from simulation.kube.network.ingress.tables import build_ingress_tables
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.service import Service
from simulation.kube.store.view import View
from simulation.kube.world import World

LIGHT_RPS = 10
SURGE = 3
"""The traffic test multiplies every route's requests by this."""
PLAIN_PATH = re.compile(r"/(?:[\w/~%@:=,-]|\.(?=\w))*", re.ASCII)
"""The part of a rule's path that comes before any regular expression."""


def choose_light_traffic(world: World, rules: Rules) -> dict[str, int]:
    """Return requests per second by route. One pod alone can serve all that its Service gets."""
    pods = {
        service: workloads[0].pods[0]
        for service, workloads in workloads_by_service(world).items()
        if workloads and workloads[0].pods
    }
    quiet = (each for each in _list_quiet_routes(world) if each[1] in pods)
    services = dict(islice(quiet, CHAOS_ROUTES_MAX if rules.is_limited else None))
    sharing = Counter(key_of(pods[service]) for service in services.values())
    rates, sent = {}, Counter[str]()
    for route, service in services.items():
        pod = pods[service]
        capacity = capacity_of(world, pod) // 1_000
        # A real pod without a limit could use idle CPU, so made-up traffic mustn't overload it.
        has_limit = any(each.resources.limits.cpu for each in pod.spec.containers)
        # What a request costs an unknown image is a guess.
        is_guess = any(world.images.profile(each.image).is_assumed for each in pod.spec.containers)
        has_limit = has_limit and (rules.is_graded or not is_guess)
        capacity, key = capacity if has_limit else capacity // SURGE, key_of(pod)
        rates[route] = min(LIGHT_RPS, max(capacity // sharing[key], 1), capacity - sent[key])
        sent[key] += rates[route]
    return rates


def list_node_port_services(world: World) -> list[Service]:
    """Return the apps' Services that users reach on a node's address or an external IP, with no load balancer."""
    selected = workloads_by_service(world) if world.settings.load_balancers else {}
    return [
        each
        for each in world.store.list(Service)
        if selected.get(key_of(each)) and each.spec.type != "LoadBalancer"
        if each.spec.type == "NodePort" or each.spec.external_ips
    ]


def _list_quiet_routes(world: World) -> Iterator[tuple[str, str]]:
    busy = {name: each for name, each in world.traffic.state.routes.items() if each.rps}
    rules = list(build_ingress_tables(View(world.store)).rules)
    parts = (name.partition("?")[0].partition("/") for name in busy)
    used = [match_rule(rules, host, f"/{path}") for host, _, path in parts]
    for rule in rules:
        host, path = rule.host.replace("*", "www") or "any-host.test", PLAIN_PATH.match(rule.path)
        route = host + (path[0] if path else "/")
        if rule not in used and route not in busy:
            yield route, rule.backend.partition(":")[0]
    busy_hosts = {re.split("[:/]", name)[0] for name in busy}
    for service in world.store.list(Service):
        ports = [each.port for each in service.spec.ports if each.protocol == "TCP"]
        for address in service.status.load_balancer.ingress[:1] if ports else ():
            if address.ip and address.ip not in busy_hosts:
                yield address.ip + ("/" if 80 in ports else f":{ports[0]}/"), key_of(service)
