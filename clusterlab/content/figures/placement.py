"""`placement [WORKLOAD] [worker-N]`: a preset of the stage, with the workers' taints and labels.

With a workload, the control plane shows its tolerations, node selector and node affinity. While
explanations are shown, each worker says whether it would accept a new pod. Naming a worker that doesn't exist yet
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
