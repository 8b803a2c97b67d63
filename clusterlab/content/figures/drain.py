"""`drain [WORKLOAD]`: the latest `kubectl drain`, whose evictions pass a workload's PodDisruptionBudget or bounce off it.

With `only` and the names of workers, the other workers are left out.

The pods that the budget covers have a shield. While explanations are shown, the budget shows how many disruptions it
allows. `drain` and `budget` highlight the command and the budget.
"""

from collections.abc import Sequence

from clusterlab.content.figures import workers
from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    return [*workers.FIGURE.shows(tables, ()), "drain", *(["budget"] if words else [])]


FIGURE = Figure(_shows, takes_names=True)
