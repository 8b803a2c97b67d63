"""`close-up [APP…]`: the workers, with each pod drawn large enough to show its IP address and its containers.

It suits a cluster with one or two pods. Name any app that the step mentions before it has a pod.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, app_names, machine_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    apps = (*words, *app_names(tables))
    return [*machine_names(tables, "worker"), *(f"pod/{app}" for app in apps)]


FIGURE = Figure(_shows, takes_names=True)
