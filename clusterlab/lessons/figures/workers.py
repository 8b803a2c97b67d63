"""`workers [WORKLOAD…]`: the worker nodes, with the pods of some workloads or of all."""

from collections.abc import Sequence

from clusterlab.lessons.figures.figure import Figure, app_names, machine_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, apps: Sequence[str]) -> list[str]:
    pods = [f"pod/{name}" for name in apps or app_names(tables)]
    return [*machine_names(tables, "worker"), *pods, "new-pods", "queue"]


FIGURE = Figure(_shows, takes_names=True)
