"""The instructor's visits to a learner's lab: viewing it, taking control, and giving it back.

The instructor's tab holds a lease on the visit and renews it every few seconds. If the tab closes or crashes, or
the laptop sleeps, the lease expires and the learner gets the lab back.
"""

import secrets
from collections.abc import Callable

from django.db import transaction

from clusterlab import clock
from clusterlab.accounts import api_keys
from clusterlab.classroom.commands import Command
from clusterlab.classroom.live import class_keys, lab_control
from clusterlab.classroom.models import Classroom, Member
from clusterlab.labs.threads import serialize_writes
from clusterlab.lessons.runs import class_control
from clusterlab.runtime.models import Link
from simulation.kernel.reasons import Refused

LEASE_S = 15
"""Silence after which a visit ends. The instructor's tab sends a heartbeat every two seconds."""
CLOSED_LEASE_S = 3
"""How long a visit outlasts its tab. A second tab on the same lab renews the lease within this time."""


def start_lease(member: Member) -> str:
    """Give the lease to a page that is loading, and return the page's ID.

    On a reload, the old page closes after the new one was requested. The ID keeps it from ending the visit.
    """
    page = secrets.token_hex(8)
    visited = Member.objects.filter(pk=member.pk).exclude(help="")
    visited.update(visit_page=page, visit_ends=clock.time() + LEASE_S)
    return page


def give_back(room: Classroom, lesson: str, member: Member) -> None:
    """End the instructor's visit to a learner's lab."""
    set_help(room, lesson, member, "")
    class_keys.revoke_visit_keys([member])


def end_expired_visits(room: Classroom, lesson: str, members: list[Member]) -> None:
    """Give back the labs whose visits have expired. The members' next snapshot shows the change."""
    now = clock.time()
    if not any(each.help and each.visit_ends and each.visit_ends < now for each in members):
        return
    with serialize_writes(), transaction.atomic():
        # Read again under the class's lock, because a heartbeat may have just arrived.
        for locked in Classroom.objects.select_for_update().filter(id=room.id):
            for member in locked.members.filter(visit_ends__lt=now).exclude(help=""):
                give_back(locked, lesson, member)


def set_help(room: Classroom, lesson: str, member: Member, how: str) -> Link | None:
    """Record what the instructor does in a learner's lab, set who may act there, and return the learner's link."""
    link = lab_control.learner_labs(lesson, [member]).get(member.pk)
    if how and link is None:
        raise Refused("no-own-lab")
    if not member.help:
        # The last visit's lease doesn't apply to this one.
        member.visit_ends = None
    member.help = how
    member.save(update_fields=["help", "visit_ends"])
    class_control.take_over(member.person_id, link if how == Member.TAKEN else None)
    lab_control.update_learner_access(room, link, member)
    if link is not None and how == Member.TAKEN:
        api_keys.move_keys(class_keys.visit_keys([member]), lab_control.instructor_link(link))
    return link


def _take(command: Command) -> None:
    set_help(command.room, command.sheet.lesson, command.target(), Member.TAKEN)


def _give_back(command: Command) -> None:
    give_back(command.room, command.sheet.lesson, command.target())


def _renew(command: Command) -> None:
    """Renew a visit's lease, or shorten it if the field `closed` names the page that holds it."""
    member, closed = command.target(), command.fields.get("closed")
    if member.help and closed in (None, member.visit_page):
        member.visit_ends = clock.time() + (LEASE_S if closed is None else CLOSED_LEASE_S)
        member.save(update_fields=["visit_ends"])


ACTIONS: dict[str, Callable[[Command], None]] = {
    "take": _take,
    "give-back": _give_back,
    "visiting": _renew,
}
