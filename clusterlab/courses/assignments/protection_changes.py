"""Announces the saves and deletions that can start or end a protection (withheld_solutions.py).

The models' managers announce bulk writes.
"""

from collections.abc import Collection
from typing import Any

from django.db import transaction
from django.db.models.signals import post_delete, post_save, pre_save
from django.dispatch import receiver

from clusterlab.courses import private_tasks
from clusterlab.courses.models import Adjustment, AssignedAttempt, Assignment, Student
from clusterlab.labs.rule_changes import RuleChange, announce, announce_for
from clusterlab.practice.models import ON_THE_CLOCK, Attempt


@receiver(pre_save, sender=Assignment)
def _remember_items(instance: Any, **_: Any) -> None:
    """A task that an edit removes loses its protection."""
    stored = Assignment.objects.filter(pk=instance.pk).values_list("items", flat=True)
    instance.earlier_items = (instance.pk and stored.first()) or []


@receiver(post_save, sender=Assignment)
def _assignment_saved(instance: Any, **_: Any) -> None:
    _announce_tasks([*instance.earlier_items, *instance.items])


@receiver(post_delete, sender=Assignment)
def _assignment_deleted(instance: Assignment, **_: Any) -> None:
    _announce_tasks(instance.items)


@receiver(post_save, sender=Adjustment)
def _adjustment_saved(instance: Adjustment, raw: bool, **_: Any) -> None:
    if not raw:
        _announce_tasks(instance.assignment.items)


@receiver(post_delete, sender=Adjustment)
def _adjustment_deleted(instance: Adjustment, **_: Any) -> None:
    if instance.due_at:
        _announce_tasks(instance.assignment.items)


@receiver(post_save, sender=Student)
def _student_saved(
    instance: Student, created: bool, update_fields: Collection[str] | None, **_: Any
) -> None:
    if not created and (update_fields is None or "dropped_at" in update_fields):
        # A dropped student's extensions no longer protect anything, for anyone.
        announce(RuleChange(is_for_everyone=True))
    else:
        announce_for([instance.person_id])


@receiver(post_delete, sender=Student)
def _student_deleted(instance: Student, **_: Any) -> None:
    announce_for([instance.person_id])


@receiver(post_save, sender=AssignedAttempt)
def _exam_started(instance: AssignedAttempt, created: bool, raw: bool, **_: Any) -> None:
    if created and not raw and instance.attempt.limit_s:
        _announce_tasks(instance.submission.assignment.items, only_protects=True)


@receiver(post_save, sender=Attempt)
def _exam_ended_or_resumed(
    instance: Attempt, update_fields: Collection[str] | None, **_: Any
) -> None:
    if not (instance.limit_s and "finished_at" in (update_fields or ())):
        return
    exam = Assignment.objects.filter(submissions__attempts__attempt=instance).first()
    if exam is None:
        return

    def announce_if_last() -> None:
        if not Attempt.objects.filter(ON_THE_CLOCK, assigned__submission__assignment=exam).exists():
            _announce_tasks(exam.items)

    if instance.finished_at:
        # Before the commit, two students who finish together would each see the other's exam as running.
        transaction.on_commit(announce_if_last)
    else:
        _announce_tasks(exam.items, only_protects=True)


def _announce_tasks(names: Collection[str], only_protects: bool = False) -> None:
    related = frozenset(private_tasks.find_related(set(names)))
    announce(RuleChange(tasks=related, only_protects=only_protects))
