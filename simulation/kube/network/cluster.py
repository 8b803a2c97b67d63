"""Cluster context for networking."""

from abc import abstractmethod

from simulation.kube.api.cluster import ApiCluster
from simulation.kube.network.traffic import Traffic
from simulation.kube.objects.pod import Pod
from simulation.machines.web_servers import WebResponse


class NetworkCluster(ApiCluster):
    """What has users."""

    traffic: Traffic

    @abstractmethod
    def page(self, pod: Pod, port: int, path: str, client: str = "") -> WebResponse | None:
        """Return what a pod answers on a port to an address, None if that is not known."""

    @abstractmethod
    def traffic_solved(self) -> None:
        """It is known how requests fare from now on."""
