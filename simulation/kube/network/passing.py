"""Computes the outcome rates of user requests that pass through one ingress controller."""

import msgspec

from simulation.kernel.records import Record
from simulation.kube.network import flows
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.entrance import permission
from simulation.kube.network.flows import ANSWERS, ROUND_TRIPS, MilliRate, Patience, Rates, Target
from simulation.kube.network.load import weighed
from simulation.kube.network.tables import Tables
from simulation.kube.network.throttles import LIMITED, at_once, let_through
from simulation.kube.network.trace import from_pod
from simulation.kube.network.upstream_targets import targets_of
from simulation.kube.network.upstreams import hashed
from simulation.kube.network.visits import End, followed, patience_of, shares
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.ingress.requests import Asked
from simulation.kube.rules.ingress.throttling import Throttle
from simulation.kube.rules.routing import Rule
from simulation.machines.cables import INTERNET

replace = msgspec.structs.replace


class Controller(Record):
    """An ingress controller that receives user traffic."""

    pod: Pod
    answers: bool
    tables: Tables


class Passed(Record):
    """What became of a route's requests at one controller."""

    parts: tuple[Rates, ...]
    service: str = ""
    """The Service port that they are for, if they are for any, and its canary."""
    canary: str = ""


def through(
    cluster: NetworkCluster, controller: Controller, name: str, rate: MilliRate, count: int
) -> Passed:
    """Return the outcomes of a route's requests through one of `count` controllers."""
    end = _end(cluster, controller, name)
    if end.rule is None:
        fate = {end.failed: rate} if end.failed and rate else {}
        return Passed((Rates(0 if end.failed else rate, failed=fate, latency_ms=2),))
    service, canary, options = end.rule.backend, "", end.rule.options
    passing = rate
    if options.throttle is not None:
        total = _asked_of(cluster, controller, end.rule) // count
        passing = let_through(options.throttle, rate, total)
    parts = [Rates(failed={LIMITED: rate - passing} if rate > passing else {})]
    late = ROUND_TRIPS * cluster.links.round_trip_lag(INTERNET, controller.pod.spec.node_name)
    asked = _first(name)
    for backend, part in shares(controller.tables, end.rule, passing):
        canary = backend if end.rule.canary and backend != service else canary
        found = targets_of(cluster, controller.pod, controller.tables, backend)
        halved = [
            replace(each, capacity=each.capacity // count, late_ms=each.late_ms + late)
            for each in found
        ]
        if options.hash_by:
            in_turn = hashed(cluster, options, asked, tuple(halved))
            halved = [each for each in in_turn if each.state == ANSWERS][:1] or halved
        spread = weighed(cluster.traffic.state.routes[name], backend, halved)
        parts += _solved(part, spread, patience_of(options, late), options.throttle)
    return Passed(tuple(parts), service, canary)


def _first(name: str) -> Asked:
    host, _, path = name.partition("/")
    return Asked(host, f"/{path}")


def _end(cluster: NetworkCluster, controller: Controller, name: str) -> End:
    asked = _first(name)
    return followed(
        controller.tables,
        asked.host,
        asked.path,
        lambda url: permission(cluster, controller.pod, url, {}, from_pod),
    )


def _asked_of(cluster: NetworkCluster, controller: Controller, rule: Rule) -> MilliRate:
    """Return how much users ask of an Ingress by all routes: its limits count them together."""
    total = 0
    for name, route in cluster.traffic.state.routes.items():
        end = _end(cluster, controller, name).rule
        total += route.rps * 1_000 if end is not None and end.ingress == rule.ingress else 0
    return total


def _solved(
    rate: MilliRate, targets: list[Target], patience: Patience, throttle: Throttle | None
) -> list[Rates]:
    """Return the outcome rates for a set of endpoints under a limit on concurrent requests."""
    solved = flows.solve(rate, targets, patience)
    most = at_once(throttle, solved.latency_ms)
    if not most or rate <= most:
        return [solved]
    return [flows.solve(most, targets, patience), Rates(failed={LIMITED: rate - most})]
