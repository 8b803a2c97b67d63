"""`traffic [OPTION…] [SERVICE…]`: a preset of the stage, with the customers and their requests to each Service.

- `plain` leaves out the word Service, for lessons that haven't taught it.
- `small` is accepted, but the stage decides how much room the customers get.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, service_names
from simulation.projection.deltas import Tables

OPTIONS = ("plain", "small")


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    names = [word for word in words if word not in OPTIONS]
    users = [] if "small" in words else ["users"]
    return [*users, *(f"service/{name}" for name in names or service_names(tables))]


FIGURE = Figure(_shows, options=OPTIONS, takes_names=True)
