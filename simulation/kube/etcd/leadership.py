"""Leadership observer: records etcd's elections, split votes and leaderless periods in the story.

Raft runs the elections; this module only watches them. A group that has a quorum but fails to elect a leader
for a long time (late messages, slow disks, packet loss) accepts no writes, so leases expire just as they do
without a quorum. So does a group whose disks are so slow that writes time out.
"""

from typing import TYPE_CHECKING

from simulation.kernel.records import State
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.etcd.latency import majority_disk_delay
from simulation.raft.messages import NO_MEMBER
from simulation.raft.quorum import quorum_size
from simulation.raft.roles import Role

if TYPE_CHECKING:
    from simulation.kube.etcd.cluster import EtcdCluster

SOON: Duration = 5 * SECOND
"""An election that goes well is over by then; clients notice no more than a late answer."""


class LeadershipState(State):
    """What a checkpoint keeps of it."""

    none_since: Instant = -1
    """Since when there is no leader although there could be one; -1 if there is."""
    is_missed: bool = False
    """It has lasted so long that writes fail."""
    was_missed: bool = False
    """That is why the story has said that nothing can be written."""
    standing: dict[str, int] = {}
    """Candidate to the term that it stood for, until that term is decided."""
    is_stalled: bool = False
    """Every majority includes a disk so slow that writes time out."""

    @property
    def blocks_writes(self) -> bool:
        """Whether writes fail even where there is a quorum."""
        return self.is_missed or self.is_stalled


class LeadershipObserver:
    """Watches etcd's members for leadership changes."""

    def __init__(self, state: LeadershipState) -> None:
        self.state = state

    def member_changed(self, cluster: "EtcdCluster", member: str, role: Role, term: int) -> None:
        """A member took another role or another term."""
        standing = self.state.standing
        if role is Role.LEADER:
            params: dict[str, str | int] = {"node": member, "term": term}
            cluster.story(
                "etcd-leader-elected", f"Member/{member}", (cluster.last_fault,), **params
            )
            cluster.on_leader_elected()
        if role is Role.CANDIDATE:
            standing[member] = term
        elif member in standing:
            self._ended(cluster, member, role, term)
        self.review(cluster)

    def _ended(self, cluster: "EtcdCluster", member: str, role: Role, term: int) -> None:
        """A candidacy is over: when all of a term are, and none was won, the vote was split."""
        standing, instances = self.state.standing, cluster.consensus.state.instances
        stood = standing[member]
        rivals = [
            name for name, theirs in standing.items() if theirs == stood and name in instances
        ]
        if role is Role.LEADER or (term == stood and instances[member].member.leader != NO_MEMBER):
            for name in rivals:
                del standing[name]
            return
        members = [instances[name].member for name in rivals]
        if any(each.role is Role.CANDIDATE and each.term == stood for each in members):
            return
        for name in rivals:
            del standing[name]
        if len(rivals) > 1:
            voters = len(cluster.consensus.membership().voters)
            params: dict[str, str | int] = {
                "term": stood, "members": ", ".join(rivals), "needed": quorum_size(voters),
            }  # fmt: skip
            cluster.story("etcd-split-vote", "Member/etcd", (cluster.last_fault,), **params)

    def review(self, cluster: "EtcdCluster") -> None:
        """Find out whether there is a leader, or could not be one anyway."""
        state = self.state
        self._review_disks(cluster)
        if cluster.consensus.leader() or not any(
            map(cluster.consensus.is_in_quorum, cluster.control_plane())
        ):
            state.none_since = -1
            if state.is_missed:
                state.is_missed = False
                cluster.timeline.at(cluster.now, "etcd/led", "", (), Phase.API)
        elif state.none_since < 0:
            state.none_since = cluster.now
            due = cluster.now + SOON
            cluster.timeline.at(due, "etcd/leaderless", "", (cluster.now,), Phase.API)

    def _review_disks(self, cluster: "EtcdCluster") -> None:
        is_stalled = majority_disk_delay(cluster.consensus) >= cluster.settings.etcd_request_timeout
        if is_stalled != self.state.is_stalled:
            self.state.is_stalled = is_stalled
            if is_stalled:
                cluster.story("etcd-too-slow", "Member/etcd", (cluster.last_fault,))
            cluster.timeline.at(cluster.now, "etcd/led", "", (), Phase.API)

    def tell_quorum(self, cluster: "EtcdCluster", has: bool, cause: int = 0) -> None:
        """Tell it when writes become impossible, or possible again, for want of members."""
        state = self.state
        # A leader that is missing, and the one who ends it, are told as such.
        is_told = state.was_missed if has else state.blocks_writes
        state.was_missed = state.blocks_writes
        if is_told:
            return
        voters = cluster.consensus.membership().voters
        up = sum(cluster.consensus.is_running(name) for name in voters)
        params: dict[str, str | int] = {
            "up": up, "members": len(voters), "quorum": quorum_size(len(voters)),
        }  # fmt: skip
        apart = up >= quorum_size(len(voters))
        key = "quorum-restored" if has else "quorum-apart" if apart else "quorum-lost"
        cluster.story(key, "Member/etcd", (cause or cluster.last_fault,), **params)

    def missed(self, cluster: "EtcdCluster", event: Event) -> None:
        """There has been no leader for long: no write gets through."""
        if event.data == (self.state.none_since,) and not self.state.is_missed:
            self.state.is_missed = True
            cluster.story("etcd-leader-lost", "Member/etcd", (cluster.last_fault,))
            cluster.on_writability_changed()


HANDLERS = {
    "etcd/leaderless": lambda cluster, event: cluster.leadership.missed(cluster, event),
    "etcd/led": lambda cluster, event: cluster.on_writability_changed(),
}
