"""Election faults: forces a split vote in etcd."""

from typing import TYPE_CHECKING

from simulation.kernel.reasons import Refused
from simulation.raft.quorum import quorum_size

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster


def force_split_vote(cluster: FaultsCluster) -> None:
    """Expire the election timers of all connected members simultaneously."""
    consensus = cluster.consensus
    reachable = {
        name: cluster.consensus.reachable_members(name) for name in consensus.state.instances
    }
    voters = consensus.membership().voters
    largest_group = max(reachable.values(), key=len, default=[])
    candidates = [
        voter
        for voter in voters
        if voter in largest_group and set(largest_group) <= set(reachable[voter])
    ]
    if len(candidates) < max(2, quorum_size(len(voters))):
        raise Refused("split-vote-alone", up=len(candidates))
    if not consensus.can_force_split_vote(candidates):
        raise Refused("split-vote-too-far")
    cluster.fault("election-timers-set", "Member/etcd", members=", ".join(candidates))
    consensus.force_split_vote(candidates, cluster.now)
