"""`config CONFIGMAP KEY WORKLOAD…`: one key of a ConfigMap, and the value that each pod holds.

Each pod shows how it got the value: as a variable, in a mounted folder, or with `subPath`. While the step
shows its `explanations`, the lines also say which values are kept up to date.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    name, _, *apps = arguments
    return [f"configmap/{name}", *(f"pod/{app}" for app in apps)]


FIGURE = Figure(_shows, required=("CONFIGMAP", "KEY", "WORKLOAD"), takes_names=True)
