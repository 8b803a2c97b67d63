"""`permissions USER NAMESPACE… [later]`: a user's bindings and roles, and what they allow in each namespace.

Write a ServiceAccount as `NAMESPACE:NAME`. Each permission in the grid is marked with the bindings that grant it.
With `later`, the grid stays covered while the step still has a question or a task. `light` can name `subject`,
`bindings`, `roles` and `namespace/NAME`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    namespaces = (f"namespace/{word}" for word in words[1:] if word != "later")
    return ["subject", "bindings", "roles", *namespaces]


FIGURE = Figure(_shows, required=("USER", "NAMESPACE"), options=("later",), takes_names=True)
