"""`capacity [OPTION…] [DEPLOYMENT] [worker-N]`: a preset of the stage, with each pod's request and a place for waiting pods.

When explanations are shown, a pod that fits nowhere is laid into each worker's gap. Naming a Deployment mutes the
other pods. Naming a worker that doesn't exist yet keeps a place for it.

- `memory` measures memory instead of CPU.
- `scheduler` names the scheduler, where the pods wait.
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
