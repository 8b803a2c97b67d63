"""`control-plane [OPTION…] [APP…]`: a preset of the stage, with the control plane's nodes and whether it accepts changes.

- `small`: only that, for steps about something else.
- `paths`: the workers, and the customers' requests, which don't pass through the control plane.
- `kubelets`: each worker's kubelet, with `paths`, while explanations are shown.
- `api`: the API server, with `small` or `paths`.
- `taints`: each node's free CPU, its taints and the pods on it.
- `election`: the leader, and who voted for whom.

The options `count`, `votes`, `buildings`, `sites` and `sizes` draw the figure `vote` instead.

Naming a node that doesn't exist yet, such as `cp-5`, keeps a place for it.

Any other word names an app. The stage shows its Deployment, its Service and its pods. The quorum
is only marked when explanations are shown.
"""

import re
from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from simulation.projection.deltas import Tables

OPTIONS = (
    "small",
    "paths",
    "api",
    "kubelets",
    "taints",
    "count",
    "votes",
    "election",
    "buildings",
    "sites",
    "sizes",
)
NODE = re.compile(r"cp-\d+")


def _shows(tables: Tables, words: Sequence[str]) -> Iterator[str]:
    yield from ("control-plane", *machine_names(tables, "control-plane"))
    if "paths" in words:
        yield from ("users", *machine_names(tables, "worker"))
        if "kubelets" in words:
            yield "kubelet"
    if "api" in words and {"small", "paths"} & set(words):
        yield "api-server"
    for app in (word for word in words if word not in OPTIONS and not NODE.fullmatch(word)):
        yield from (f"service/{app}", f"pod/{app}", "new-pods")


FIGURE = Figure(_shows, options=OPTIONS, takes_names=True)
