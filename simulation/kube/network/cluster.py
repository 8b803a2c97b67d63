"""Cluster context for networking."""

from abc import abstractmethod

from simulation.containers.images.web_servers import WebResponse
from simulation.kube.api.cluster import ApiCluster
from simulation.kube.network.routes import Traffic
from simulation.kube.objects.pod import Pod


class NetworkCluster(ApiCluster):
    """What has users."""

    traffic: Traffic

    @abstractmethod
    def page(self, pod: Pod, port: int, path: str, client: str = "") -> WebResponse | None:
        """Return what a pod answers on a port to an address, None if that is not known."""

    @abstractmethod
    def traffic_solved(self) -> None:
        """It is known how requests fare from now on."""
