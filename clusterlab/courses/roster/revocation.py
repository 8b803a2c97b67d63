"""Revocation in courses: what students and staff lose when they leave, or when a sign-in link is replaced."""

from collections.abc import Iterable
from typing import Any

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Q
from django.db.models.signals import post_delete, post_save, pre_delete, pre_save
from django.dispatch import receiver

from clusterlab.accounts.administration import access_revoked
from clusterlab.accounts.models import Person
from clusterlab.accounts.revocation import revoke
from clusterlab.classroom.members.revocation import end_visits, remove_members, replace_class_links
from clusterlab.classroom.models import Classroom, Member
from clusterlab.courses import limits
from clusterlab.courses.models import (
    INSTRUCTOR,
    EndedSignIn,
    Invitation,
    LabCopy,
    SignIn,
    Staff,
    Student,
)
from clusterlab.courses.roster import person_split
from clusterlab.runtime.models import Link, new_secret


def reissue_links(students: Iterable[Student]) -> None:
    """Replace sign-in links, and revoke everything that the old ones led to. All work is kept."""
    rooms: set[str] = set()
    try:
        for student in students:
            with transaction.atomic():
                _end_sign_ins(student, EndedSignIn.REISSUED)
                if student.person is not None:
                    rooms.update(student.person.classes.values_list("room", flat=True))
                    _revoke_person(student, student.person)
    finally:
        replace_class_links(rooms)


def _revoke_person(student: Student, person: Person) -> None:
    """A sign-in link opens all of a person's labs, except for the assignments of their other courses."""
    others = person.enrollments.exclude(pk=student.pk)
    elsewhere = person.attempts.filter(assigned__submission__student__in=others)
    attempts = person.attempts.exclude(pk__in=elsewhere)
    task_labs = Link.objects.filter(attempt_tasks__attempt__in=attempts).values("lab")
    end_visits([person.pk])
    revoke(
        Q(lab__in=person.labs.values("link__lab")) | Q(lab__in=task_labs),
        person=person,
        kept_keys=Q(link__attempt_tasks__attempt__in=elsewhere),
        kept_cookies=SignIn.objects.filter(student__in=others).values_list("token", flat=True),
    )
    person_split.split_off(person, others)


@transaction.atomic
def drop_student(student: Student) -> None:
    """End a student's access to a course, but keep their grades. Their lessons and own labs stay theirs."""
    _end_sign_ins(student, EndedSignIn.DROPPED)
    leave_open_classes(student)
    revoke(Q(lab__links__attempt_tasks__attempt__assigned__submission__student=student))


def leave_open_classes(student: Student) -> None:
    """Remove a student from their course's live classes that haven't ended."""
    members = Member.objects.filter(person=student.person_id, room__ended_at=None)
    remove_members(members.filter(room__meeting__course=student.course_id))


def _end_sign_ins(student: Student, reason: str) -> None:
    current = Student.objects.select_for_update().filter(pk=student.pk).first()
    # Someone may have just removed the student.
    student.person, student.secret = current and current.person, new_secret()
    Student.objects.filter(pk=student.pk).update(secret=student.secret)
    student.link_seen_by.clear()
    EndedSignIn.objects.bulk_create(
        EndedSignIn(student=student, token=each.token, reason=reason)
        for each in student.sign_ins.all()
    )
    student.sign_ins.all().delete()
    ended = student.ended_sign_ins
    ended.filter(pk__in=ended.order_by("-id")[limits.BROWSERS_MAX :]).delete()


# Signals cover every way to lose a role: the People page, a roster sync and a deleted account.


@receiver(pre_delete, sender=Staff)
def _staff_leaving(instance: Staff, **_: Any) -> None:
    """The record of which links they saw is deleted with them."""
    _replace_seen_links(instance)


@receiver(post_delete, sender=Staff)
def _staff_removed(instance: Staff, **_: Any) -> None:
    if _has_had_access(instance):
        _revoke_staff(instance.course_id, instance.is_instructor)


@receiver(pre_save, sender=Staff)
def _staff_changing(instance: Staff, **_: Any) -> None:
    stored = Staff.objects.filter(pk=instance.pk, role=INSTRUCTOR)
    instance.is_demoted = not instance.is_instructor and stored.exists()


@receiver(post_save, sender=Staff)
def _staff_changed(instance: Staff, **_: Any) -> None:
    if instance.is_demoted and _has_had_access(instance):
        _replace_seen_links(instance)
        _revoke_staff(instance.course_id, was_instructor=True)


def _has_had_access(staff: Staff) -> bool:
    """Viewing an activity in an LMS is enough to join the staff. Until someone signs in, they've seen no secret."""
    unused = User.objects.filter(lti_account__isnull=False, last_login=None)
    return not unused.filter(pk=staff.user_id).exists()


@receiver(access_revoked)
def _account_revoked(user: User, is_disabled: bool, **_: Any) -> None:
    for role in Staff.objects.filter(user=user):
        if is_disabled:
            _replace_seen_links(role)
        _revoke_staff(role.course_id, role.is_instructor)
    revoke(Q(lab__in=user.tasks.values("link__lab")))
    own = Classroom.objects.filter(owner=user, meeting=None)
    replace_class_links(own.values_list("id", flat=True), was_instructor=True)
    end_visits(list(Member.objects.filter(room__in=own).values_list("person", flat=True)))


@transaction.atomic
def _replace_seen_links(staff: Staff) -> None:
    """Replace the sign-in links that an instructor was shown. Students stay signed in."""
    students = list(staff.seen_students.only("pk"))
    for student in students:
        student.secret, student.has_new_link = new_secret(), True
    Student.objects.bulk_update(students, ["secret", "has_new_link"])
    Student.link_seen_by.through.objects.filter(student__in=students).delete()


@transaction.atomic
def _revoke_staff(course_id: str, was_instructor: bool) -> None:
    if was_instructor:
        Invitation.objects.filter(course=course_id).delete()
    rooms = Classroom.objects.filter(meeting__course=course_id)
    replace_class_links(rooms.values_list("id", flat=True), was_instructor)
    members = Member.objects.filter(room__in=rooms).values_list("person", flat=True)
    students = Person.objects.filter(enrollments__course=course_id).values_list("pk", flat=True)
    end_visits(list({*members, *students}))
    revoke(Q(lab__in=LabCopy.objects.filter(course=course_id).values("link__lab")))
