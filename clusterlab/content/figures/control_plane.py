"""`control-plane [OPTION…] [APP…]`: the control plane's nodes, and whether it accepts changes.

- `small`: one slim card, for steps about something else.
- `paths`: customers' requests and kubectl's changes, side by side. Put `workers` in the next row.
- `api`: the API server, with `small` or `paths`.
- `taints`: each node's free CPU, its taints and the pods on it.
- `count`: how many nodes can vote, against the quorum.
- `votes`: the latest kubectl command, and which nodes voted for it.
- `election`: the leader, and who voted for whom.
- `buildings`: the nodes in two buildings, with the cable between them and a count for each.
- `sites`: three buildings, for the nodes with the label `pool=a`, `pool=b` or `pool=c`.
- `sizes`: a table of how many nodes a control plane can lose, up to its current size.

Naming a node that doesn't exist yet, such as `cp-5`, keeps a place for it in the large card.

Any other word names an app. The figure shows its Service's traffic and, without `paths`, its pods. The quorum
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
        yield "users"
    if "api" in words and {"small", "paths"} & set(words):
        yield "api-server"
    for app in (word for word in words if word not in OPTIONS and not NODE.fullmatch(word)):
        yield f"service/{app}"
        if "paths" not in words:
            yield from (f"pod/{app}", "new-pods")


FIGURE = Figure(_shows, options=OPTIONS, takes_names=True)
