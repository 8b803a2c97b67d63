"""Decides when scores are queued. score_sender.py sends them.

Every student has a Score row for every link, so queueing is one UPDATE in the transaction that changed the
grade. Queueing too much is harmless, because a score that the LMS already has isn't sent again.
"""

from typing import Any

from django.db import transaction
from django.db.models import F, Q, QuerySet
from django.db.models.signals import post_delete, post_save
from django.dispatch import receiver

from clusterlab import clock
from clusterlab.courses import dates
from clusterlab.courses.models import Adjustment, Assignment, LessonRecord, Submission
from clusterlab.lti import limits
from clusterlab.lti.models import Context, Link, Member, Score


def enqueue(scores: QuerySet[Score]) -> None:
    """Have scores sent as soon as possible."""
    scores.update(send_at=clock.time(), tries=0, revision=F("revision") + 1)


def resend(scores: QuerySet[Score]) -> None:
    """Have scores sent even if they haven't changed, because the LMS may have lost them."""
    scores.update(sent={})
    enqueue(scores)


def enqueue_overdue() -> None:
    """Queue the scores of each link for which a due date has passed. That changes grades without saving anything."""
    now = dates.now()
    passed = Q()
    for due_at in ("assignment__due_at", "assignment__adjustments__due_at"):
        passed |= Q(**{f"{due_at}__gte": F("overdue_queued_at"), f"{due_at}__lt": now})
    for link in set(Link.objects.filter(passed).values_list("pk", flat=True)):
        with transaction.atomic():
            Link.objects.filter(pk=link).update(overdue_queued_at=now)
            enqueue(Score.objects.filter(link=link))


def backoff_s(tries: int) -> int:
    """Return how long to wait after a failure, given the number of earlier tries."""
    return min(limits.RETRY_FIRST_S << min(tries, 20), limits.RETRY_S_MAX)


def add_link(link: Link) -> None:
    """Queue every student's score for a link, including work that was done before the link existed."""
    members = link.context.members.exclude(scores__link=link).values_list("pk", flat=True)
    _create([Score(link=link, member_id=pk) for pk in members])
    enqueue(link.scores.all())


def add_member(member: Member) -> None:
    """Give a student their Score rows, and queue them if the student has done or missed any work."""
    links = member.context.links.exclude(scores__member=member).values_list("pk", flat=True)
    _create([Score(link_id=pk, member=member) for pk in links])
    student = member.student
    work = (student.submissions, student.lesson_records, student.adjustments)
    overdue = member.scores.filter(link__assignment__due_at__lt=dates.now())
    if any(each.exists() for each in (*work, overdue)):
        # An LMS may delete the grades of a student who leaves.
        resend(member.scores.all())


def _create(scores: list[Score]) -> None:
    Score.objects.bulk_create(scores, ignore_conflicts=True)


def deliverable() -> QuerySet[Score]:
    """Return the scores whose student, activity and assignment are still in the course. The others wait."""
    return Score.objects.filter(
        member__is_active=True,
        link__is_retired=False,
        link__assignment__isnull=False,
        member__student__dropped_at=None,
        link__assignment__deleted_at=None,
        link__context__course__deleted_at=None,
    )


def failed(context: Context) -> QuerySet[Score]:
    """Return a course's scores whose last try failed."""
    return deliverable().filter(link__context=context).exclude(error="")


@receiver((post_save, post_delete), sender=Submission)
@receiver((post_save, post_delete), sender=Adjustment)
@receiver((post_save, post_delete), sender=LessonRecord)
def _work_changed(sender: type, instance: Any, origin: Any = None, **_: Any) -> None:
    if origin is not None and getattr(origin, "model", type(origin)) is not sender:
        return  # Its student, assignment or course is being deleted.
    scores = Score.objects.filter(member__student=instance.student_id)
    if sender is LessonRecord:
        enqueue(scores.filter(link__assignment__items__icontains=f'"{instance.lesson}"'))
    else:
        enqueue(scores.filter(link__assignment=instance.assignment_id))


@receiver(post_save, sender=Assignment)
def _assignment_changed(instance: Assignment, created: bool, **_: Any) -> None:
    if not created:
        enqueue(Score.objects.filter(link__assignment=instance))
