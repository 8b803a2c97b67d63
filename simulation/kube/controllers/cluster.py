"""Cluster state that kube-controller-manager uses, including the leader election leases."""

from simulation.kube.controllers.framework import heartbeats
from simulation.kube.controllers.framework.leader_election import ElectionCluster, LeaderElection
from simulation.kube.controllers.framework.manager import ControllerManager, ManagerCluster


class ControllersCluster(ElectionCluster, ManagerCluster):
    """What is brought closer to what its objects ask for."""

    manager: ControllerManager
    leader_election: LeaderElection

    def controller_manager(self) -> str:
        return self.manager.state.holder

    def queue_node(self, node: str, causes: tuple[int, ...]) -> None:
        self.manager.queue(self, heartbeats.CONTROLLER, node, causes)
