"""Raft member: takes ticks and messages, and produces messages and committed entries.

The host must, in this order: call step, tick, propose, campaign or transfer; call ready(); then send the
messages, restore the snapshot and apply the entries. A member never blocks and never reads a clock.

Follows Step, stepLeader, stepCandidate and stepFollower in etcd's raft.go, and RawNode in rawnode.go. We
simplify two things: writes to the log take effect immediately, and every membership change uses joint
consensus.
"""

from collections.abc import Callable
from typing import Any

from simulation.kernel.dice import Dice
from simulation.raft import elections, replication
from simulation.raft.messages import (
    NO_MEMBER,
    Entry,
    MemberId,
    Membership,
    Message,
    MessageType,
    Ready,
)
from simulation.raft.progress import Progress
from simulation.raft.roles import RaftConfig, RaftState, Role

VOTE_REQUESTS = (MessageType.VOTE, MessageType.PRE_VOTE)
VOTE_REPLIES = (MessageType.VOTE_REPLY, MessageType.PRE_VOTE_REPLY)
LEADER_MESSAGES = (MessageType.APPEND, MessageType.HEARTBEAT, MessageType.SNAPSHOT)


class Member(RaftState):
    """One server in a Raft cluster."""

    @classmethod
    def new(
        cls, id: MemberId, membership: Membership, dice: Dice, rules: RaftConfig | None = None
    ) -> Member:
        """Return a member with an empty log and no leader yet."""
        member = cls(id, membership, dice, rules or RaftConfig())
        member.become_follower(0, NO_MEMBER)
        return member

    # --- the host's interface

    def tick(self) -> None:
        """Advance the logical clock by one tick, and campaign if the election timeout has elapsed."""
        if self.role is Role.LEADER:
            self._tick_as_leader()
            return
        self.election_elapsed += 1
        if self.is_promotable() and self.election_elapsed >= self.randomized_timeout:
            self.election_elapsed = 0
            elections.campaign(self)

    def _tick_as_leader(self) -> None:
        self.heartbeat_elapsed += 1
        self.election_elapsed += 1
        if self.election_elapsed >= self.rules.election_ticks:
            self.election_elapsed = 0
            if self.rules.check_quorum:
                elections.check_quorum(self)
            # Abort a leadership transfer that hasn't finished within an election timeout.
            self.transferee = NO_MEMBER
            if self.role is Role.LEADER and not self.membership.is_voter(self.id):
                self.become_follower(self.term, NO_MEMBER)
        if self.role is Role.LEADER and self.heartbeat_elapsed >= self.rules.heartbeat_ticks:
            self.heartbeat_elapsed = 0
            replication.broadcast_heartbeat(self)
        if self.role is Role.LEADER and self.membership.outgoing:
            # Retry, because a leadership transfer that later failed may have blocked the first proposal.
            self._leave_joint()

    def send_heartbeats(self) -> None:
        """Send heartbeats now, if this member is the leader."""
        if self.role is Role.LEADER:
            replication.broadcast_heartbeat(self)

    def campaign(self) -> None:
        """Start an election now, without waiting for the election timeout."""
        elections.campaign(self)

    def transfer(self, to: MemberId) -> None:
        """Ask the leader to transfer leadership to a member."""
        if self.role is Role.LEADER:
            elections.transfer_leadership(self, to)
        elif self.leader != NO_MEMBER:
            self.send(MessageType.TRANSFER, self.leader, target=to)

    def propose(self, data: Any) -> bool:
        """Propose a log entry. A follower forwards it to the leader. Return False if it was dropped."""
        return self._propose(Entry(index=0, term=0, data=data))

    def propose_membership(self, membership: Membership) -> bool:
        """Propose a membership change, which goes through a joint configuration of old and new voters (§6)."""
        joint = Membership(membership.voters, self.membership.voters, membership.learners)
        return self._propose(Entry(index=0, term=0, change=joint))

    def _propose(self, *entries: Entry) -> bool:
        if self.role is Role.LEADER:
            return self._append_as_leader(entries)
        if self.role is Role.FOLLOWER and self.leader != NO_MEMBER:
            self.send(MessageType.PROPOSAL, self.leader, 0, entries=entries)
            return True
        return False

    def _append_as_leader(self, entries: tuple[Entry, ...]) -> bool:
        # A leader drops proposals while it transfers leadership, and after it's removed from the cluster.
        if self.transferee != NO_MEMBER or self.id not in self.progress:
            return False
        for entry in entries:
            if entry.change is None:
                continue
            is_leaving_joint = not entry.change.outgoing

            # Only one membership change can be in progress, and entering and leaving must alternate.
            if self.pending_change > self.log.applied:
                return False
            if bool(self.membership.outgoing) != is_leaving_joint:
                return False
            self.pending_change = self.log.last_index + 1
        self.append_to_own_log(*entries)
        if len(self.membership.voters) == 1:
            # In a single-member cluster, the leader's own log is a quorum.
            replication.maybe_commit(self)
        replication.broadcast_append(self)
        return True

    def has_ready(self) -> bool:
        """Return whether `ready` has anything for the host to do."""
        log = self.log
        return bool(self.outbox) or log.applied != log.committed or self.restored is not None

    def ready(self) -> Ready:
        """Return and clear the messages to send, the snapshot to restore and the entries to apply."""
        log = self.log
        committed = log.take_committed() if log.applied != log.committed else ()
        for entry in committed:
            if entry.change is not None:
                self._apply_membership(entry.change)
        if committed and self.role is Role.LEADER and self.membership.outgoing:
            self._leave_joint()
        messages, self.outbox = tuple(self.outbox), []
        restored, self.restored = self.restored, None
        return Ready(messages, restored, committed)

    def restart(self) -> None:
        """Recover from a crash. Only the term, vote and log survive, because they were on disk."""
        self.role = Role.FOLLOWER
        self.outbox = []
        self.restored = None
        self.become_follower(self.term, NO_MEMBER)

    def compact(self, index: int) -> None:
        """Discard the entries up to an index. A follower that still needs them gets a snapshot instead."""
        self.log.compact(index)

    def report_lost(self, message: Message) -> None:
        """Handle the transport's report that a message from this member was lost."""
        if self.role is Role.LEADER and message.term == self.term:
            replication.report_lost(self, message.to, message.kind)

    def report_delivered(self, message: Message) -> None:
        """Handle the transport's report that a snapshot from this member arrived."""
        if self.role is Role.LEADER and message.term == self.term:
            replication.report_delivered(self, message.to, message.kind)

    # --- membership

    def _apply_membership(self, membership: Membership) -> None:
        """Switch to a committed membership (switchToConfig).

        A leader that was removed stays in charge for up to one election timeout. The other members must
        learn that the change is committed, or they would keep asking for its vote.
        """
        self.membership = membership
        old_progress = self.progress
        last = self.log.last_index
        self.progress = {
            peer: old_progress.get(peer) or Progress(next=last + 1, recent_active=True)
            for peer in membership.all_members()
        }
        if self.role is not Role.LEADER:
            return
        if replication.maybe_commit(self):
            replication.broadcast_append(self)

    def _leave_joint(self) -> None:
        """Propose leaving the joint configuration. This does nothing if that change is already pending."""
        final = Membership(self.membership.voters, (), self.membership.learners)
        self._append_as_leader((Entry(index=0, term=0, change=final),))

    # --- messages

    def step(self, message: Message) -> None:
        """Handle a message: compare terms first (§5.1), and then dispatch on this member's role."""
        if message.term > self.term:
            if not self._handle_higher_term(message):
                return
        elif message.term < self.term and message.kind is not MessageType.PROPOSAL:
            self._handle_lower_term(message)
            return
        if message.kind in VOTE_REQUESTS:
            elections.handle_vote_request(self, message)
        else:
            HANDLERS[self.role](self, message)

    def _handle_higher_term(self, message: Message) -> bool:
        """Become a follower in the message's term, if needed. Return False if the message must be ignored."""
        is_vote_request = message.kind in VOTE_REQUESTS
        if is_vote_request and not message.forced and elections.in_leader_lease(self):
            return False
        # A pre-vote request and a granted pre-vote carry a future term that hasn't started yet.
        if message.kind is MessageType.PRE_VOTE:
            return True
        if message.kind is MessageType.PRE_VOTE_REPLY and not message.reject:
            return True
        leader = message.sender if message.kind in LEADER_MESSAGES else NO_MEMBER
        self.become_follower(message.term, leader)
        return True

    def _handle_lower_term(self, message: Message) -> None:
        """Ignore a message from an earlier term, or reply so that its sender learns the current term."""
        rules = self.rules
        if (rules.check_quorum or rules.pre_vote) and message.kind in (
            MessageType.APPEND,
            MessageType.HEARTBEAT,
        ):
            # With these options, a member that is alone in a higher term can't force an election by
            # requesting votes. This reply makes the old leader step down instead, so that the member can
            # rejoin.
            self.send(MessageType.APPEND_REPLY, message.sender)
        elif message.kind is MessageType.PRE_VOTE:
            self.send(MessageType.PRE_VOTE_REPLY, message.sender, reject=True)

    def _step_as_leader(self, message: Message) -> None:
        kind = message.kind
        if kind is MessageType.PROPOSAL:
            self._append_as_leader(message.entries)
        elif kind is MessageType.TRANSFER:
            elections.transfer_leadership(self, message.target)
        elif message.sender not in self.progress:
            return
        elif kind is MessageType.APPEND_REPLY:
            replication.handle_append_reply(self, message)
        elif kind is MessageType.HEARTBEAT_REPLY:
            replication.handle_heartbeat_reply(self, message)

    def _step_as_candidate(self, message: Message) -> None:
        expected_reply = (
            MessageType.PRE_VOTE_REPLY
            if self.role is Role.PRE_CANDIDATE
            else MessageType.VOTE_REPLY
        )
        if message.kind in LEADER_MESSAGES:
            self.become_follower(message.term, message.sender)
            self._handle_leader_message(message)
        elif message.kind is expected_reply:
            if message.reject:
                elections.learn_commit(self, message)
            if self.role is not Role.FOLLOWER:
                elections.count_vote(self, message.sender, not message.reject)

    def _step_as_follower(self, message: Message) -> None:
        kind = message.kind
        if kind in LEADER_MESSAGES:
            self._handle_leader_message(message)
        elif kind is MessageType.PROPOSAL and self.leader != NO_MEMBER:
            self.send(MessageType.PROPOSAL, self.leader, 0, entries=message.entries)
        elif message.kind is MessageType.TRANSFER and self.leader != NO_MEMBER:
            self.send(MessageType.TRANSFER, self.leader, target=message.target)
        elif message.kind is MessageType.TIMEOUT_NOW:
            elections.campaign(self, forced=True)
        elif message.kind in VOTE_REPLIES and message.reject:
            elections.learn_commit(self, message)

    def _handle_leader_message(self, message: Message) -> None:
        self.election_elapsed = 0
        self.leader = message.sender
        LEADER_MESSAGE_HANDLERS[message.kind](self, message)


HANDLERS: dict[Role, Callable[[Member, Message], None]] = {
    Role.FOLLOWER: Member._step_as_follower,
    Role.PRE_CANDIDATE: Member._step_as_candidate,
    Role.CANDIDATE: Member._step_as_candidate,
    Role.LEADER: Member._step_as_leader,
}

LEADER_MESSAGE_HANDLERS: dict[MessageType, Callable[[RaftState, Message], None]] = {
    MessageType.APPEND: replication.handle_append,
    MessageType.HEARTBEAT: replication.handle_heartbeat,
    MessageType.SNAPSHOT: replication.handle_snapshot,
}
