"""What can be done in a class over its socket.

Acts of the instructor run one after the other, each in a transaction that holds the class, so that two
presses of one button, or one on the remote and one on the console, never mean two steps.
"""

from typing import Any

from django.db import transaction

from clusterlab import clock
from clusterlab.classroom import answering, asking, cueing, helping, learning, limits, rights
from clusterlab.classroom.commands import Command, id_of
from clusterlab.classroom.models import Classroom, Member
from clusterlab.classroom.opened import sheet_of
from clusterlab.labs.threads import writing_in_turn
from clusterlab.runtime import keys
from simulation.kernel.reasons import Refused

ACTS = cueing.ACTS | asking.ACTS | helping.ACTS | learning.ACTS
STEPS = cueing.ACTS.keys() | asking.ACTS.keys()
"""What the class goes on by."""


def act(room_id: str, visitor: rights.Visitor, role: str, fields: dict[str, Any]) -> None:
    """Let an act take effect whole, or raise Refused; wait if it needs a moment that is being kept."""
    ends = clock.monotonic() + limits.PIN_WAIT_S
    while True:
        try:
            _act(room_id, visitor, role, fields)
            return
        except Refused as refused:
            if refused.reason.key != "moment-unknown" or clock.monotonic() > ends:
                raise
        clock.sleep(limits.PIN_LOOK_S)


def _act(room_id: str, visitor: rights.Visitor, role: str, fields: dict[str, Any]) -> None:
    """Do it, unless it was heard before."""
    do, id = fields.get("do"), id_of(fields)
    if not isinstance(do, str):
        raise Refused("message-malformed")
    if do == answering.DO and role == rights.LEARNER:
        (problem,) = answering.take(room_id, [answering.Answer(id, visitor, fields)])
        if problem is not None:
            raise problem
        return
    heard = keys.class_heard(room_id, f"{role}/{id}")
    with writing_in_turn(), transaction.atomic():
        if role == rights.LEARNER:
            room, member = _learner(room_id, visitor, do)
        else:
            room, member = held(room_id), None
            rights.check(room, visitor, role, do)
        if do not in ACTS:
            raise Refused("message-unknown")
        if room.ended_at is not None:
            raise Refused("class-ended")
        if member is None and keys.connection().exists(heard):
            return
        ACTS[do](Command(room, sheet_of(room), fields, member))
        if member is None:
            # What was pressed for another cue is refused; a hint or a fault changes nothing about that.
            room.number += do in STEPS
            room.save()
        # Before it is stored: an act that fails here has not happened, and may be asked for again.
        if not keys.connection().set(heard, b"1", ex=limits.HEARD_S, nx=True):
            transaction.set_rollback(True)


def _learner(room_id: str, visitor: rights.Visitor, do: str) -> tuple[Classroom, Member]:
    """Return a class and the learner in it who does something, with one look: all do it within a second.

    They do not wait for each other: they change nothing but what is theirs.
    """
    member = rights.learner(room_id, visitor)
    if member is not None and rights.may(rights.LEARNER, do):
        return member.room, member
    if not Classroom.objects.filter(id=room_id).exists():
        raise Refused("class-gone")
    raise Refused("not-allowed")


def held(room_id: str) -> Classroom:
    """Return a class that nobody else changes meanwhile."""
    whole = Classroom.objects.select_related("link__lab", "view", "lead_link", "lead")
    room = whole.select_for_update(of=("self",)).filter(id=room_id).first()
    if room is None:
        raise Refused("class-gone")
    return room
