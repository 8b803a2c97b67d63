"""Leadership observer: records etcd's elections, split votes and leaderless periods in the story.

Raft runs the elections; this module only watches them. A group that has a quorum but fails to elect a leader
for a long time (late messages, slow disks, packet loss) accepts no writes, so leases expire just as they do
without a quorum. So does a group whose disks are so slow that writes time out.
"""

from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.records import State
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.etcd.latency import majority_disk_delay
from simulation.raft.messages import NO_MEMBER
from simulation.raft.quorum import quorum_size
from simulation.raft.roles import Role

if TYPE_CHECKING:
    from simulation.kube.etcd.cluster import EtcdCluster

LEADERLESS_GRACE: Duration = 5 * SECOND
"""A normal election finishes within this time, so clients only notice a slow response."""


class LeadershipState(State):
    """Checkpointed state of the leadership observer."""

    leaderless_since: Instant = msgspec.field(name="none_since", default=-1)
    """When the group became leaderless despite having a quorum, or -1."""
    is_leader_lost: bool = msgspec.field(name="is_missed", default=False)
    """Whether the group has been leaderless for so long that writes fail."""
    was_blocking_writes: bool = msgspec.field(name="was_missed", default=False)
    """Whether the last write outage was reported as a lost leader or slow disks, instead of a lost quorum."""
    candidate_terms: dict[str, int] = msgspec.field(name="standing", default_factory=dict)
    """The term of each candidate whose election isn't decided yet."""
    is_stalled: bool = False
    """Whether every majority includes a disk so slow that writes time out."""

    @property
    def blocks_writes(self) -> bool:
        """Whether writes fail even where there is a quorum."""
        return self.is_leader_lost or self.is_stalled


class LeadershipObserver:
    """Watches etcd's members for leadership changes."""

    def __init__(self, state: LeadershipState) -> None:
        self.state = state

    def on_member_changed(self, cluster: EtcdCluster, member: str, role: Role, term: int) -> None:
        """Record a change in a member's role or term."""
        candidates = self.state.candidate_terms
        if role is Role.LEADER:
            params: dict[str, str | int] = {"node": member, "term": term}
            cluster.add_to_ledger(
                "etcd-leader-elected", f"Member/{member}", (cluster.last_fault,), **params
            )
            cluster.on_leader_elected()
        if role is Role.CANDIDATE:
            candidates[member] = term
        elif member in candidates:
            self._end_candidacy(cluster, member, role, term)
        self.check_leadership(cluster)

    def _end_candidacy(self, cluster: EtcdCluster, member: str, role: Role, term: int) -> None:
        """Handle the end of a candidacy. If all of a term's candidates end without a winner, report a split vote."""
        candidates, instances = self.state.candidate_terms, cluster.consensus.state.instances
        election_term = candidates[member]
        rivals = [
            name
            for name, candidate_term in candidates.items()
            if candidate_term == election_term and name in instances
        ]
        has_winner = role is Role.LEADER or (
            term == election_term and instances[member].member.leader != NO_MEMBER
        )
        if has_winner:
            for name in rivals:
                del candidates[name]
            return
        members = [instances[name].member for name in rivals]
        if any(each.role is Role.CANDIDATE and each.term == election_term for each in members):
            return
        for name in rivals:
            del candidates[name]
        if len(rivals) > 1:
            voters = len(cluster.consensus.membership().voters)
            params: dict[str, str | int] = {
                "term": election_term, "members": ", ".join(rivals), "needed": quorum_size(voters),
            }  # fmt: skip
            cluster.add_to_ledger("etcd-split-vote", "Member/etcd", (cluster.last_fault,), **params)

    def check_leadership(self, cluster: EtcdCluster) -> None:
        """Start the leaderless timer if the group has a quorum but no leader, and otherwise clear it."""
        state = self.state
        self._check_disks(cluster)
        group = cluster.consensus
        if group.leader() or not any(map(group.is_in_quorum, cluster.control_plane())):
            state.leaderless_since = -1
            if state.is_leader_lost:
                state.is_leader_lost = False
                cluster.timeline.at(cluster.now, "etcd/led", "", (), Phase.API)
        elif state.leaderless_since < 0:
            state.leaderless_since = cluster.now
            due = cluster.now + LEADERLESS_GRACE
            cluster.timeline.at(due, "etcd/leaderless", "", (cluster.now,), Phase.API)

    def _check_disks(self, cluster: EtcdCluster) -> None:
        is_stalled = majority_disk_delay(cluster.consensus) >= cluster.settings.etcd_request_timeout
        if is_stalled != self.state.is_stalled:
            self.state.is_stalled = is_stalled
            if is_stalled:
                cluster.add_to_ledger("etcd-too-slow", "Member/etcd", (cluster.last_fault,))
            cluster.timeline.at(cluster.now, "etcd/led", "", (), Phase.API)

    def record_quorum_change(self, cluster: EtcdCluster, has_quorum: bool, cause: int = 0) -> None:
        """Record a story entry when the quorum is lost or restored."""
        state = self.state
        # A lost leader and the next election have their own story entries.
        is_reported = state.was_blocking_writes if has_quorum else state.blocks_writes
        state.was_blocking_writes = state.blocks_writes
        if is_reported:
            return
        voters = cluster.consensus.membership().voters
        running_count = sum(cluster.consensus.is_running(name) for name in voters)
        params: dict[str, str | int] = {
            "up": running_count, "members": len(voters), "quorum": quorum_size(len(voters)),
        }  # fmt: skip
        if has_quorum:
            key = "quorum-restored"
        elif running_count >= quorum_size(len(voters)):
            # Enough members are running, so the network must be partitioned.
            key = "quorum-apart"
        else:
            key = "quorum-lost"
        cluster.add_to_ledger(key, "Member/etcd", (cause or cluster.last_fault,), **params)

    def on_leaderless_timeout(self, cluster: EtcdCluster, event: Event) -> None:
        """Start failing writes, because the group has been leaderless for too long."""
        if event.data == (self.state.leaderless_since,) and not self.state.is_leader_lost:
            self.state.is_leader_lost = True
            cluster.add_to_ledger("etcd-leader-lost", "Member/etcd", (cluster.last_fault,))
            cluster.on_writability_changed()


HANDLERS = {
    "etcd/leaderless": lambda cluster, event: cluster.leadership.on_leaderless_timeout(
        cluster, event
    ),
    "etcd/led": lambda cluster, event: cluster.on_writability_changed(),
}
