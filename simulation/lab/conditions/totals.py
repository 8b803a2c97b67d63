"""Request totals since a mark, and the pods that were ready at the mark.

A mark is an instant with the totals at that time. Totals only grow, so differences are exact. Between two
events they depend only on rates and time, so they can also be computed for a future instant.
"""

from collections import Counter

from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.kube.network.state import Route
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_ready
from simulation.kube.world import World

PARTS = 1_000_000
"""Totals are counted in so many parts of a request."""


class Count(Record):
    """What became of requests, in parts of one; slow ones are answered too."""

    answered: int = 0
    slow: int = 0
    failed: int = 0
    service: str = ""
    """Where the route led. A mark remembers it: while no ingress controller answers it is not known."""


class TotalsSnapshot(Record):
    """The traffic totals at one instant."""

    at: Instant
    counts: dict[str, Count] = {}
    """By route."""
    ready: dict[str, int] = {}
    """Ready pods by "namespace/name" of what they belong to."""


def create_mark(world: World, at: Instant) -> TotalsSnapshot:
    """Return a mark for an instant, which may be anywhere before the next event."""
    routes = sorted(world.traffic.state.routes.items())
    counts = {name: _count(world, each, at) for name, each in routes}
    return TotalsSnapshot(at, counts, ready_pods(world))


def requests_since(
    world: World, marks: dict[str, TotalsSnapshot], what: str, name: str, at: Instant
) -> Count:
    """Return the requests to a route or Service between a mark and an instant. Count nothing if the mark is
    missing.
    """
    begun = marks.get(name)
    if begun is None:
        return Count()
    answered = slow = failed = 0
    for route in _names(world, marks, what):
        now = _count(world, world.traffic.state.routes[route], at)
        then = begun.counts.get(route, Count())
        answered += now.answered - then.answered
        slow += now.slow - then.slow
        failed += now.failed - then.failed
    return Count(answered // PARTS, slow // PARTS, failed // PARTS)


def matching_routes(world: World, marks: dict[str, TotalsSnapshot], what: str) -> list[Route]:
    """Return the routes that match a name, either their own or their Service's."""
    return [world.traffic.state.routes[name] for name in _names(world, marks, what)]


def _names(world: World, marks: dict[str, TotalsSnapshot], what: str) -> list[str]:
    found = world.traffic.state.routes
    if what in found:
        return [what]
    key = what if "/" in what else f"default/{what}"
    return [name for name in found if _service(found[name], name, marks) == key]


def _service(route: Route, name: str, marks: dict[str, TotalsSnapshot]) -> str:
    if route.service:
        return route.service
    known = [each.counts[name].service for each in marks.values() if name in each.counts]
    return next((service for service in reversed(known) if service), "")


def _count(world: World, route: Route, at: Instant) -> Count:
    # What the traffic itself adds up when it is settled; reading must not settle it.
    elapsed, rates = at - world.traffic.state.solved_at, route.rates
    slow = route.slow + rates.slow * elapsed
    failed = sum(route.failed.values()) + sum(rates.failed.values()) * elapsed
    return Count(route.ok + rates.ok * elapsed + slow, slow, failed, route.service)


def ready_pods(world: World) -> dict[str, int]:
    """Return how many pods are ready, by "namespace/name" of what they belong to."""
    found: Counter[str] = Counter()
    for pod in world.store.list(Pod):
        if is_ready(pod):
            found.update(f"{pod.metadata.namespace}/{name}" for name in app_names(pod))
    return dict(sorted(found.items()))


def app_names(pod: Pod) -> set[str]:
    """Return the names that select a pod: its app label, its workload's name and its own name."""
    meta = pod.metadata
    names = {meta.name, meta.labels.get("app", meta.name)}
    for owner in meta.owner_references:
        # A Deployment's ReplicaSet has its name and a hash behind it.
        names |= {owner.name, owner.name.rpartition("-")[0] or owner.name}
    return names
