"""The cluster interface for networking."""

from typing import Protocol

from simulation.containers.images.web_servers import WebResponse
from simulation.kube.api.server import Api
from simulation.kube.api.watches import Watches
from simulation.kube.cluster import CoreCluster
from simulation.kube.network.routes import Traffic
from simulation.kube.objects.pod import Pod
from simulation.machines.room import Room


class NetworkCluster(CoreCluster, Room, Protocol):
    """What proxies, DNS, ingress and user traffic use."""

    api: Api
    watches: Watches
    traffic: Traffic

    def serve_from_pod(
        self, pod: Pod, port: int, path: str, client: str = ""
    ) -> WebResponse | None:
        """Return a pod's response to an HTTP request, or None if it's unknown."""

    def on_traffic_solved(self) -> None:
        """Called after the solver has computed the current request rates."""
