"""Election faults: forces a split vote in etcd."""

from typing import TYPE_CHECKING

from simulation.kernel.reasons import Refused
from simulation.raft.quorum import quorum_size

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster


def force_split_vote(cluster: "FaultsCluster") -> None:
    """Expire the election timers of all connected members simultaneously."""
    consensus = cluster.consensus
    heard = {name: cluster.consensus.reachable_members(name) for name in consensus.state.instances}
    voters = consensus.membership().voters
    among = max(heard.values(), key=len, default=[])
    rivals = [n for n in voters if n in among and set(among) <= set(heard[n])]
    if len(rivals) < max(2, quorum_size(len(voters))):
        raise Refused("split-vote-alone", up=len(rivals))
    if not consensus.can_run_out_together(rivals):
        raise Refused("split-vote-too-far")
    cluster.fault("election-timers-set", "Member/etcd", members=", ".join(rivals))
    consensus.run_out_together(rivals, cluster.now)
