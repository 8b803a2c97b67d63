"""Copies the grades of assigned attempts into Submissions."""

from collections.abc import Iterable, Sequence
from typing import Any

from django.db import transaction
from django.db.models.signals import post_save
from django.dispatch import receiver

from clusterlab.courses.insights import first_tries
from clusterlab.courses.models import EXAM, TASKS, Assignment, Submission
from clusterlab.practice.coursework import attempt_changed
from clusterlab.practice.models import GRADED, Attempt, AttemptTask
from clusterlab.practice.scores import never_started, total_score


def best_share(submission: Submission, name: str) -> float:
    """Return a student's best score in a task, from 0 to 1, whether or not it was on time."""
    return float(max((share for share, _ in submission.scores.get(name, ())), default=0))


def tasks_of(submission: Submission) -> list[AttemptTask]:
    """Return the tasks of all of a submission's attempts, oldest first."""
    rows = AttemptTask.objects.filter(attempt__assigned__submission=submission)
    light = rows.select_related("attempt").defer("variant", "commands", "cutoff")
    return list(light.order_by("attempt__assigned__id", "number"))


def waiting_tasks(submission: Submission) -> set[str]:
    """Return the names of the tasks whose best score may rise, because they're waiting for a grade."""
    rows = AttemptTask.objects.filter(attempt__assigned__submission=submission.pk)
    names = rows.filter(grade_at__isnull=False, is_held=False).values_list("name", flat=True)
    return {name for name in names if best_share(submission, name) < 1}


@receiver(attempt_changed)
def record_attempt(attempt: Attempt, lowered: AttemptTask | None = None, **signal: Any) -> None:
    """Bring the attempt's submission up to date, if it has one. This runs in the sender's transaction."""
    locked = Submission.objects.select_for_update(of=("self",))
    submission = locked.filter(attempts__attempt=attempt).first()
    if submission is None:
        return
    if submission.assignment.kind == EXAM:
        if not attempt.finished_at:
            return
        _record_exams(submission)
    else:
        _record_homework(submission, lowered)
    submission.save()


@receiver(post_save, sender=Assignment)
def reopen_for_new_tasks(instance: Assignment, **signal: Any) -> None:
    """Mark homework as unfinished when an instructor adds a task to it."""
    if instance.kind != TASKS:
        return
    for pk, scores in instance.submissions.filter(is_finished=True).values_list("pk", "scores"):
        if set(instance.items) - set(scores):
            with transaction.atomic():
                submission = instance.submissions.select_for_update().get(pk=pk)
                _record_homework(submission)
                submission.save()


def combine(submission: Submission, other: Submission) -> None:
    """Give a submission the attempts and scores of another one in the same assignment."""
    other.attempts.update(submission=submission)
    for name, scores in other.scores.items():
        for share, at in scores:
            _add_score(submission, name, share, at)
    submission.failed_checks = other.failed_checks | submission.failed_checks
    submission.extra_attempts = max(submission.extra_attempts, other.extra_attempts)
    submission.is_finished = submission.is_finished or other.is_finished
    if submission.assignment.kind == TASKS and not submission.is_finished:
        _record_homework(submission)
    submission.save()


def _record_homework(submission: Submission, lowered: AttemptTask | None = None) -> None:
    if lowered:
        # Only the last check of an attempt can be graded again, so its earlier checks get the same limit.
        start, end = lowered.attempt.started_at.timestamp(), lowered.requested_at or 0
        submission.scores[lowered.name] = [
            [min(share, _share(lowered)) if start <= at <= end else share, at]
            for share, at in submission.scores.get(lowered.name, ())
        ]
    rows = tasks_of(submission)
    for row in rows:
        if row.status == GRADED and not row.is_held:
            _add_score(submission, row.name, _share(row), row.requested_at or 0)
            _add_failed_checks(submission, row)
    handed_in = {row.name for row in rows if row.attempt.finished_at and not never_started(row)}
    submission.is_finished = all(
        name in handed_in or best_share(submission, name) >= 1
        for name in submission.assignment.items
    )


def _record_exams(submission: Submission) -> None:
    """Rebuild the scores from the exams that are fully graded. Only a task's final state counts."""
    exams: dict[Attempt, list[AttemptTask]] = {}
    for row in tasks_of(submission):
        exams.setdefault(row.attempt, []).append(row)
    is_graded = has_score = False
    submission.scores = {}
    for exam, rows in exams.items():
        is_graded = exam.finished_at is not None and not total_score(rows).waiting
        shares = exam_shares(submission.assignment, rows) if is_graded else {}
        for name, share in shares.items():
            _add_score(submission, name, share, exam.started_at.timestamp())
        for row in rows if is_graded else ():
            _add_failed_checks(submission, row)
        has_score = bool(shares)
    # If no lab started in the latest exam, the student hasn't had their turn and can start again.
    if submission.is_grading and is_graded:
        submission.is_grading, submission.is_finished = False, has_score


def exam_shares(assignment: Assignment, rows: Iterable[AttemptTask]) -> dict[str, float]:
    """Return each task's share. A task that the student couldn't work on gets the average of the others."""
    shares = {row.name: _share(row) for row in rows if not never_started(row)}
    weights = {name: assignment.weights.get(name, 1) for name in shares}
    if not sum(weights.values()):
        return {}
    average = sum(shares[name] * weights[name] for name in shares) / sum(weights.values())
    return dict.fromkeys(assignment.items, average) | shares


def _share(row: AttemptTask) -> float:
    return (row.points or 0) / row.max_points


def _add_score(submission: Submission, name: str, share: float, at: float) -> None:
    scores = [*submission.scores.get(name, ()), [share, at]]
    improvements: list[Sequence[float]] = []
    for each in sorted(scores, key=lambda score: (score[1], -score[0])):
        if not improvements or each[0] > improvements[-1][0]:
            improvements.append(each)
    submission.scores[name] = improvements


def _add_failed_checks(submission: Submission, row: AttemptTask) -> None:
    # An alert can be answered without changing its lab.
    has_work = row.graded_seq or (row.is_alert and not first_tries.is_untouched_alert(row))
    if has_work and row.name not in submission.failed_checks and (grade := row.grade):
        failed = [name for name, check in grade.checks.items() if not check.passed]
        submission.failed_checks[row.name] = failed
        first_tries.record_task(submission, row, grade)
