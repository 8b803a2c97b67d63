"""Extracts each app's Service addresses and data directories, for the dependency and warning checks."""

from typing import NamedTuple

from simulation.chaos.apps import pods_of
from simulation.chaos.data_stores import DataVolume, list_data_volumes
from simulation.chaos.report import App
from simulation.kube.doubts import Need, list_needs
from simulation.kube.world import World


class AppSettings(NamedTuple):
    """The Services and data directories in the configuration of an app's first pod."""

    needs: list[Need]
    data_volumes: list[DataVolume]


def read_app_settings(world: World, apps: list[App]) -> dict[str, AppSettings]:
    """Return the settings of each working app, by its key."""
    return {
        app.key: AppSettings(list_needs(world, pod), [*list_data_volumes(world, pod)])
        for app in apps
        if not app.broken
        for pod in pods_of(world, app.key)[:1]
    }
