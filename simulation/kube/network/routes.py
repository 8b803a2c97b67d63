"""User routes: the request rate of each route and its running totals.

Totals are rate times elapsed time, with the remainder carried over, so requests sent always equal requests
served plus requests failed. `kube/network/traffic/solver.py` computes the rates.
"""

from collections.abc import Mapping
from typing import Protocol

from simulation.kernel.records import Record
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import Duration, Instant, MilliCpu
from simulation.kube.cluster import CoreCluster
from simulation.kube.network.flows import MilliRate
from simulation.kube.network.ingress.annotations.rate_limit import Bucket
from simulation.kube.network.ingress.routing import match_rule
from simulation.kube.network.ingress.tables import (
    Destination,
    IngressTables,
    SourceVersions,
    build_ingress_tables,
)
from simulation.kube.network.load_patterns import LoadPattern
from simulation.kube.network.state import Client, Route, SharedProxyCache, TrafficState
from simulation.kube.rules.ingress_class import SERVICE_ADDRESSES
from simulation.kube.store.view import View

PODS = "pods"
"""The subject of a solve event that was scheduled because a container started or stopped listening."""
INGRESS_NAMESPACE = "ingress-nginx"
"""The namespace of the ingress controller's pods."""


class RoutedCluster(CoreCluster, Protocol):
    """A cluster that has user traffic."""

    traffic: Traffic


def balancer_address(cluster: RoutedCluster, route: str) -> tuple[str, int] | None:
    """Return the IP address and port that a route leads to, if the address is from the pool for LoadBalancer Services."""
    host, _, port = route.partition("/")[0].partition(":")
    host = (cluster.traffic.state.host_addresses or {}).get(host.lower(), host)
    if not cluster.settings.load_balancers or host not in SERVICE_ADDRESSES:
        return None
    return host, int(port) if port.isdecimal() and len(port) <= 5 else 80


class SolverInputs(Record):
    """The inputs of the last solve, apart from the changes reported through `Traffic.changed`."""

    tables: tuple[tuple[str, IngressTables], ...]
    """The routing tables of the ingress controller on each machine."""
    pods: frozenset[str]
    """The endpoints in those tables."""
    node_load: dict[str, MilliCpu]
    """The CPU that requests use on each node, none of which was crowded."""

    def depends_on(self, key: str) -> bool:
        """Return whether requests pass through a pod."""
        return key in self.pods or key.startswith(f"{INGRESS_NAMESPACE}/")


