"""Requests to return to a class in another browser, which the instructor approves or declines.

A learner types their name, or whatever they remember of it. They never learn whom it matched: only the
instructor sees that, and can pick someone else. Both see the request's number, so the instructor can check
who is asking.
"""

import secrets
from collections.abc import Callable
from difflib import SequenceMatcher
from typing import Any

from django.db.models import QuerySet

from clusterlab import clock
from clusterlab.accounts.models import Person
from clusterlab.classroom.commands import Command
from clusterlab.classroom.members import transfer
from clusterlab.classroom.models import Classroom, Member, ReturnRequest
from simulation.kernel.reasons import Refused

EXPIRES_AFTER_S = 600
"""How long a request waits. An instructor who is talking may not look at the dashboard for several minutes."""
WAITING_PER_CLASS = 40
"""Requests that can wait at the same time. The instructor has to read each of them."""
UNAPPROVED_PER_BROWSER = 5
"""Requests that one browser can send to a class without getting them approved."""
REQUESTS_PER_HOUR = 300
"""Requests per address and hour. Enough for a whole class behind one router to switch browsers."""
NUMBERS = range(10, 100)
SIMILAR = 0.7
"""How closely a misspelled name has to match, from 0 to 1, to be suggested to the instructor."""


def waiting_requests(room: Classroom) -> QuerySet[ReturnRequest]:
    """Return the requests that the instructor can still answer, oldest first."""
    return room.returns.filter(status=ReturnRequest.WAITING, expires_at__gt=clock.time())


def is_removed(room: Classroom, person: Person | None, name: str) -> bool:
    """Return whether a browser or a name belongs to a learner whom the instructor removed."""
    if person is not None and room.members.filter(person=person, removed=True).exists():
        return True
    return set(room.members.filter(name__iexact=name).values_list("removed", flat=True)) == {True}


def create_request(room: Classroom, person: Person, name: str, seat: str) -> ReturnRequest | None:
    """Replace a browser's request with a new one, or return None if there are too many. Lock the class first."""
    earlier = room.returns.filter(person=person).exclude(status=ReturnRequest.APPROVED)
    in_use = set(waiting_requests(room).exclude(person=person).values_list("number", flat=True))
    if earlier.count() >= UNAPPROVED_PER_BROWSER or len(in_use) >= WAITING_PER_CLASS:
        return None
    earlier.update(expires_at=0)
    others = room.members.filter(removed=False).exclude(person=person)
    return ReturnRequest.objects.create(
        room=room,
        person=person,
        name=name,
        seat=seat,
        match=_best_match(list(others), name, seat),
        number=secrets.choice([each for each in NUMBERS if each not in in_use]),
        expires_at=clock.time() + EXPIRES_AFTER_S,
    )


def _best_match(members: list[Member], name: str, seat: str) -> Member | None:
    """Return the one member who fits a name and a seat best, or None if nobody fits or several do."""
    typed = name.casefold().replace(" ", "")

    def fit(member: Member) -> float:
        if member.name == name:
            return 3.0
        known = member.name.casefold().replace(" ", "")
        similarity = SequenceMatcher(None, typed, known).ratio()
        if typed != known and (typed in known or known in typed):
            similarity = SIMILAR
        is_same_seat = bool(seat) and member.seat.casefold() == seat.casefold()
        return (similarity if similarity >= SIMILAR else 0.0) + is_same_seat

    fits = [fit(each) for each in members]
    best = max(fits, default=0.0)
    return members[fits.index(best)] if best and fits.count(best) == 1 else None


def describe_requests(room: Classroom) -> list[dict[str, Any]]:
    """Return the waiting requests for the instructor. `joined` is the member that the browser already is."""
    waiting = list(waiting_requests(room))
    members = room.members.filter(person__in=[each.person_id for each in waiting])
    joined = dict(members.values_list("person", "pk"))
    return [
        {
            "id": each.pk,
            "number": each.number,
            "name": each.name,
            "seat": each.seat,
            "member": each.match_id,
            "joined": joined.get(each.person_id),
        }
        for each in waiting
    ]


def _find_request(command: Command) -> ReturnRequest:
    id = command.fields.get("request")
    found = waiting_requests(command.room).filter(pk=id).first() if type(id) is int else None
    if found is None:
        raise Refused("class-went-on")
    return found


def _admit(command: Command) -> None:
    """Let a browser continue as the learner in the field `member`, or else as the one that its request matched."""
    request = _find_request(command)
    command.fields.setdefault("member", request.match_id)
    member = command.target()
    if member.person_id == request.person_id:
        raise Refused("message-malformed")
    request.status, request.previous = ReturnRequest.APPROVED, member.person
    request.save()
    request.match = transfer.transfer_member(
        command.room, command.sheet.lesson, member, request.person
    )
    request.save()


def _decline(command: Command) -> None:
    request = _find_request(command)
    request.status = ReturnRequest.DECLINED
    request.save()


ACTIONS: dict[str, Callable[[Command], None]] = {"admit": _admit, "decline": _decline}
