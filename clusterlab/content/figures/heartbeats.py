"""`heartbeats [worker-N] [WORKLOAD] [known] [follow]`: a preset of the stage, with each worker's heartbeats.

Naming a worker adds the timers until it's marked NotReady and until its pods are evicted.
Naming a workload compares its evicted pod with the replacement, while both exist.
`known` shows the second timer before it starts, instead of a question mark.
`follow` times the worker of the workload's pod, wherever that is, with the pod's own toleration as the second timer.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from clusterlab.content.figures.workers import WORKER
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    chosen = [word for word in words if WORKER.fullmatch(word)][:1]
    if "follow" in words:
        chosen = [row["node"] for row in tables.get("pod", {}).values() if row["app"] in words]
    lines = [*chosen, "timers"] if chosen else machine_names(tables, "worker")
    return ["heartbeats", "control-plane", *lines]


FIGURE = Figure(_shows, options=("known", "follow"), takes_names=True)
