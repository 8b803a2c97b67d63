"""Keeps an investigation under the control of its learner's class, like a lesson's run."""

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext

from clusterlab.classroom.live import lab_control, visits
from clusterlab.classroom.models import Member
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.on_call.models import Investigation
from simulation.lab.catalogs import REASONS


def _held_member(person_id: int) -> Member | None:
    """Return a learner's place in a class that's frozen, or whose instructor has taken over their lab."""
    members = Member.objects.filter(person=person_id, removed=False, room__ended_at=None)
    held = members.filter(Q(room__frozen=True) | Q(help=Member.TAKEN))
    found: Member | None = held.select_related("room").first()
    return found


def describe_hold(person_id: int) -> str:
    """Return why a learner's class keeps them from moving on, or "" if it doesn't."""
    member = _held_member(person_id)
    if member is None:
        return ""
    return f"{gettext(REASONS['lab-frozen' if member.room.frozen else 'lab-held'])}."


def is_handed_out(investigation: Investigation) -> bool:
    """Return whether an investigation is the one that the learner's class gave them last."""
    members = Member.objects.filter(person=investigation.person_id, investigation=investigation.pk)
    return bool(members.exists())


def mark_used(investigation: Investigation) -> None:
    """Make this the lab that the learner's class sees. During a hold, the class stays with the lab that it holds."""
    if _held_member(investigation.person_id) is None:
        _touch(investigation)


def mark_opened(investigation: Investigation) -> None:
    """Make a new lab the one that the class sees. A hold that began while it was being prepared moves to it."""
    link = Investigation.objects.values_list("link", flat=True).get(pk=investigation.pk)
    Member.objects.filter(person=investigation.person_id, investigation=investigation.pk).update(
        link=link
    )
    member = _held_member(investigation.person_id)
    if member is None:
        _touch(investigation)
        return
    lesson = load_sheet(member.room).lesson
    lab_control.release_lab(lab_control.learner_labs(lesson, [member]).get(member.pk))
    _touch(investigation)
    visits.set_help(member.room, lesson, member, member.help)


def _touch(investigation: Investigation) -> None:
    Investigation.objects.filter(pk=investigation.pk).update(changed_at=timezone.now())
