"""`traffic [plain] [SERVICE…]`: the customers, and how many of their requests to each Service are OK, slow or failing.

`plain` leaves out the word Service, for lessons that haven't taught it.
"""

from collections.abc import Sequence

from clusterlab.lessons.figures.figure import Figure, service_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    names = [word for word in words if word != "plain"]
    return ["users", *(f"service/{name}" for name in names or service_names(tables))]


FIGURE = Figure(_shows, options=("plain",), takes_names=True)
