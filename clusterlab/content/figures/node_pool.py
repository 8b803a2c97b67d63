"""`node-pool SERVICE…`: a preset of the stage, with the workers that the node autoscaler adds and removes, and their cost.

Pods that run the pause image are drawn as placeholders. `cost` highlights the cost, and `queue` the Pending pods.
"""

from collections.abc import Sequence

from clusterlab.content.figures import workers
from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    return [*workers.FIGURE.shows(tables, ()), "cost", *(f"service/{name}" for name in words)]


FIGURE = Figure(_shows, required=("SERVICE",), takes_names=True, counts_failures=True)
