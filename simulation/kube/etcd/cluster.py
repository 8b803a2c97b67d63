"""Cluster context for etcd: the members' machines and the connectivity between them."""

from abc import abstractmethod

from simulation.kube.cluster import Cluster
from simulation.kube.etcd.group import RaftGroup
from simulation.raft import quorum


class EtcdCluster(Cluster):
    """What lives on machines that hold a consensus."""

    consensus: RaftGroup

    def etcd_runs(self, node: str) -> bool:
        """Tell whether a machine's member of etcd runs."""
        return self.consensus.state.running(node) is not None

    def members_in_touch(self, name: str) -> list[str]:
        """Return the running members that one of them can talk to, itself included."""
        if not self.etcd_runs(name):
            return []
        return [
            each
            for each in self.consensus.membership().everyone()
            if self.etcd_runs(each) and self.links.both_ways(name, each)
        ]

    def is_in_quorum(self, name: str) -> bool:
        """Tell whether a member can talk to a majority of the voters."""
        touched = dict.fromkeys(self.members_in_touch(name), True)
        now = self.consensus.membership()
        votes = {each: each in touched for each in now.everyone()}
        return quorum.vote_result(now, votes) is quorum.VoteResult.WON

    @abstractmethod
    def leader_elected(self) -> None:
        """A member of etcd was elected."""

    @abstractmethod
    def review_writers(self) -> None:
        """Writes go through again, or no more."""
