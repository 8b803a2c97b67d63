"""`deployment NAME [OPTION…]`: a preset of the stage, with a Deployment, its template's image and its pods.

- `loop` adds the controller's latest decision: how many pods it wanted, how many it counted, and what it did.
  It's hidden while the step withholds its `explanations`.
- `replicasets` adds its ReplicaSets.
- `rollout` lists the pods that the latest rollout created and deleted, in order.
- `versions` labels each pod with its image's tag.
- `customers` adds the requests to the Service with the same name.
- `stored` is accepted, but the stage always draws the Deployment inside the control plane.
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
    "stored": ["control-plane"],
}


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    name, *options = arguments
    names = [f"deployment/{name}", "template"]
    names += [each for option in options for each in SHOWN_BY_OPTION[option]]
    if "stored" in options:
        return names
    nodes = [] if "versions" in options else machine_names(tables, "worker")
    return [*names, f"pod/{name}", "new-pods", *nodes]


FIGURE = Figure(_shows, required=("DEPLOYMENT",), options=tuple(SHOWN_BY_OPTION))
