"""Data retention for classes: ends abandoned classes and deletes old ones. A course's classes stay with it."""

from datetime import timedelta

from celery import shared_task
from django.conf import settings
from django.db import transaction
from django.db.models import F, QuerySet
from django.utils import timezone

from clusterlab.classroom import course_hooks, limits
from clusterlab.classroom.live import class_keys
from clusterlab.classroom.members import revocation
from clusterlab.classroom.models import Classroom, Member
from clusterlab.runtime.models import Lab


def delete_class(room: Classroom) -> None:
    """Delete a class and all its data. Learners keep their individual labs."""
    labs = {lab for lab, _ in room.pins.values()}
    labs |= {*room.steps.values_list("lab", flat=True), *(each["lab"] for each in room.moments)}
    if room.left is not None:
        labs |= {room.left["lab"], *(lab for lab, _ in room.left["pins"].values())}
    if room.link is not None:
        labs.add(room.link.lab_id)
    with transaction.atomic():
        class_keys.revoke_visit_keys(room.members.exclude(help=""))
        # A visit in another class may be using the same link.
        visited = Member.objects.filter(room__ended_at=None).exclude(help="").exclude(room=room)
        members = room.members.exclude(person__in=visited.values("person"))
        revocation.end_visits(list(members.values_list("person", flat=True)))
        room.delete()
        Lab.objects.filter(id__in=labs).delete()


def old_classes() -> QuerySet[Classroom]:
    """Return the classes that only a course would still keep."""
    if not settings.CLASSES_KEPT_DAYS:
        return Classroom.objects.none()
    old = timezone.now() - timedelta(days=settings.CLASSES_KEPT_DAYS)
    return Classroom.objects.filter(ended_at__lt=old)


@shared_task(name="classroom.forget_classes", ignore_result=True)
def forget_classes() -> None:
    """End classes that were left open, and delete those that are old."""
    now = timezone.now()
    left = now - timedelta(hours=limits.CODE_LASTS_H)
    open_ones = Classroom.objects.filter(ended_at=None, begun_at__lt=left)
    class_keys.revoke_visit_keys(Member.objects.filter(room__in=open_ones).exclude(help=""))
    open_ones.update(ended_at=now, ended_code=F("code"), code=None)
    for room in course_hooks.courses.outside_courses(old_classes()).select_related("link"):
        delete_class(room)
