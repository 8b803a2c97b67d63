"""What a process reads of a class for all its sockets at once, each time that something may have changed."""

from typing import Any

import msgspec
from django.db.models import F
from django.utils import timezone

from clusterlab import clock
from clusterlab.classroom import following, rights, state, wall
from clusterlab.classroom.models import Classroom, Member, Vote
from clusterlab.classroom.opened import sheet_of
from clusterlab.classroom.rights import Visitor
from simulation.kernel.reasons import Refused

Fields = dict[str, Any]


class Picture(msgspec.Struct):
    """A class as its screens show it now."""

    states: dict[str, Fields]
    """By role."""
    yous: dict[int, Fields]
    """By member; who is in no more is not here."""
    rows: dict[int, Fields] | None = None
    """Of the wall, if anybody looks at it."""


def look(room_id: str, has_wall: bool) -> Picture | None:
    """Return a class as it is now, None if it was deleted. Its lab may have moved it on."""
    room = _room(room_id)
    if room is not None and following.look(room):
        following.follow(room_id)
        room = _room(room_id)
    if room is None:
        return None
    sheet = sheet_of(room)
    members = list(room.members.filter(removed=False).select_related("link"))
    votes = _votes(room)
    yous = {each.pk: state.you_of(room, each, votes.get(each.pk, "")) for each in members}
    found = Picture(state.states_of(room, sheet), yous)
    if has_wall:
        rows = wall.rows_of(room, sheet, members, votes)
        found.rows = {row["id"]: row for row in rows}
    return found


def _room(id: str) -> Classroom | None:
    links = ("link__lab", "view", "lead_link", "lead")
    return Classroom.objects.select_related(*links).filter(id=id).first()


def _votes(room: Classroom) -> dict[int, str]:
    """Return who answered what in the present round of the question that is shown."""
    votes = Vote.objects.filter(
        question__room=room, question__key=room.on_screen, round=F("question__round")
    )
    return dict(votes.values_list("member", "choice")) if room.on_screen else {}


def listen(room_id: str) -> None:
    """Have the hosts of learners' labs say how those are doing, for as long as somebody looks."""
    room = Classroom.objects.filter(id=room_id).first()
    if room is not None:
        members = list(room.members.filter(removed=False).select_related("link"))
        wall.listen(room, sheet_of(room), members)


def count(room_id: str, members: set[int], seconds: int) -> None:
    """Write down that learners were there for so long."""
    here = Member.objects.filter(room=room_id, pk__in=members)
    here.update(seen_at=timezone.now(), present_s=F("present_s") + seconds)


def let_in(room_id: str, visitor: Visitor, role: str) -> int | None:
    """Return the member that a socket is for, 0 for another role, None if it may not be there."""
    room = Classroom.objects.filter(id=room_id).first()
    if room is None:
        return None
    try:
        member = rights.check(room, visitor, role, "state")
    except Refused:
        return None
    return member.pk if member else 0


def stamped(message: Fields) -> Fields:
    """Return a message with the time, by which a page corrects its clock."""
    return {**message, "now": clock.time()}
