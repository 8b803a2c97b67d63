"""Moves a learner's place in a class to another browser's identity.

Only what belongs to the class moves. The learner's other lessons and labs stay with the old browser, so an
instructor can't give those away. A course's students keep all their lesson work, because it earns grades.
"""

from django.db.models import Q
from django.utils import timezone

from clusterlab.accounts.models import ApiKey, OwnedLab, Person
from clusterlab.classroom import course_hooks
from clusterlab.classroom.live import lab_control, visits
from clusterlab.classroom.models import Classroom, Member
from clusterlab.lessons import on_call_hooks
from clusterlab.lessons.runs import class_control


def transfer_member(room: Classroom, lesson: str, old: Member, person: Person) -> Member:
    """Replace a member with one for this person, and return it. If the person has joined too, merge the two.

    The old member is deleted, which closes the old browser's sockets.
    """
    new = room.members.filter(person=person).first() or Member(room=room, person=person)
    for each in (old, new):
        if each.help:
            visits.give_back(room, lesson, each)
    _move_work(lesson, old, person)
    in_class = Q(link__in=(room.view_id, room.lead_link_id)) | Q(link__owned__person=person)
    ApiKey.objects.filter(in_class, holder=old.person_id).update(holder=person)

    # Free the name, which is unique among the members who weren't removed.
    Member.objects.filter(pk=old.pk).update(removed=True)
    new.name, new.seat = old.name, old.seat or new.seat
    new.save()
    new.joined_at, new.seen_at = min(old.joined_at, new.joined_at), timezone.now()
    elapsed_s = int((new.seen_at - new.joined_at).total_seconds())
    # Both may have been connected at the same time.
    new.present_s = max(old.present_s, min(old.present_s + new.present_s, elapsed_s))
    new.commands += old.commands
    new.goals_met = max(new.goals_met, old.goals_met)
    if old.link is not None and (new.link is None or old.copy >= new.copy):
        lab_control.release_lab(new.link)
        new.link, new.copy, new.investigation = old.link, old.copy, old.investigation
        new.has_met_goal, new.goal_seq = old.has_met_goal, old.goal_seq
        new.goal_shortfall = old.goal_shortfall
    if old.hand_at is not None:
        new.hand_at, new.asks = old.hand_at, old.asks
    if old.hints:
        new.hint, new.hints = old.hint, old.hints + new.hints
    new.save()

    for question, round in old.votes.values_list("question", "round"):
        new.votes.filter(question=question, round=round).delete()
    old.votes.update(member=new)
    room.returns.filter(match=old).update(match=new)
    if room.lead_id == old.pk:
        lab_control.hand_over(room, new)
    old.delete()
    return new


def _move_work(lesson: str, old: Member, person: Person) -> None:
    """Move the class's lesson, the alerts that were started in class, and the copies of the shared lab."""
    in_class = list(class_control.class_runs(lesson, [old.person_id]))
    alerts = on_call_hooks.on_call.investigations_of([old.person_id])
    if course_hooks.courses.is_enrolled(old.person_id):
        # They're no longer in the class, so it can't release their lesson later.
        class_control.limit_progress(lesson, [old.person_id], "")
        class_control.set_frozen(lesson, [old.person_id], False)
        for each in (*in_class, *alerts.filter(changed_at__gte=old.joined_at)):
            lab_control.release_lab(each.link)
        in_class = []
    else:
        alerts.filter(started_at__gte=old.joined_at).update(person=person)
    for run in in_class:
        class_control.transfer_run(run, person)
    copies = Q(lesson="", opened_at__gte=old.joined_at, link__lab__parent__isnull=False)
    labs = Q(lesson__in=[run.lesson for run in in_class]) | copies | Q(link=old.link_id)
    OwnedLab.objects.filter(labs, person=old.person_id).update(person=person)


def merge_member(member: Member, person: Person) -> None:
    """Move a class membership. If both joined the class, the student's own membership gets the votes."""
    own = person.classes.filter(room=member.room_id).first()
    if own is None:
        Member.objects.filter(pk=member.pk).update(person=person)
        return
    for question, round in own.votes.values_list("question", "round"):
        member.votes.filter(question=question, round=round).delete()
    member.votes.update(member=own)
