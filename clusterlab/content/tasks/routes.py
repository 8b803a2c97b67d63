"""Finds the routes that worked when a task opened, and no longer do."""

from collections.abc import Container, Iterator
from contextlib import suppress

from msgspec.structs import replace

from clusterlab.content.tasks.app_states import Trouble
from simulation.kernel.units import ceil_div
from simulation.kube.objects.service import Ingress
from simulation.lab.browser import InvalidRequest, parse_address, trace_from_workstation
from simulation.terminal.world import TerminalWorld


def find_broken_route(
    start: TerminalWorld, world: TerminalWorld, exempt: Container[str]
) -> Trouble | None:
    """Return the first route that fails now, but didn't at the start. One without traffic gets a single request."""
    for name in list_routes(start):
        if name in exempt or not (percent := measure_failures(world, name)):
            continue
        if not measure_failures(start, name):
            return Trouble("route-down" if percent == 100 else "route-failing", name, f"{percent}%")
    return None


def list_routes(world: TerminalWorld) -> list[str]:
    """Return the routes that have traffic or an Ingress rule."""
    return list(dict.fromkeys([*world.traffic.state.routes, *_list_ingress_paths(world)]))


def _list_ingress_paths(world: TerminalWorld) -> Iterator[str]:
    for ingress in world.store.list(Ingress):
        for rule in ingress.spec.rules:
            yield from (
                f"{rule.host}{each.path}" for each in (rule.http.paths if rule.http else ())
            )


def measure_failures(world: TerminalWorld, name: str) -> int:
    """Return the percentage of a route's requests that fail, rounded up."""
    route = world.traffic.state.routes.get(name)
    if route and (total := route.rates.total()):
        return ceil_div(100 * sum(route.rates.failed.values()), total)
    with suppress(InvalidRequest):
        request = replace(parse_address(f"http://{name}"), seed=0)
        if 0 < trace_from_workstation(world, request).code < 400:
            return 0
    return 100
