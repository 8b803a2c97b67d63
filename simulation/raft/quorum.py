"""Majority and joint quorums: the commit index and the result of a vote.

In a joint configuration, both halves must agree (Raft §6). A half without voters agrees to anything, so a
simple majority is a joint quorum with an empty second half.
"""

from collections.abc import Collection, Mapping
from enum import StrEnum

from simulation.raft.messages import MemberId, Membership

INFINITY = 1 << 62
"""Without voters every index counts as committed."""


class Outcome(StrEnum):
    """The state of a vote."""

    PENDING = "pending"
    WON = "won"
    LOST = "lost"


def needed(voters: int) -> int:
    """Return the size of a majority for a number of voters."""
    return voters // 2 + 1


def committed_by(voters: Collection[MemberId], acknowledged: Mapping[MemberId, int]) -> int:
    """Return the highest index that a majority has acknowledged. A missing voter counts as 0."""
    if not voters:
        return INFINITY
    indexes = sorted(acknowledged.get(voter, 0) for voter in voters)
    return indexes[len(voters) - needed(len(voters))]


def committed(membership: Membership, acknowledged: Mapping[MemberId, int]) -> int:
    """Return the highest index that both halves acknowledged."""
    return min(
        committed_by(membership.voters, acknowledged),
        committed_by(membership.outgoing, acknowledged),
    )


def outcome_by(voters: Collection[MemberId], votes: Mapping[MemberId, bool]) -> Outcome:
    """Return the result of a vote among one set of voters."""
    if not voters:
        return Outcome.WON
    yes = sum(votes.get(voter) is True for voter in voters)
    missing = sum(voter not in votes for voter in voters)
    if yes >= needed(len(voters)):
        return Outcome.WON
    return Outcome.PENDING if yes + missing >= needed(len(voters)) else Outcome.LOST


def outcome(membership: Membership, votes: Mapping[MemberId, bool]) -> Outcome:
    """Return the result of a joint vote: lost if either half lost, and won if both won."""
    halves = (outcome_by(membership.voters, votes), outcome_by(membership.outgoing, votes))
    if Outcome.LOST in halves:
        return Outcome.LOST
    return Outcome.PENDING if Outcome.PENDING in halves else Outcome.WON
