"""Regrades an assignment in the background, and logs each grade that changes."""

import logging

from django.db import transaction

from clusterlab.authoring import regrading
from clusterlab.courses import change_log
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import Assignment, Staff, Submission
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import GRADING
from clusterlab.jobs.worker import OUTAGES

log = logging.getLogger(__name__)


@transaction.atomic
def start(staff: Staff, assignment: Assignment) -> bool:
    """Queue the assignment's graded work behind new grades, and return whether it has any."""
    rows = regrading.regradable().filter(
        attempt__assigned__submission__assignment=assignment, name__in=assignment.items
    )
    pks = list(rows.values_list("pk", flat=True))
    for pk in pks:
        regrade_task.enqueue(pk, staff.pk, priority=2)
    if pks:
        change_log.record(staff, change_log.REGRADE, assignment=assignment)
    return bool(pks)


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
