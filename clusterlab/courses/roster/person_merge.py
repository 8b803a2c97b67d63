"""Merges the progress that a browser made before it signed in into a student's Person."""

from clusterlab.accounts.models import Browser, Person
from clusterlab.classroom.models import Member
from clusterlab.lessons.runs import class_control


def merge(earlier: Person, person: Person, digests: set[str]) -> None:
    """Move everything from `earlier` to `person`, and delete `earlier`. Only the given tokens keep working."""
    earlier.enrollments.update(person=person)
    earlier.labs.update(person=person)
    earlier.attempts.update(person=person)
    earlier.api_keys.update(holder=person)
    for run in earlier.runs.all():
        class_control.transfer_run(run, person)
    for member in earlier.classes.all():
        _move_member(member, person)
    earlier.delete()
    Browser.objects.bulk_create(Browser(person=person, token=each) for each in digests)


def _move_member(member: Member, person: Person) -> None:
    """Move a class membership. If both joined the class, the student's own membership gets the votes."""
    own = person.classes.filter(room=member.room_id).first()
    if own is None:
        Member.objects.filter(pk=member.pk).update(person=person)
        return
    for question, round in own.votes.values_list("question", "round"):
        member.votes.filter(question=question, round=round).delete()
    member.votes.update(member=own)
