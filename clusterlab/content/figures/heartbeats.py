"""`heartbeats [worker-N] [WORKLOAD] [known]`: the heartbeats that reach the control plane from each worker.

Naming a worker shows only that worker, with the timers until it's marked NotReady and until its pods are evicted.
Naming a workload compares its evicted pod with the replacement, while both exist.
`known` shows the second timer before it starts, instead of a question mark.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from clusterlab.content.figures.workers import WORKER
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    chosen = [word for word in words if WORKER.fullmatch(word)][:1]
    lines = [*chosen, "timers"] if chosen else machine_names(tables, "worker")
    return ["heartbeats", "control-plane", *lines]


FIGURE = Figure(_shows, options=("known",), takes_names=True)
