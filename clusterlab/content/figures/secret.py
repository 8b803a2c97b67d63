"""`secret NAME [OPTION…] WORKLOAD…`: a Secret, the workloads that hold its value, and the ways from it to a user.

The value is drawn as a key, and is only spelled out once the learner's own terminal has printed it.
Write a workload outside `default` as NAMESPACE/NAME: its namespace is drawn too,
with its own Secret of that name. A value in a pod's log is only marked while the step shows its `explanations`.

- `as=USER` adds a user whom a RoleBinding names. `as=anyone` adds a stranger with a copy of the Secret's YAML.
  `user` highlights either one.
- `later` doesn't say whether the user can read the Secret until the step shows its `explanations`.
"""

from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, arguments: Sequence[str]) -> Iterator[str]:
    name, *words = arguments
    yield f"secret/{name}"
    for word in words:
        if word.startswith("as="):
            yield "user"
        elif word != "later":
            yield f"pod/{word.rpartition('/')[2]}"


FIGURE = Figure(_shows, required=("NAME", "WORKLOAD"), options=("later",), takes_names=True)
