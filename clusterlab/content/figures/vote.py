"""`vote [OPTION…] [APP…]`: the vote's close-up, with a seat for each control plane node.

- `votes`: the latest kubectl command, and which nodes have saved it.
- `buildings`: the nodes in two buildings, with their leader and the cable between them.
- `sites`: three buildings, for the nodes with the label `pool=a`, `pool=b` or `pool=c`. They hold a `drag` control.
- `sizes`: a table of how many nodes a control plane can lose, up to its current size.

Any other word names a Deployment, whose number of pods is shown. The majority is only marked when explanations are shown.
"""

from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from simulation.projection.deltas import Tables

OPTIONS = ("votes", "buildings", "sites", "sizes")


def _shows(tables: Tables, words: Sequence[str]) -> Iterator[str]:
    yield from ("control-plane", *machine_names(tables, "control-plane"))
    yield from (f"deployment/{word}" for word in words if word not in OPTIONS)


FIGURE = Figure(_shows, options=OPTIONS, takes_names=True)
