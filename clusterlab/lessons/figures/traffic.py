"""`traffic [SERVICE…]`: the customers, and how their requests to each Service are doing."""

from collections.abc import Sequence

from clusterlab.lessons.figures.figure import Figure, service_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, names: Sequence[str]) -> list[str]:
    return ["users", *(f"service/{name}" for name in names or service_names(tables))]


FIGURE = Figure(_shows, takes_names=True)
