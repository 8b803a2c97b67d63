"""`capacity [OPTION…] [DEPLOYMENT] [worker-N]`: each worker as a bar, with pods as wide as the CPU that they request.

When explanations are shown, a pod that fits nowhere is laid over each worker's free space. Naming a Deployment keeps
a place for its waiting pods and its scale buttons. Naming a worker that doesn't exist yet keeps a place for it.
Pods that are too narrow for a label are part of the gray "other" block, unless they're named or highlighted.

- `memory` measures memory instead of CPU.
- `scheduler` adds the scheduler above the workers.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, app_names, machine_names
from clusterlab.content.figures.workers import WORKER
from simulation.projection.deltas import Tables

OPTIONS = ("memory", "scheduler")


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    names = [word for word in words if word not in OPTIONS]
    named = [name if WORKER.fullmatch(name) else f"deployment/{name}" for name in names]
    pods = [f"pod/{name}" for name in app_names(tables)]
    scheduler = ["scheduler"] if "scheduler" in words else []
    return [*machine_names(tables, "worker"), *named, *pods, *scheduler, "new-pods", "queue"]


FIGURE = Figure(_shows, options=OPTIONS, takes_names=True)
