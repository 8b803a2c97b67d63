"""Compares what customers get: which routes work, and which app responds."""

from collections.abc import Iterator
from contextlib import suppress

from clusterlab.content.tasks.damage.findings import Damage, name_object
from clusterlab.content.tasks.damage.survey import Change
from simulation.kube.network.hops import Trace
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.service import Ingress
from simulation.lab.browser import InvalidRequest, Navigation, PageLoad, load_page
from simulation.terminal.world import TerminalWorld

Responses = dict[str, Trace | None]
"""The routes that work, each with a sample response. Traffic also counts a 404 as served, and that has none."""


def list_routes(world: TerminalWorld) -> list[str]:
    """Return the routes that have traffic or an Ingress rule."""
    return list(dict.fromkeys([*world.traffic.state.routes, *_map_ingresses(world)]))


def _map_ingresses(world: TerminalWorld) -> dict[str, str]:
    """Return the key of the Ingress that has the rule for each host and path."""
    return {
        f"{rule.host}{each.path}": key_of(ingress)
        for ingress in world.store.list(Ingress)
        for rule in ingress.spec.rules
        for each in (rule.http.paths if rule.http else ())
    }


def sample_routes(world: TerminalWorld, names: list[str]) -> Responses:
    """Return those of some routes that fail no request. One without traffic gets a single request."""
    working: Responses = {}
    for name in names:
        route = world.traffic.state.routes.get(name)
        rates = route.rates if route and route.rates.total() else None
        if rates and any(rates.failed.values()):
            continue
        if (response := _visit(world, name)) or rates:
            working[name] = response
    return working


def send_request(world: TerminalWorld, name: str) -> PageLoad | None:
    """Load a route from outside the cluster, or return None if it's no valid address."""
    with suppress(InvalidRequest):
        navigation = Navigation(f"http://{name}", trusted=(name.partition("/")[0],))
        return load_page(world, navigation, meets_overload=False)
    return None


def _visit(world: TerminalWorld, name: str) -> Trace | None:
    page = send_request(world, name)
    return page.trace if page and 0 < page.trace.code < 400 and not page.stopped_by else None


def compare_routes(change: Change, earlier: Responses) -> Iterator[Damage]:
    """Yield the routes that fail now, or that respond differently."""
    current = sample_routes(change.after.world, list(earlier))
    for name, old in earlier.items():
        if name not in current:
            yield Damage("route", {"route": name} | _find_removed_ingress(change, name))
        elif old and not _is_equivalent(change, old, current[name]):
            yield Damage("answer", {"route": name})


def _find_removed_ingress(change: Change, route: str) -> dict[str, str]:
    key = _map_ingresses(change.before.world).get(route)
    if (
        not key
        or change.after.store.get(Ingress, key)
        or route in _map_ingresses(change.after.world)
    ):
        return {}
    return {"removed": name_object("Ingress", key)}


def _is_equivalent(change: Change, old: Trace, new: Trace | None) -> bool:
    if new is None:
        return False
    was, now = change.before.app_of(old.pod), change.after.app_of(new.pod)
    # Another release of the same app, such as a canary, may respond too.
    return was is None or (
        now is not None and (now in change.successors[was] or was.resembles(now))
    )
