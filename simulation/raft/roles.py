"""Raft roles, a member's state, and the transitions between roles.

The term, vote and log are on disk and survive a crash. Everything else is volatile.
"""

from enum import StrEnum
from typing import Any

import msgspec

from simulation.kernel.dice import Dice
from simulation.kernel.records import Record, State
from simulation.raft.log import Log
from simulation.raft.messages import (
    NO_MEMBER,
    Entry,
    MemberId,
    Membership,
    Message,
    MessageType,
    Snapshot,
)
from simulation.raft.progress import Progress


class Role(StrEnum):
    """What a member is to the others."""

    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre-candidate"
    CANDIDATE = "candidate"
    LEADER = "leader"


FORBIDDEN = {
    (Role.FOLLOWER, Role.LEADER),
    (Role.LEADER, Role.PRE_CANDIDATE),
    (Role.LEADER, Role.CANDIDATE),
}
"""A member leads only after it has asked for votes; a leader steps down before it asks again."""


class RaftConfig(Record):
    """Protocol options, with etcd's defaults."""

    election_ticks: int = 10
    heartbeat_ticks: int = 1
    pre_vote: bool = True
    check_quorum: bool = True


class RaftState(State):
    """The complete state of one member."""

    id: MemberId
    membership: Membership
    dice: Dice
    rules: RaftConfig = RaftConfig()
    term: int = 0
    vote: MemberId = NO_MEMBER
    log: Log = msgspec.field(default_factory=Log)
    role: Role = Role.FOLLOWER
    leader: MemberId = NO_MEMBER
    election_elapsed: int = 0
    heartbeat_elapsed: int = 0
    randomized_timeout: int = 0
    resets: int = 0
    """How often the timer was drawn; the key of the next draw."""
    votes: dict[MemberId, bool] = msgspec.field(default_factory=dict)
    progress: dict[MemberId, Progress] = msgspec.field(default_factory=dict)
    transferee: MemberId = NO_MEMBER
    pending_change: int = 0
    """Index of the latest change of members; another has to wait until it is applied."""
    outbox: list[Message] = msgspec.field(default_factory=list)
    restored: Snapshot | None = None

    def __post_init__(self) -> None:
        if not self.randomized_timeout:
            self.draw_timeout()

    def draw_timeout(self) -> None:
        """Draw how many ticks of silence this member bears: E to 2E - 1."""
        election = self.rules.election_ticks
        draw = self.dice.below(election, "election timeout", self.id, self.term, self.resets)
        self.randomized_timeout = election + draw
        self.resets += 1

    def send(self, kind: MessageType, to: MemberId, term: int | None = None, **fields: Any) -> None:
        """Put a message into the outbox, in this member's term unless another is named."""
        term = self.term if term is None else term
        self.outbox.append(Message(kind, self.id, to, term, **fields))

    def is_promotable(self) -> bool:
        """Tell whether this member may stand for election."""
        return self.membership.is_voter(self.id) and self.restored is None

    def _enter(self, role: Role, term: int) -> None:
        assert (self.role, role) not in FORBIDDEN, (
            f"{self.id}: invalid transition [{self.role} -> {role}]"
        )
        self.role = role
        if self.term != term:
            self.term, self.vote = term, NO_MEMBER
        self.leader = NO_MEMBER
        self.election_elapsed = self.heartbeat_elapsed = 0
        self.draw_timeout()
        self.transferee = NO_MEMBER
        self.votes = {}
        self.pending_change = 0
        last = self.log.last_index
        self.progress = {peer: Progress(next=last + 1) for peer in self.membership.everyone()}
        if self.id in self.progress:
            self.progress[self.id].match = last

    def become_follower(self, term: int, leader: MemberId) -> None:
        """Follow a leader, or wait for one."""
        self._enter(Role.FOLLOWER, term)
        self.leader = leader

    def become_pre_candidate(self) -> None:
        """Ask whether an election could be won; neither term, vote nor timer change for it."""
        assert (self.role, Role.PRE_CANDIDATE) not in FORBIDDEN, (
            f"{self.id}: invalid transition [{self.role} -> {Role.PRE_CANDIDATE}]"
        )
        self.role = Role.PRE_CANDIDATE
        self.votes = {}
        self.leader = NO_MEMBER

    def become_candidate(self) -> None:
        """Open a new term with a vote for oneself."""
        self._enter(Role.CANDIDATE, self.term + 1)
        self.vote = self.id

    def become_leader(self) -> None:
        """Become the leader, with an empty entry, so that earlier terms can be committed (§8)."""
        self._enter(Role.LEADER, self.term)
        self.leader = self.id
        own = self.progress[self.id]
        own.become_replicate()
        own.recent_active = True
        # The log may contain an unapplied membership change, so block new ones until it is applied.
        self.pending_change = self.log.last_index
        self.append_own(Entry(0, 0))

    def append_own(self, *entries: Entry) -> None:
        """Append entries to a leader's own log, in its term."""
        start = self.log.last_index + 1
        self.log.append(
            [
                Entry(start + offset, self.term, entry.data, entry.change)
                for offset, entry in enumerate(entries)
            ]
        )
        if self.id in self.progress:
            self.progress[self.id].acknowledge(self.log.last_index)
