"""`placement [WORKLOAD] [worker-N]`: the workers with their labels, and a gate on each one that has a taint.

New pods pass a gate or bounce off it. A workload gets its own path to each worker, and a card with its tolerations, node
selector and node affinity. While it has Pending pods, its paths only appear with the explanations.
Naming a worker that doesn't exist yet
keeps a place for it. `taint`, `label` and `rules` highlight the taints, the labels and the workload's rules.
"""

from collections.abc import Sequence

from clusterlab.content.figures import workers
from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    has_workload = not all(map(workers.WORKER.fullmatch, words))
    rules = ["rules"] if has_workload else []
    return [*workers.FIGURE.shows(tables, words), "taint", "label", *rules]


FIGURE = Figure(_shows, takes_names=True)
