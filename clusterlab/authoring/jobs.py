"""The job behind Check. It has a work budget, and an author's checks take turns."""

import logging
from typing import Any

import msgspec
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext, override

from clusterlab import clock
from clusterlab.authoring import checker, limits, shortcuts, storage
from clusterlab.authoring.generator import generate_files
from clusterlab.authoring.models import AuthoredTask
from clusterlab.authoring.outline import Outline
from clusterlab.classroom.library import check_jobs
from clusterlab.content.problems import Problem
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import HEAVY
from clusterlab.jobs.worker import OUTAGES
from clusterlab.practice.snapshots import Cutoff
from clusterlab.transactions import restartable
from simulation.kernel.budget import BudgetExceeded
from simulation.kernel.meter import Meter, TooMuchWork

log = logging.getLogger(__name__)
Recorded = tuple[Outline, Cutoff, Cutoff]
"""What a task is generated from: its outline, the start, and the end of the solution."""


class _Superseded(Exception):
    """The task has been saved again, so nobody is waiting for this job."""


@restartable
@transaction.atomic
def start_check(task: AuthoredTask, recorded: Recorded | None = None) -> None:
    """Check a task's latest revision, or a new one from its lab. Raise Refused if there are too many checks."""
    task.job = check_jobs.enqueue(check, task.author_id, task.id, msgspec.to_builtins(recorded))
    task.save(update_fields=("job",))


@job("authoring.check", HEAVY, is_serial=True)
def check(owner_id: int, job_id: str, id: str, recorded: Any, language: str) -> object:
    """Check a task, and publish its revision if it passes."""
    with override(language):
        return {"error": _check(id, job_id, msgspec.convert(recorded, Recorded | None))}


def _require_latest(tasks: QuerySet[AuthoredTask], job_id: str) -> None:
    if tasks.get().job != job_id:
        raise _Superseded


def _check(id: str, job_id: str, recorded: Recorded | None) -> str:
    """Store the problems with the revision. Return an error if there's no revision to store them with."""
    stored = AuthoredTask.objects.filter(id=id)
    if (task := stored.first()) is None:
        return ""
    meter = Meter(limits.PROOF_WORK_MAX, limits.PROOF_CPU_S, clock.thread_time)
    warnings: list[Problem] = []
    revision = None if recorded else task.revisions.first()

    def before_trial() -> None:
        meter.count_slice()
        _require_latest(stored, job_id)

    try:
        with meter.running():
            before_trial()
            if recorded:
                files, warnings = generate_files(*recorded)
                with transaction.atomic():
                    _require_latest(stored.select_for_update(), job_id)
                    revision = storage.add_revision(task, files, is_recorded=True)
            assert revision is not None
            problems, proved = checker.find_problems(revision.folder, before_trial)
        if proved:
            problems = shortcuts.find_shortcuts(proved, meter, before_trial)
    except _Superseded:
        return ""
    except TooMuchWork, BudgetExceeded:
        text = gettext(
            "This task takes too much work to check. Use fewer pods, cases or solutions, or shorter waits."
        )
        problems = [Problem("", 0, text)]
    except storage.AuthoringError as error:
        return str(error)
    except OUTAGES:
        raise
    except Exception:
        log.exception("Could not check task %s", task.name)
        problems = [
            Problem("", 0, gettext("ClusterLab couldn’t run this task. Check its lab and setup."))
        ]
    if revision is None:
        return problems[0].text
    # PostgreSQL can't store NUL, and a failed command can print one.
    shown = [*problems, *warnings][: limits.PROBLEMS_SHOWN_MAX]
    revision.problems = [
        each._asdict() | {"text": each.text[:2000].replace("\0", "")} for each in shown
    ]
    revision.save(update_fields=("problems",))
    if all(each.severity == "warning" for each in problems):
        storage.publish(revision)
    return ""
