"""`scaling DEPLOYMENT [slider]`: an autoscaler's close-up, with a gauge for each pod's usage, and the formula.

The gauges show the metric that the autoscaler follows, or CPU if there's no autoscaler. `control: load ROUTE` turns
the traffic into a slider for a task, and `slider` does so for a whole step. `light` can also name `formula`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    objects = (f"{kind}/{arguments[0]}" for kind in ("pod", "service", "deployment"))
    return ["users", "formula", "new-pods", "queue", *objects]


FIGURE = Figure(_shows, required=("DEPLOYMENT",), options=("slider",))
