"""Removals that can be undone: dropping a student, and moving an assignment or a course to the trash.

No record is deleted here (removal.py does that). Sign-in links and signed-in browsers are kept but stop working,
so that nobody needs a new link after a restore. Repeating a call does nothing.
"""

from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Q, QuerySet

from clusterlab.accounts.revocation import revoke
from clusterlab.classroom.actions import dispatcher
from clusterlab.classroom.commands import Command
from clusterlab.classroom.members.revocation import replace_class_links
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.grades import lesson_credit
from clusterlab.courses.models import Assignment, Course, Staff, Student
from clusterlab.courses.roster import revocation
from clusterlab.practice import attempts
from clusterlab.practice.models import ON_THE_CLOCK, Attempt


def expiry(item: Assignment | Course) -> datetime:
    """Return when something in the trash is deleted permanently."""
    deleted_at: datetime = item.deleted_at
    return deleted_at + timedelta(days=limits.TRASH_DAYS)


def cutoff() -> datetime:
    """Return the time before which a deletion can no longer be undone."""
    return dates.now() - timedelta(days=limits.TRASH_DAYS)


def running_exams(item: Assignment | Course | Student) -> QuerySet[Attempt]:
    """Return the exams that would be submitted if this were dropped or deleted."""
    return _attempts(item).filter(ON_THE_CLOCK)


def count_interrupted_exams(item: Assignment | Course) -> int:
    """Count the exams that were submitted because this was moved to the trash."""
    if item.deleted_at is None:
        return 0
    return int(_attempts(item).filter(limit_s__gt=0, finished_at__gte=item.deleted_at).count())


def drop_student(staff: Staff, student: Student) -> None:
    """Take a student out of the gradebook, and end their access."""
    with transaction.atomic():
        if not Student.enrolled.filter(pk=student.pk).update(dropped_at=dates.now()):
            return
        change_log.record(staff, change_log.DROPPED, after=True, student=student)
        revocation.leave_open_classes(student)
    _stop_work(student)


@transaction.atomic
def reinstate_student(staff: Staff, student: Student) -> None:
    """Put a dropped student back, with credit for the lessons that they've taken since."""
    if Student.objects.filter(pk=student.pk).exclude(dropped_at=None).update(dropped_at=None):
        change_log.record(staff, change_log.DROPPED, after=False, student=student)
        if student.person_id:
            lesson_credit.record_earlier_work(student)


def delete(staff: Staff, item: Assignment | Course) -> None:
    """Move an assignment or a course to the trash."""
    with transaction.atomic():
        if not type(item).active.filter(pk=item.pk).update(deleted_at=dates.now()):
            return
        change_log.record(staff, change_log.TRASHED, after=True, subject=item.title)
    _stop_work(item)
    if isinstance(item, Course):
        _end_classes(item)


@transaction.atomic
def restore(staff: Staff, item: Assignment | Course) -> None:
    """Take an assignment or a course out of the trash."""
    if type(item).objects.filter(pk=item.pk, deleted_at__gt=cutoff()).update(deleted_at=None):
        Course.objects.filter(pk=staff.course_id).update(active_at=dates.now())
        change_log.record(staff, change_log.TRASHED, after=False, subject=item.title)


def _attempts(item: Assignment | Course | Student) -> QuerySet[Attempt]:
    field = {Assignment: "assignment", Course: "student__course", Student: "student"}[type(item)]
    return Attempt.objects.filter(**{f"assigned__submission__{field}": item})


def _stop_work(item: Assignment | Course | Student) -> None:
    """Disconnect open labs, in short transactions. Homework stays open, so a restore costs no attempt."""
    # An exam that its student can't open would block their other work until its time ran out.
    for exam in running_exams(item):
        attempts.finish(exam)
    for attempt in _attempts(item).filter(finished_at=None):
        revoke(Q(lab__links__attempt_tasks__attempt=attempt))


def _end_classes(course: Course) -> None:
    rooms = Classroom.objects.filter(meeting__course=course)
    for room_id in rooms.values_list("id", flat=True):
        with transaction.atomic():
            room = dispatcher.lock_classroom(room_id)
            if room.ended_at is None:
                dispatcher.ACTIONS["end"](Command(room, load_sheet(room), {}))
                room.save()
            replace_class_links([room_id], was_instructor=True)
