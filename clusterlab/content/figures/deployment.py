"""`deployment NAME [APP…] [OPTION…]`: the close-up of a Deployment: the pods that it wants and has, and its template.

If you name other apps, their pods are drawn too, but faded.

- `loop` adds the controller's latest decision: how many pods it wanted, how many it counted, and what it did.
  It's hidden while the step withholds its `explanations`.
- `replicasets` adds its ReplicaSets.
- `rollout` lists the pods that the latest rollout created and deleted, in order.
- `suffixes` labels each pod with the end of its name instead of its image's tag, and marks the new ones.
- `customers` adds how the requests to its Service are doing.
- `versions` and `stored` change nothing, because the figure always shows the tags and the control plane.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from simulation.projection.deltas import Tables

SHOWN_BY_OPTION = {
    "loop": ["controller"],
    "replicasets": ["replicasets"],
    "rollout": ["rollout"],
    "versions": [],
    "customers": ["users"],
    "stored": [],
    "suffixes": [],
}


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    name, *words = arguments
    names = [f"deployment/{name}", f"pod/{name}", "template", "control-plane", "new-pods"]
    names += [each for word in words for each in SHOWN_BY_OPTION.get(word, [f"pod/{word}"])]
    return [*names, *machine_names(tables, "worker")]


FIGURE = Figure(_shows, required=("DEPLOYMENT",), options=tuple(SHOWN_BY_OPTION), takes_names=True)
