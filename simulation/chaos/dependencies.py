"""Follows the dependencies between apps. `kube/doubts.py` finds them in each app's settings."""

from collections.abc import Collection

from simulation.chaos.report import App
from simulation.kube.world import World


def list_called_services(world: World, apps: list[App]) -> set[str]:
    """Return the Services that apps name in their configuration, or that the lab has seen them call."""
    links = (link for each in world.traffic.state.callers.values() for link in each.links)
    return {each.service for each in links} | {each for app in apps for each in app.needs}


def find_down_dependencies(apps: list[App], down: Collection[str]) -> dict[str, str]:
    """Map each affected app to a failed Service that it depends on, directly or transitively."""
    backends: dict[str, set[str]] = {}
    for app in apps:
        for service in app.services:
            backends.setdefault(service, set()).add(app.key)
    affected_apps, down_service_of = set(down), dict[str, str]()
    while True:
        failed_services = {service for service, keys in backends.items() if keys <= affected_apps}
        newly_affected = {
            app.key: min(failed_services.intersection(app.needs))
            for app in apps
            if app.key not in down_service_of and not failed_services.isdisjoint(app.needs)
        }
        if not newly_affected:
            return down_service_of
        down_service_of |= newly_affected
        affected_apps.update(newly_affected)
