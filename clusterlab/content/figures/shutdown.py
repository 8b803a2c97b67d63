"""`shutdown APP [OPTION…]`: an app's Service and pods, and a timeline of the latest pod to shut down.

The timeline compares when requests stop arriving with when the app stops accepting them, and `timeline` highlights it.
The scenario needs `settings: {records_shutdowns: true}`, and the pods need the label `app: APP`.

- `grace` adds a lane for the grace period.
- `later` holds that lane back until a pod is killed, or the step shows its `explanations`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    return ["timeline", f"pod/{words[0]}", f"service/{words[0]}"]


FIGURE = Figure(_shows, required=("APP",), options=("grace", "later"), counts_failures=True)
