"""Regrades an assignment in the background, and logs each grade that changes."""

import logging

from django.db import transaction
from django.db.models import Min, QuerySet

from clusterlab.authoring import registry, regrading
from clusterlab.courses import change_log
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import Assignment, Staff, Submission
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import GRADING
from clusterlab.jobs.worker import OUTAGES
from clusterlab.practice.models import AttemptTask

log = logging.getLogger(__name__)


@transaction.atomic
def start(staff: Staff, assignment: Assignment) -> bool:
    """Queue the assignment's work behind new grades, and return whether it has any."""
    # The students who haven't started an exam yet get the corrected tasks too.
    for pinned in assignment.pinned_tasks.all():
        pinned.files = registry.published_files(pinned.name) or pinned.files
        pinned.save(update_fields=("files",))
    pks = list(_list_work(assignment).values_list("pk", flat=True))
    for pk in pks:
        regrade_task.enqueue(pk, staff.pk, priority=2)
    if pks:
        change_log.record(staff, change_log.REGRADE, assignment=assignment)
    return bool(pks)


def find_outdated(regraded: Assignment) -> list[Assignment]:
    """Return the course's other assignments that graded one of an assignment's tasks with its old checks."""
    outdated = []
    for other in regraded.course.assignments.exclude(pk=regraded.pk):
        if shared := set(other.items) & set(regraded.items):
            # A task's first attempt has its oldest checks.
            first = (
                _list_work(other).filter(name__in=shared).values("name").annotate(id_min=Min("pk"))
            )
            rows = AttemptTask.objects.filter(pk__in=[each["id_min"] for each in first.order_by()])
            if any(map(regrading.has_old_checks, rows)):
                outdated.append(other)
    return outdated


def _list_work(assignment: Assignment) -> QuerySet[AttemptTask]:
    return regrading.regradable().filter(
        attempt__assigned__submission__assignment=assignment, name__in=assignment.items
    )


@job("courses.regrade", GRADING)
def regrade_task(pk: int, staff_id: int) -> None:
    """Regrade one task of one attempt, unless the instructor has since left the course."""
    staff = Staff.objects.filter(pk=staff_id).first()
    row = regrading.regradable().filter(pk=pk).first()
    submission = Submission.objects.filter(attempts__attempt__tasks=pk).first()
    if staff is None or row is None or submission is None:
        return
    student, assignment = submission.student, submission.assignment
    try:
        task, result = regrading.grade_again(row)
        with transaction.atomic():
            before = scoring.load_grade(student, assignment).computed_points
            regrading.save(row, task, result)
            after = scoring.load_grade(student, assignment).computed_points
            if before != after:
                change_log.record(
                    staff,
                    change_log.REGRADED,
                    before,
                    after,
                    student=student,
                    assignment=assignment,
                )
    except OUTAGES:
        raise
    except Exception:
        log.exception("Could not regrade %s", row)
        change_log.record(staff, change_log.NOT_REGRADED, student=student, assignment=assignment)
