"""Grades the work on a task again, with the task's current checks."""

import copy

import msgspec
from django.db import transaction
from django.db.models import F, Q, QuerySet
from msgspec.structs import replace

from clusterlab.authoring.registry import find_task, is_authored
from clusterlab.content.tasks.schema import Task
from clusterlab.practice import coursework, grading
from clusterlab.practice.kinds import kind_for
from clusterlab.practice.models import IS_ALERT, Attempt, AttemptTask, SavedWork


class NotRegraded(Exception):
    """A task keeps its score. The message is for an administrator."""


def regradable() -> QuerySet[AttemptTask]:
    """Return the tasks that count toward a result, or will once they're graded."""
    is_running = Q(attempt__in=coursework.hooks.all_assigned().filter(finished_at=None))
    is_handed_in = Q(attempt__finished_at__isnull=False, graded_seq__isnull=False)
    # Work that was too much to rebuild has nothing to grade.
    is_unsaved = Q(cutoff__isnull=False, grade_at=None, attempt__finished_at__isnull=False)
    return AttemptTask.objects.filter(is_running | is_handed_in, ~IS_ALERT, ~is_unsaved)


def has_old_checks(row: AttemptTask) -> bool:
    """Return whether a row's task has been given other checks since the row was graded."""
    current = find_task(row.name, row.task.seed, row.task.variables)
    return current is not None and _criteria(current) != _criteria(row.task)


def _criteria(task: Task) -> dict[str, object]:
    return {name: getattr(task.definition, name) for name in kind_for(task).grading_keys}


def grade_again(row: AttemptTask) -> tuple[Task, grading.Graded | None]:
    """Return a row's task with the current checks, and the grade that its saved work gets, if it has any."""
    current = find_task(row.name, row.task.seed, row.task.variables)
    if current is None:
        raise NotRegraded("The task no longer works with this attempt's variables.")
    task, work = _with_checks(row.task, current), SavedWork.objects.filter(task=row).first()
    if row.cutoff or work is None or not work.final:
        return task, None
    revised = copy.copy(row)
    revised.task, revised.variant = task, msgspec.to_builtins(task)
    return task, grading.grade_work(revised, work)


@transaction.atomic
def save(row: AttemptTask, task: Task, result: grading.Graded | None) -> None:
    """Replace a row's checks and grade. Work that is newer than `result` goes to the grader with the new checks."""
    Attempt.objects.select_for_update().filter(pk=row.attempt_id).first()
    this = AttemptTask.objects.filter(pk=row.pk)
    this.update(
        variant=msgspec.to_builtins(task),
        max_points=task.points,
        is_regraded=row.is_regraded or _criteria(task) != _criteria(row.task),
    )
    if result is None or not this.filter(revision=row.revision).exists():
        this.update(result=None, checked_result=None)
        grading.requeue(row)
        return
    is_checked = row.checks_used and not row.is_held
    this.update(
        **result.fields,
        checked_result=result.fields["result"] if is_checked else None,
        # A worker may be retrying this task with the old checks.
        revision=F("revision") + 1,
        grade_at=None,
    )
    is_lower = result.grade.points * row.max_points < (row.points or 0) * task.points
    lowered = AttemptTask.objects.get(pk=row.pk) if is_lower else None
    coursework.attempt_changed.send(AttemptTask, attempt=row.attempt, lowered=lowered)


def _with_checks(task: Task, current: Task) -> Task:
    """Return a task with the current checks, their texts, and the files that their commands use."""
    checks = current.definition.checks
    files = {
        name: text
        for name, text in current.files.items()
        if any(check.uses_file(name) for check in checks.values())
    }
    texts = {
        language: replace(text, checks=current.texts[language].checks)
        for language, text in task.texts.items()
    }
    definition = replace(task.definition, **_criteria(current))
    if is_authored(task.name):
        # "Survives a failure" keeps its app there.
        definition = replace(definition, chaos=current.definition.chaos)
        # The requirements restate the checks. The paragraphs describe the start, which stays as it was.
        for language, text in texts.items():
            section = replace(text.task, items=current.texts[language].task.items)
            texts[language] = replace(text, task=section)
    return replace(task, definition=definition, texts=texts, files=task.files | files)
