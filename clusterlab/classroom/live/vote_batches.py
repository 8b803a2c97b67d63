"""Batched vote recording.

A class answers within a second or two, so votes that arrive together are written together. Thirty votes take
as many SQL statements as one. Each vote is still validated separately, and a refused vote doesn't affect the
others.
"""

from typing import Any, NamedTuple

import redis
from django.db import DatabaseError, DataError, IntegrityError, transaction
from django.db.models import F, Q

from clusterlab.accounts.models import hash_token
from clusterlab.classroom import permissions
from clusterlab.classroom.commands import parse_message_id
from clusterlab.classroom.live import polls, receipts
from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.labs.threads import serialize_writes
from clusterlab.runtime import keys
from clusterlab.transactions import restartable
from simulation.kernel.reasons import Refused

VOTE_ACTION = "vote"
"""The action's name on the WebSocket."""
Problem = Exception | None
OUTAGE_ERRORS = (DatabaseError, redis.RedisError, OSError)
"""Errors that affect the whole batch rather than one vote."""


class Answer(NamedTuple):
    """A vote message and the visitor who sent it."""

    id: str
    visitor: permissions.Visitor
    fields: dict[str, Any]

    @classmethod
    def of(cls, visitor: permissions.Visitor, fields: dict[str, Any]) -> Answer:
        """Return an answer as it came in; raise Refused if it has no name."""
        return cls(parse_message_id(fields), visitor, fields)


def record_votes(room_id: str, answers: list[Answer]) -> list[Problem]:
    """Record votes on the class's current question. Return each vote's error, or None if it counted."""
    names = [_heard(room_id, each) for each in answers]
    with receipts.claim(names) as claimed:
        new = [
            (name, each) for name, each in zip(names, answers, strict=True) if name in claimed.new
        ]
        problems = _count_each(room_id, [each for _, each in new]) if new else []
        outcomes = dict(zip((name for name, _ in new), problems, strict=True))
        claimed.applied = {name for name, problem in outcomes.items() if problem is None}
    # A vote that was counted before succeeds again, even if the question has closed since.
    return [outcomes.get(name) for name in names]


def _count_each(room_id: str, answers: list[Answer]) -> list[Problem]:
    try:
        return _counted(room_id, answers)
    except Exception as problem:
        if isinstance(problem, OUTAGE_ERRORS) and not isinstance(
            problem, IntegrityError | DataError
        ):
            raise
        # Of one of them: somebody may have been deleted just now, or their lesson cannot be read.
        if len(answers) == 1:
            return [problem]
        return [_count_each(room_id, [each])[0] for each in answers]


@restartable
def _counted(room_id: str, answers: list[Answer]) -> list[Problem]:
    """Write all that count down in one transaction."""
    with serialize_writes(), transaction.atomic():
        problems, votes = _checked(room_id, answers)
        polls.save_votes(votes)
    return problems


def _checked(room_id: str, answers: list[Answer]) -> tuple[list[Problem], list[Vote]]:
    """Return what is wrong with each answer, and what is to be written."""
    room = Classroom.objects.filter(id=room_id).first()
    if room is None:
        return [Refused("class-gone") for _ in answers], []
    tokens = {hash_token(each.visitor.token) for each in answers if each.visitor.token}
    members = _members_by_token(room, tokens)
    question = polls.current_question(room)
    problems: list[Problem] = []
    votes: dict[int, Vote] = {}
    for each in answers:
        try:
            vote = _vote(room, question, members.get(hash_token(each.visitor.token)), each)
            # If a learner voted twice in this batch, the later vote wins.
            votes[vote.member_id] = vote
            problems.append(None)
        except Refused as refused:
            problems.append(refused)
    if question is not None and votes:
        refusals = polls.answer_lesson(load_sheet(room).lesson, question.key, list(votes.values()))
        for place, each in enumerate(answers):
            member = members.get(hash_token(each.visitor.token))
            if problems[place] is None and member is not None and member.pk in refusals:
                problems[place] = refusals[member.pk]
                votes.pop(member.pk, None)
    return problems, [votes[member] for member in sorted(votes)]


def _members_by_token(room: Classroom, digests: set[str]) -> dict[str, Member]:
    """Return the members that these token digests belong to, in one query."""
    found = (
        room.members.filter(removed=False)
        .annotate(browser=F("person__browsers__token"))
        .filter(Q(person__token__in=digests) | Q(browser__in=digests))
        .select_related("person")
    )
    return {token: each for each in found for token in (each.person.token, each.browser) if token}


def _vote(
    room: Classroom, question: Question | None, member: Member | None, answer: Answer
) -> Vote:
    """Return an answer as it is written down; raise Refused if it does not count."""
    if member is None:
        raise Refused("not-allowed")
    if room.ended_at is not None:
        raise Refused("class-ended")
    if question is None or question.pk != answer.fields.get("question"):
        raise Refused("question-closed")
    choice, round = answer.fields.get("choice"), answer.fields.get("round")
    if not isinstance(choice, str) or type(round) is not int:
        raise Refused("message-malformed")
    return polls.build_vote(member, question, round, choice)


# --- what was heard before


def _heard(room_id: str, answer: Answer) -> str:
    return keys.class_message_seen(room_id, f"{permissions.LEARNER}/{answer.id}")