class Traffic:
    """A lab's user traffic, and the caches that the solver uses."""

    def __init__(self, state: TrafficState) -> None:
        self.state = state
        self.tables: dict[str, tuple[SourceVersions | None, IngressTables]] = {}
        """Each machine's cached ingress tables, and the versions that they were built from."""
        self._scheduled_at: Instant = -1
        self.shared_cache = SharedProxyCache((-1, -1))
        self.temporary_buckets: dict[str, Bucket] = {}
        """Rate limit buckets for read-only requests. These are never checkpointed."""
        self.solver_inputs: SolverInputs | None = None
        """The inputs of the current rates, or None if something has changed since."""
        self.solve_count = 0
        """Changes whenever the routes get new rates."""
        self.destinations: dict[str, tuple[IngressTables, Destination]] = {}
        """Where each route's requests last ended up, and the tables that decided it."""
        self.metered_until: Instant = -1
        """The CPU counters need no update until this time, unless the load changes."""
        self.allowances: Mapping[str, MilliRate] = {}
        """While the solver works on one sender, the rate that it may have of each pod that is nearly full."""

    def requested_rps(self, name: str) -> int:
        """Return a route's current requests per second."""
        route = self.state.routes.get(name)
        return route.rps if route else 0

    def requests_served(self, pod: str) -> list[tuple[str, int]]:
        """Return (route, requests per second) for the user traffic that a pod is serving."""
        routes = self.state.routes
        rates = ((name, dict(routes[name].rates.pods).get(pod, 0)) for name in sorted(routes))
        return [(name, rate // 1000) for name, rate in rates if rate]

    def set_load(
        self,
        cluster: CoreCluster,
        name: str,
        rps: int,
        shape: str = "",
        over: Duration = 0,
        keeps: bool = False,
    ) -> None:
        """Set a route's requests per second, either immediately or following a load pattern."""
        route = self.state.routes.setdefault(name, Route())
        route.load_generation += 1
        base_rps = (
            route.load_pattern.low
            if route.load_pattern and route.load_pattern.returns_to_start
            else route.rps
        )
        route.load_pattern = LoadPattern(shape, base_rps, rps, cluster.now, over) if shape else None
        if keeps != route.keep_alive:
            route.keep_alive, route.connection_shares = keeps, {}
        if route.load_pattern is None:
            route.rps = rps
            self.changed(cluster)
        else:
            self._step(cluster, name, route)

    def step(self, cluster: CoreCluster, event: Event) -> None:
        """Apply the next step of a load pattern, unless the pattern has been replaced."""
        route = self.state.routes[event.subject]
        if event.data[0] == route.load_generation:
            self._step(cluster, event.subject, route)

    def _step(self, cluster: CoreCluster, name: str, route: Route) -> None:
        pattern = route.load_pattern
        assert pattern is not None, f"{name} has no load pattern"
        rps = pattern.rate_at(cluster.now)
        if rps != route.rps:
            route.rps = rps
            self.changed(cluster)
        if pattern.is_over(cluster.now):
            route.load_pattern = None
            return
        due = cluster.now + pattern.step
        cluster.timeline.at(due, "traffic/step", name, (route.load_generation,), Phase.TRAFFIC)

    def is_routed(self, cluster: RoutedCluster, name: str) -> bool:
        """Return whether a route matches an Ingress rule or a load balancer, according to the latest state."""
        if cluster.outside.balancer:
            return name.partition("?")[0] in cluster.outside.balancer
        if balancer_address(cluster, name):
            return True
        host, slash, path = name.partition("/")
        rules = build_ingress_tables(View(cluster.store)).rules
        return match_rule(list(rules), host, slash + path) is not None

    def changed(self, cluster: CoreCluster) -> None:
        """Schedule a solve for the end of this instant, because something on a request's path changed."""
        self.solver_inputs = None
        if self.state.solve_due != cluster.now:
            self.state.solve_due = cluster.now
            cluster.timeline.at(cluster.now, "traffic/solve", "", (cluster.now,), Phase.TRAFFIC)

    def pod_changed(self, key: str) -> None:
        """Invalidate the last solve if requests pass through a pod that changed."""
        if self.solver_inputs is not None and self.solver_inputs.depends_on(key):
            self.solver_inputs = None

    def on_listening_changed(self, cluster: CoreCluster, key: str) -> None:
        """Schedule a solve, because one of a pod's containers started or stopped listening."""
        self.pod_changed(key)
        self.schedule_solve(cluster)

    def schedule_solve(self, cluster: CoreCluster) -> None:
        """Schedule a solve for the end of this instant. A large lab may defer it."""
        if cluster.now not in (self.state.solve_due, self._scheduled_at):
            self._scheduled_at = cluster.now
            cluster.timeline.at(cluster.now, "traffic/solve", PODS, (cluster.now,), Phase.TRAFFIC)

    def update_totals(self, cluster: CoreCluster) -> None:
        """Add the requests since the last update to the running totals."""
        elapsed = cluster.now - self.state.solved_at
        self.state.solved_at = cluster.now
        if elapsed <= 0:
            return
        for each in self.senders():
            rates = each.rates
            # Thousandths per second times milliseconds gives millionths of a request, with no rounding.
            each.sent += rates.total() * elapsed
            each.ok += rates.ok * elapsed
            each.slow += rates.slow * elapsed
            for cause, rate in rates.failed.items():
                each.failed[cause] = each.failed.get(cause, 0) + rate * elapsed

    def senders(self) -> list[Route | Client]:
        """Return all user routes and in-cluster clients."""
        return [*self.state.routes.values(), *self.state.clients.values()]
