"""`config CONFIGMAP KEY WORKLOAD…`: one key of a ConfigMap, and the value that each pod holds.

Each pod shows how it got the value: as a variable, in a mounted folder, or with `subPath`. A mounted folder stays
connected, and counts down to its next refresh. The other two are cut off from the ConfigMap.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    name, _, *apps = arguments
    return [f"configmap/{name}", *(f"pod/{app}" for app in apps)]


FIGURE = Figure(_shows, required=("CONFIGMAP", "KEY", "WORKLOAD"), takes_names=True)
