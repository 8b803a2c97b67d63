"""API keys in a class: which lab a student's key opens, and when an instructor's or a student's key ends."""

from collections.abc import Collection, Iterable

from django.db.models import Q

from clusterlab.accounts import api_keys
from clusterlab.accounts.models import ApiKey
from clusterlab.classroom.models import Classroom, Member
from clusterlab.runtime.models import Link


def follow_to_shared_lab(room: Classroom, member: Member) -> None:
    """Move a student's keys to the shared lab, if that's where the class is."""
    if room.mode == Classroom.TOGETHER and room.ended_at is None:
        link = room.lead_link if room.lead_id == member.pk else room.view
        api_keys.follow_holder(member.person_id, link)


def hand_over(room: Classroom, old: Link | None) -> None:
    """Give control of the shared lab to the leading student's keys, and take it from the previous link's."""
    if old is not None and room.view is not None:
        api_keys.move_keys(Q(link=old), room.view)
    if room.lead is not None and room.lead_link is not None:
        api_keys.move_keys(Q(link=room.view, holder=room.lead.person_id), room.lead_link)


def visit_keys(members: Iterable[Member]) -> Q:
    """Select the keys that an instructor created while visiting these students' labs."""
    persons = [each.person_id for each in members]
    return Q(link__is_private=True, link__lab__links__owned__person__in=persons)


def revoke_visit_keys(members: Collection[Member]) -> None:
    """Revoke the keys from an instructor's visits to these students' labs, and make the links read-only."""
    ApiKey.objects.filter(visit_keys(members)).delete()
    persons = [each.person_id for each in members]
    links = Link.objects.filter(is_private=True, lab__links__owned__person__in=persons)
    links.update(role=Link.VIEWER)
