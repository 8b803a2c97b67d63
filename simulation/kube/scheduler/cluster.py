"""The cluster interface for the scheduler."""

from typing import Protocol

from simulation.kube.api.watches import Watches, WatchesCluster


class SchedulerCluster(WatchesCluster, Protocol):
    """What the scheduler uses: it opens a watch and sends requests to the API server."""

    watches: Watches
