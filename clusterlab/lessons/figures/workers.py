"""`workers [small] [worker-N] [WORKLOAD…]`: the worker nodes, with the pods of some workloads or of all.

Each worker shows its real state next to the status that the cluster has recorded. `small` draws each pod as one
line, without its name suffix. Naming a worker that doesn't exist yet keeps a place for it.
"""

import re
from collections.abc import Sequence

from clusterlab.lessons.figures.figure import Figure, app_names, machine_names
from simulation.projection.deltas import Tables

WORKER = re.compile(r"worker-\d+")


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    spares = [word for word in words if WORKER.fullmatch(word)]
    apps = [word for word in words if word not in ("small", *spares)]
    pods = [f"pod/{name}" for name in apps or app_names(tables)]
    return [*machine_names(tables, "worker"), *spares, *pods, "new-pods", "queue"]


FIGURE = Figure(_shows, options=("small",), takes_names=True)
