"""Cluster context for kubelets, including the notifications that they send about containers."""

from abc import abstractmethod

from simulation.containers.script_analysis import Asking
from simulation.kernel.units import Instant
from simulation.kube.api.cluster import ApiCluster
from simulation.kube.kubelet.pod_state import ProgramResult, ScriptResult
from simulation.kube.kubelet.state import Kubelets
from simulation.kube.objects.pod import Pod


class KubeletCluster(ApiCluster):
    """What runs pods."""

    kubelets: Kubelets

    @abstractmethod
    def memory_taken(self, node: str, owner: str = "") -> None:
        """Something on a machine takes more memory or disk; owner: if it is a single pod."""

    @abstractmethod
    def requests_served(self, pod: str) -> list[tuple[str, int]]:
        """Return (route, requests a second) of the users that a pod serves now."""

    @abstractmethod
    def shutdown_done(self, node: str) -> None:
        """A machine's pods have stopped in order."""

    @abstractmethod
    def container_started(self, node: str, container: str) -> None:
        """A container runs on a machine."""

    @abstractmethod
    def serves_otherwise(self, pod: str) -> None:
        """A program of a pod began or ceased to listen."""

    @abstractmethod
    def client_started(self, pod: Pod, container: str, asks: Asking) -> None:
        """A program runs that asks for something again and again."""

    @abstractmethod
    def looked_up(self, pod: Pod, words: tuple[str, ...]) -> ProgramResult | None:
        """Return what comes of a program in a pod that asks the network once."""

    @abstractmethod
    def played(
        self, pod: Pod, name: str, words: tuple[str, ...], begun: Instant, until: Instant
    ) -> ScriptResult | None:
        """Return what a container's command does between two instants, or None if that is unknown."""

    @abstractmethod
    def container_ended(self, node: str, container: str) -> None:
        """A container's process ended on a machine that runs on."""
