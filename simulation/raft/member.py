"""Raft member: takes ticks and messages, and produces messages and committed entries.

The host must, in this order: call step, tick, propose, campaign or transfer; call ready(); then send the
messages, restore the snapshot and apply the entries. A member never blocks and never reads a clock.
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
REFUSALS = (MessageType.VOTE_REPLY, MessageType.PRE_VOTE_REPLY)
FROM_LEADER = (MessageType.APPEND, MessageType.HEARTBEAT, MessageType.SNAPSHOT)


class Member(RaftState):
    """A member and its way of dealing with messages."""

    @classmethod
    def new(
        cls, id: MemberId, membership: Membership, dice: Dice, rules: RaftConfig | None = None
    ) -> "Member":
        """Return a member with an empty log and no leader yet."""
        member = cls(id, membership, dice, rules or RaftConfig())
        member.become_follower(0, NO_MEMBER)
        return member

    # --- what a host calls

    def tick(self) -> None:
        """Let one tick of time pass."""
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
            # A transfer that takes longer than an election is given up.
            self.transferee = NO_MEMBER
            if self.role is Role.LEADER and not self.membership.is_voter(self.id):
                self.become_follower(self.term, NO_MEMBER)
        if self.role is Role.LEADER and self.heartbeat_elapsed >= self.rules.heartbeat_ticks:
            self.heartbeat_elapsed = 0
            replication.broadcast_heartbeat(self)
        if self.role is Role.LEADER and self.membership.outgoing:
            # The first offer may have been turned down, by a hand-over that came to nothing.
            self._leave_joint()

    def beat(self) -> None:
        """Send heartbeats now, if this member leads."""
        if self.role is Role.LEADER:
            replication.broadcast_heartbeat(self)

    def campaign(self) -> None:
        """Stand for election now, as if the timer had run out."""
        elections.campaign(self)

    def transfer(self, to: MemberId) -> None:
        """Ask the leader to hand leadership over."""
        if self.role is Role.LEADER:
            elections.transfer_leadership(self, to)
        elif self.leader != NO_MEMBER:
            self.send(MessageType.TRANSFER, self.leader, target=to)

    def propose(self, data: Any) -> bool:
        """Offer a value to the log, through the leader; tell whether it was not dropped here."""
        return self._propose(Entry(0, 0, data))

    def propose_membership(self, membership: Membership) -> bool:
        """Offer a change of members: first both old and new decide jointly, then the new."""
        target = Membership(membership.voters, self.membership.voters, membership.learners)
        return self._propose(Entry(0, 0, None, target))

    def _propose(self, *entries: Entry) -> bool:
        if self.role is Role.LEADER:
            return self._append_as_leader(entries)
        if self.role is Role.FOLLOWER and self.leader != NO_MEMBER:
            self.send(MessageType.PROPOSAL, self.leader, 0, entries=entries)
            return True
        return False

    def _append_as_leader(self, entries: tuple[Entry, ...]) -> bool:
        # Who hands over takes nothing more, and who was removed leads on without a voice.
        if self.transferee != NO_MEMBER or self.id not in self.progress:
            return False
        for entry in entries:
            if entry.change is None:
                continue
            is_leaving_joint = not entry.change.outgoing
            if self.pending_change > self.log.applied:
                return False
            if bool(self.membership.outgoing) != is_leaving_joint:
                return False
            self.pending_change = self.log.last_index + 1
        self.append_own(*entries)
        if len(self.membership.voters) == 1:
            # Alone, the leader is its own majority.
            replication.maybe_commit(self)
        replication.broadcast_append(self)
        return True

    def has_news(self) -> bool:
        """Tell whether there is anything to be sent, restored or applied."""
        log = self.log
        return bool(self.outbox) or log.applied != log.committed or self.restored is not None

    def ready(self) -> Ready:
        """Take what is to be sent, restored and applied."""
        log = self.log
        committed = log.take_committed() if log.applied != log.committed else ()
        for entry in committed:
            if entry.change is not None:
                self._adopt(entry.change)
        if committed and self.role is Role.LEADER and self.membership.outgoing:
            self._leave_joint()
        messages, self.outbox = tuple(self.outbox), []
        restored, self.restored = self.restored, None
        return Ready(messages, restored, committed)

    def restart(self) -> None:
        """Come back after a loss of power: term, vote and log were on disk, the rest is gone."""
        self.role = Role.FOLLOWER
        self.outbox = []
        self.restored = None
        self.become_follower(self.term, NO_MEMBER)

    def compact(self, index: int) -> None:
        """Forget entries up to an index; who still needs them gets a snapshot."""
        self.log.compact(index)

    def report_lost(self, message: Message) -> None:
        """Learn from the transport that a message of this member's did not get through."""
        if self.role is Role.LEADER and message.term == self.term:
            replication.report_lost(self, message.to, message.kind)

    def report_delivered(self, message: Message) -> None:
        """Learn from the transport that a snapshot of this member's got through."""
        if self.role is Role.LEADER and message.term == self.term:
            replication.report_delivered(self, message.to, message.kind)

    # --- membership

    def _adopt(self, membership: Membership) -> None:
        """Change over to a committed membership.

        A leader that is no longer part of it leads on for an election timeout: the others must
        hear that the change is committed, or they would still ask for its vote.
        """
        self.membership = membership
        known = self.progress
        last = self.log.last_index
        self.progress = {
            peer: known.get(peer) or Progress(next=last + 1, recent_active=True)
            for peer in membership.everyone()
        }
        if self.role is not Role.LEADER:
            return
        if replication.maybe_commit(self):
            replication.broadcast_append(self)

    def _leave_joint(self) -> None:
        """Offer the end of a joint membership, again and again until it is under way."""
        final = Membership(self.membership.voters, (), self.membership.learners)
        self._append_as_leader((Entry(0, 0, None, final),))

    # --- messages

    def step(self, message: Message) -> None:
        """Take a message in."""
        if message.term > self.term:
            if not self._accept_newer_term(message):
                return
        elif message.term < self.term and message.kind is not MessageType.PROPOSAL:
            self._answer_stale(message)
            return
        if message.kind in VOTE_REQUESTS:
            elections.handle_vote_request(self, message)
        else:
            HANDLERS[self.role](self, message)

    def _accept_newer_term(self, message: Message) -> bool:
        """Move to a newer term; tell whether the message is still to be dealt with."""
        is_request = message.kind in VOTE_REQUESTS
        if is_request and not message.forced and elections.is_lease_held(self):
            return False
        # Asking whether one would get votes in a later term begins no term; nor does a yes.
        if message.kind is MessageType.PRE_VOTE:
            return True
        if message.kind is MessageType.PRE_VOTE_REPLY and not message.reject:
            return True
        leader = message.sender if message.kind in FROM_LEADER else NO_MEMBER
        self.become_follower(message.term, leader)
        return True

    def _answer_stale(self, message: Message) -> None:
        """Ignore what comes from an earlier term, or tell its sender that time has moved on."""
        rules = self.rules
        if (rules.check_quorum or rules.pre_vote) and message.kind in (
            MessageType.APPEND,
            MessageType.HEARTBEAT,
        ):
            # With these switches a member left behind in a higher term cannot force an election
            # by its votes; this answer makes the old leader step down instead.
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
        awaited = (
            MessageType.PRE_VOTE_REPLY
            if self.role is Role.PRE_CANDIDATE
            else MessageType.VOTE_REPLY
        )
        if message.kind in FROM_LEADER:
            self.become_follower(message.term, message.sender)
            self._hear_leader(message)
        elif message.kind is awaited:
            if message.reject:
                elections.learn_commit(self, message)
            if self.role is not Role.FOLLOWER:
                elections.count_vote(self, message.sender, not message.reject)

    def _step_as_follower(self, message: Message) -> None:
        kind = message.kind
        if kind in FROM_LEADER:
            self._hear_leader(message)
        elif kind is MessageType.PROPOSAL and self.leader != NO_MEMBER:
            self.send(MessageType.PROPOSAL, self.leader, 0, entries=message.entries)
        elif message.kind is MessageType.TRANSFER and self.leader != NO_MEMBER:
            self.send(MessageType.TRANSFER, self.leader, target=message.target)
        elif message.kind is MessageType.TIMEOUT_NOW:
            elections.campaign(self, forced=True)
        elif message.kind in REFUSALS and message.reject:
            elections.learn_commit(self, message)

    def _hear_leader(self, message: Message) -> None:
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
