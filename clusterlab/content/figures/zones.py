"""`zones SERVICE [symptoms]`: the workers by zone, their zonal disks and the requests to a Service.

A disk is drawn in its zone, with a cable to its worker. `symptoms` hides which worker waits for a disk until explanations
are shown. `volumes` highlights the disks, and `queue` the Pending pods.
"""

from collections.abc import Sequence

from clusterlab.content.figures import workers
from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    return [*workers.FIGURE.shows(tables, ()), "volumes", f"service/{words[0]}"]


FIGURE = Figure(_shows, required=("SERVICE",), options=("symptoms",))
