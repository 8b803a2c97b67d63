"""Grades tasks in the background. A task is waiting for its grade while it has a `grade_at`."""

from collections.abc import Callable
from typing import NamedTuple

import msgspec
from django.db import transaction
from django.db.models import F, QuerySet

from clusterlab import clock
from clusterlab.content.tasks.grader import Grade
from clusterlab.jobs import lease, queues
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import GRADING, INTERACTIVE, Job
from clusterlab.practice import coursework, snapshots
from clusterlab.practice.kinds import kind_of
from clusterlab.practice.models import (
    FAILED,
    GRADED,
    NOT_GRADED,
    PENDING,
    PRACTICE,
    AttemptTask,
    SavedWork,
)
from simulation.kernel.records import Json
from simulation.kernel.units import MINUTE
from simulation.scenarios.runner import TooMuchWork


class Superseded(Exception):
    """The task was reset, deleted or submitted again while it was being graded."""


class Graded(NamedTuple):
    """A grade, and the fields of its task that store it."""

    grade: Grade
    fields: Json


def grade_work(
    row: AttemptTask, work: SavedWork, pause: Callable[[], None] = lambda: None
) -> Graded:
    """Grade a task's saved work as its kind does. The first grade and every regrade come from here."""
    kind, final = kind_of(row), work.final_snapshot
    assert final is not None
    grade = kind.grade(row, work.start_snapshot, final, pause)
    fields = {"status": GRADED, "result": msgspec.to_builtins(grade), "points": grade.points}
    return Graded(grade, fields | (kind.keep_pass(final) if grade.has_passed else {}))


def request_grade(
    row: AttemptTask,
    even_if_unchanged: bool = False,
    is_awaited: bool = True,
    is_held: bool = False,
    worked_at: float | None = None,
) -> bool:
    """Queue a task's current state for grading if it has changed, and return whether it was queued.

    The work counts from its last command, unless `worked_at` gives another Unix time. The attempt must be locked.
    """
    if row.link is None:
        return False
    cutoff = snapshots.take_cutoff(row.link.lab_id)
    seq = cutoff.command_count
    is_unchanged = seq == row.graded_seq and cutoff.lab == row.lab_id and is_held == row.is_held
    if is_unchanged and row.status == PENDING:
        return False
    if is_unchanged and not even_if_unchanged and not _has_waited(row, cutoff):
        return False
    if is_unchanged and even_if_unchanged and row.status == GRADED:
        # These commands have their grade, so another check only measures the time that has passed since.
        worked_at = clock.time()
    _queue(row, cutoff, worked_at or snapshots.last_sent_at(cutoff), is_awaited, is_held)
    return True


def grade_on_time_work(row: AttemptTask, deadline: float, is_held: bool = False) -> None:
    """Queue the work that was sent by a Unix time, unless its grade has been requested. The attempt must be locked."""
    if row.link is not None:
        cutoff = snapshots.cut_back(snapshots.take_cutoff(row.link.lab_id), deadline)
        if cutoff.command_count > (row.graded_seq or 0):
            _queue(row, cutoff, snapshots.last_sent_at(cutoff), False, is_held)
            row.refresh_from_db()
    if row.is_held and not is_held:
        release_grade(row)


def _queue(
    row: AttemptTask, cutoff: snapshots.Cutoff, worked_at: float, is_awaited: bool, is_held: bool
) -> None:
    AttemptTask.objects.filter(pk=row.pk).update(
        status=PENDING,
        is_held=is_held,
        points=None,
        revision=F("revision") + 1,
        requested_at=worked_at,
        graded_seq=cutoff.command_count,
        cutoff=msgspec.msgpack.encode(cutoff),
        grade_at=clock.time(),
        tries=0,
    )
    queued = AttemptTask.objects.select_related("attempt").get(pk=row.pk)
    _enqueue(queued, is_awaited and queued.attempt.mode == PRACTICE)


def release_grade(row: AttemptTask) -> None:
    """Let a held grade count. The attempt must be locked."""
    row.is_held = False
    row.save(update_fields=("is_held",))
    coursework.attempt_changed.send(AttemptTask, attempt=row.attempt)


def _has_waited(row: AttemptTask, cutoff: snapshots.Cutoff) -> bool:
    """Return whether the learner has watched the lab run since its last grade. Waiting can solve a task too."""
    older = SavedWork.objects.filter(task=row, final_at__lte=cutoff.at - MINUTE)
    return row.number == row.attempt.position and older.exists()


def requeue(row: AttemptTask) -> None:
    """Have the latest requested grade done again, because the task's checks have changed. The attempt must be locked."""
    requested = AttemptTask.objects.filter(pk=row.pk).exclude(graded_seq=None)
    if requested.update(
        status=PENDING, points=None, revision=F("revision") + 1, grade_at=clock.time()
    ):
        _enqueue(requested.get())


def _enqueue(row: AttemptTask, is_awaited: bool = False) -> None:
    """Queue a task's grade. A submitted attempt goes before one that is still running."""
    grade_task.enqueue(
        row.pk,
        row.revision,
        queue=INTERACTIVE if is_awaited else GRADING,
        priority=int(row.attempt.finished_at is None and not is_awaited),
    )


def queue_missing_grades() -> None:
    """Queue the waiting tasks that have no job, and move submitted attempts ahead."""
    jobs = dict(Job.objects.filter(task=grade_task.name).values_list("id", "priority"))
    waiting = AttemptTask.objects.exclude(grade_at=None).select_related("attempt")
    for row in waiting.only("revision", "attempt__finished_at"):
        id = queues.id_of(grade_task.name, row.pk, row.revision)
        if id not in jobs:
            _enqueue(row)
        elif jobs[id] and row.attempt.finished_at is not None:
            Job.objects.filter(id=id).update(priority=0)


@job("practice.grade", GRADING, is_persistent=True)
def grade_task(pk: int, revision: int) -> None:
    """Grade one revision of a task, and save the result unless there's a newer revision."""
    unfinished = AttemptTask.objects.filter(pk=pk, revision=revision).exclude(grade_at=None)
    if (row := unfinished.first()) is None:
        return

    def stop_if_superseded() -> None:
        if not unfinished.exists():
            raise Superseded

    @transaction.atomic
    def finish(**fields: object) -> None:
        if row.checks_used and not row.is_held:
            fields["checked_result"] = fields["result"]
        if unfinished.update(grade_at=None, tries=lease.tries(), **fields):
            coursework.attempt_changed.send(AttemptTask, attempt=row.attempt)

    try:
        finish(**grade_work(row, _save_work(row), stop_if_superseded).fields)
    except TooMuchWork:
        # The budget is deterministic, so another try would end the same way.
        finish(status=NOT_GRADED, result=None, points=None)
    except Superseded:
        return
    except Exception:
        if unfinished.update(status=FAILED):
            raise


def _save_work(row: AttemptTask) -> SavedWork:
    """Save the final checkpoint and the journal, unless an earlier try already has."""
    work = SavedWork.objects.get(task=row)
    if row.cutoff:
        cutoff = msgspec.msgpack.decode(row.cutoff, type=snapshots.Cutoff)
        universe, journal = snapshots.rebuild(cutoff, work)
        work.final, work.final_at = snapshots.encode_snapshot(universe), universe.now
        work.journal = msgspec.json.encode(journal)
        with transaction.atomic():
            if not _unchanged(row).update(cutoff=None):
                raise Superseded
            work.save(update_fields=("final", "final_at", "journal"))
    return work


def _unchanged(row: AttemptTask) -> QuerySet[AttemptTask]:
    return AttemptTask.objects.filter(pk=row.pk, revision=row.revision)
