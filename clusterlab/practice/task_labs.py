"""The labs of tasks. A worker prepares a lab when the learner first opens its task."""

import logging
from collections.abc import Iterable

from django.db import transaction
from django.db.models import F
from django.dispatch import receiver

from clusterlab import clock, disclosure
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.jobs.worker import OUTAGES
from clusterlab.labs.restrictions import Protection, find_protection
from clusterlab.labs.views import check_graded
from clusterlab.practice import coursework, snapshots
from clusterlab.practice.kinds import kind_of
from clusterlab.practice.models import EXAM, FAILED, UNOPENED, Attempt, AttemptTask, SavedWork
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.models import Lab, Link
from simulation.scenarios.runner import Snapshot

log = logging.getLogger(__name__)


def request_lab(row: AttemptTask) -> None:
    """Queue the job that prepares a task's lab. It's quick, so it goes before checks."""
    AttemptTask.objects.filter(pk=row.pk, link=None).update(prepare_at=clock.time())
    prepare.enqueue(row.pk, priority=-1)


@job("practice.prepare", INTERACTIVE, is_persistent=True)
def prepare(pk: int) -> None:
    """Run a task's setup and open its lab. A second job for the same task does nothing."""
    waiting = AttemptTask.objects.filter(pk=pk, link=None, prepare_at__isnull=False)
    row = waiting.select_related("attempt").first()
    if row is None:
        return
    try:
        universe, attach = kind_of(row).open_lab(row)
    except OUTAGES:
        raise
    except Exception:
        log.exception("Could not prepare task %s with seed %s", row.name, row.task.seed)
        waiting.update(status=FAILED, prepare_at=None, points=None)
        return
    start = {"start": snapshots.encode_snapshot(universe), "start_at": universe.now}
    with transaction.atomic():
        if (
            Attempt.objects.select_for_update().filter(pk=row.attempt_id).first()
            and waiting.exists()
        ):
            SavedWork.objects.update_or_create(task=row, defaults=start)
            start_lab(row)
            attach()


def create_exam_link(row: AttemptTask, lab: str) -> Link:
    """Create the link to an exam's lab."""
    link: Link = Link.objects.create(lab_id=lab, role=kind_of(row).exam_role)
    return link


def start_lab(row: AttemptTask) -> None:
    """Give a task a new lab from its start checkpoint, and discard earlier work. The attempt must be locked."""
    work, this = SavedWork.objects.get(task=row), AttemptTask.objects.filter(pk=row.pk)
    old = [each for each in this.values_list("lab", "link__lab").get() if each]
    lab = create_lab(work.start_snapshot, work.start_at)
    if row.attempt.mode == EXAM:
        link = create_exam_link(row, lab.pk)
    elif coursework.hooks.find(row.attempt):
        # Homework is the student's own work, so its lab has no links to share.
        link = Link.objects.create(lab=lab, role=Link.OWNER)
    else:
        link = lifecycle.create_links(lab)
    cleared = dict.fromkeys(("prepare_at", "result", "points", "graded_seq", "cutoff", "grade_at"))
    cleared |= {"checked_result": None, "is_held": False}
    this.update(link=link, lab=lab, status=UNOPENED, revision=F("revision") + 1, **cleared)
    SavedWork.objects.filter(task=row).update(final=None, journal=None)
    # Lock the old lab, so that its host can't add a row to it while it's being deleted.
    for each in Lab.objects.select_for_update().filter(id__in=old):
        each.delete()


@receiver(check_graded)
def is_homework(link: Link, **_: object) -> bool:
    """Return whether a link opens the lab of an assigned task."""
    return any(coursework.hooks.find(row.attempt) for row in link.attempt_tasks.all())


@receiver(find_protection)
def load_protection(link: Link, **_: object) -> Protection:
    """Return whether a link opens the lab of a protected task. An instructor's visit has a private link."""
    if link.is_private:
        return Protection()
    # A date that passes during the decision must still count as the next one.
    until = disclosure.next_change()
    rows = AttemptTask.objects.filter(lab=link.lab_id).select_related("attempt")
    return Protection(
        is_on=any(row.withheld.cause for row in rows),
        people=frozenset(row.attempt.person_id for row in rows),
        tasks=frozenset(row.name for row in rows),
        until=until,
    )


def create_lab(snapshot: Snapshot, at: int) -> Lab:
    """Create a lab that continues from a checkpoint in real time."""
    lab = forks.create_from_checkpoint(
        *snapshot, at, pace={"mode": "manual", "speed": 1.0}, is_from_task=True
    )
    lifecycle.request_host(lab)
    return lab


def delete_task_labs(attempts: Iterable[object]) -> None:
    """Delete the labs of some attempts, given as a query or as IDs."""
    # A task's link leads to another lab if its owner has started over.
    Lab.objects.filter(links__attempt_tasks__attempt__in=attempts).delete()
    Lab.objects.filter(attempt_tasks__attempt__in=attempts).delete()
