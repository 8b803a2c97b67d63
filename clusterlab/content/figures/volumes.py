"""`volumes WORKLOAD [WORKER] [classes]`: where a workload's data is: in its pod, on a worker's disk or on a file server.

Each disk shows the shop's orders that it holds. It's laid out for two workers. A worker's name zooms in on that worker,
without claims. `classes` shows where each StorageClass would put a volume, as long as there is no claim.
`light` can also name `volumes`, `claims` and `file-server`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    workers = machine_names(tables, "worker")
    only = [name for name in workers if name in arguments[1:]][:1]
    places = only or [*workers, "claims", "file-server"]
    return [f"pod/{arguments[0]}", "new-pods", "volumes", *places]


FIGURE = Figure(_shows, required=("WORKLOAD",), options=("classes",), takes_names=True)
