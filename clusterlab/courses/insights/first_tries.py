"""Keeps students' first grades, so that a mistake still counts after they've fixed it."""

from contextlib import suppress

import msgspec
from django.db.models import Q, QuerySet

from clusterlab.content.tasks.causes import code_of
from clusterlab.content.tasks.grader import Grade
from clusterlab.courses.models import FirstTry, LessonRecord, Submission
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge
from clusterlab.practice.models import AttemptTask, SavedWork
from clusterlab.runtime.labs import forks

IS_UNTOUCHED_ALERT = Q(graded_seq=0, investigation__answer__has_key="is_automatic")


def is_untouched_alert(row: AttemptTask) -> bool:
    """Return whether an alert's time ran out before the student did anything."""
    return bool(AttemptTask.objects.filter(IS_UNTOUCHED_ALERT, pk=row.pk).exists())


def record_task(submission: Submission, row: AttemptTask, grade: Grade) -> None:
    """Keep a task's first grade, if a check failed."""
    if grade.has_passed:
        return
    others = FirstTry.objects.filter(
        task__attempt__assigned__submission__assignment=submission.assignment_id,
        task__attempt__assigned__submission__student__dropped_at=None,
        task__name=row.name,
        task__is_regraded=False,
    )
    saved = SavedWork.objects.filter(task=row).values_list("final", flat=True)
    cluster = saved.first() if _has_new_cause(grade, others) else None
    FirstTry.objects.get_or_create(task=row, defaults={"result": row.result, "cluster": cluster})


def record_challenge(record: LessonRecord, run: Run) -> None:
    """Keep the first test of a challenge that follows some work."""
    attempt = challenge.get_attempt(run)
    if attempt.grade is None or attempt.is_unchanged or hasattr(record, "first_try"):
        return
    others = FirstTry.objects.filter(
        record__student__course=record.student.course_id,
        record__student__dropped_at=None,
        record__lesson=record.lesson,
        edition=run.edition,
    )
    fields = {"edition": run.edition, "seed": attempt.seed, "result": run.challenge["grade"]}
    if _has_new_cause(attempt.grade, others):
        with suppress(forks.PinMissing):
            fields["cluster"] = msgspec.msgpack.encode(forks.load_pin(*attempt.tested))
    FirstTry.objects.get_or_create(record=record, defaults=fields)


def _has_new_cause(grade: Grade, others: QuerySet[FirstTry]) -> bool:
    results = others.exclude(cluster=None).values_list("result", flat=True)
    return bool(_codes(grade).difference(*(_codes(msgspec.convert(e, Grade)) for e in results)))


def _codes(grade: Grade) -> set[str]:
    return {code_of(name, each) for name, each in grade.checks.items() if not each.passed}
