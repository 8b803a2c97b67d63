"""`probes WORKLOAD [DEPENDENCY…]`: its Service and pods, and the last minute of one pod, with a lane for each probe.

The lanes follow the selected pod, or else a pod that has had trouble. Each dependency is a workload, and shows whether
it's running. `light` can also name `readiness`, `liveness` and `startup`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    pods = [f"pod/{name}" for name in arguments]
    return ["readiness", "liveness", "startup", *pods, f"service/{arguments[0]}"]


FIGURE = Figure(_shows, required=("WORKLOAD",), takes_names=True)
