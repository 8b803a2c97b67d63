"""Revocation in live classes.

Everyone in a class shares its lab links, so taking them from one person replaces them for all. The screens that
still belong to the class get the new links with its state, and their users' kubeconfigs keep working.
"""

from collections.abc import Iterable

from django.db import transaction
from django.db.models import Q, QuerySet

from clusterlab.accounts.models import ApiKey
from clusterlab.accounts.revocation import revoke
from clusterlab.classroom import course_hooks
from clusterlab.classroom.live import class_keys, lab_control, visits
from clusterlab.classroom.models import Classroom, Member
from clusterlab.classroom.permissions import INSTRUCTOR
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.lessons.runs import class_control
from clusterlab.runtime.models import Link, new_secret


@transaction.atomic
def replace_class_links(room_ids: Iterable[str], was_instructor: bool = False) -> None:
    """Replace the links that someone knew in these classes. Take their role away first."""
    for room in _lock(room_ids):
        if was_instructor:
            Classroom.objects.filter(id=room.id).update(secret=new_secret())
        if room.link is not None:
            links = Q(lab=room.link.lab_id)
            if not was_instructor:
                links &= ~Q(role=Link.OWNER)
            revoke(links, kept_keys=_keys_still_allowed(room, room.link.lab_id))


def _keys_still_allowed(room: Classroom, lab_id: str) -> Q:
    students = room.members.filter(removed=False).values("person")
    allowed = Q(link__role=Link.VIEWER, holder__in=students)
    if room.lead is not None:
        allowed |= Q(link=room.lead_link_id, holder=room.lead.person_id)
    keys = ApiKey.objects.filter(link__lab=lab_id).exclude(account=None)
    for account in set(keys.values_list("account", flat=True)):
        role = course_hooks.courses.role_of(room, account)
        if role == INSTRUCTOR:
            allowed |= Q(account=account)
        elif role is not None:
            allowed |= Q(account=account, link__role=Link.VIEWER)
    return allowed


@transaction.atomic
def end_visits(persons: list[int]) -> None:
    """Give students their labs back, and revoke the links from all the staff's visits to them."""
    visited = Member.objects.filter(person__in=persons, room__ended_at=None).exclude(help="")
    for room in _lock(visited.values_list("room", flat=True)):
        for member in visited.filter(room=room):
            visits.give_back(room, load_sheet(room).lesson, member)
    revoke(Q(is_private=True, lab__links__owned__person__in=persons))


@transaction.atomic
def remove_members(members: QuerySet[Member]) -> None:
    """Remove students from classes. They keep their own labs."""
    leaving = list(members.filter(removed=False))
    rooms = {room.id: room for room in _lock(each.room_id for each in leaving)}
    for member in leaving:
        room = rooms[member.room_id]
        if room.lead_id == member.pk and room.link is not None:
            lab_control.hand_over(room, None)
            room.save(update_fields=["lead", "lead_link"])
        if room.ended_at is None:
            release_members(room, [member])
        room.returns.filter(person=member.person_id).update(expires_at=0)
        room.members.filter(pk=member.pk).update(removed=True)
    end_visits([each.person_id for each in leaving])
    replace_class_links(rooms)


def release_members(room: Classroom, members: list[Member]) -> None:
    """Lift a class's restrictions on students' labs and lesson progress."""
    lesson = load_sheet(room).lesson
    labs = lab_control.learner_labs(lesson, members)
    persons = [each.person_id for each in members]
    class_control.limit_progress(lesson, persons, "")
    class_control.set_frozen(lesson, persons, False)
    class_control.end_takeover(persons)
    class_keys.revoke_visit_keys(members)
    for each in members:
        each.help = ""
        lab_control.release_lab(labs.get(each.pk))
    room.members.filter(pk__in=[each.pk for each in members]).update(help="")


def _lock(room_ids: Iterable[str]) -> QuerySet[Classroom]:
    return Classroom.objects.select_for_update().filter(id__in=set(room_ids)).order_by("id")
