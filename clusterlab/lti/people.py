"""Applies what an LMS says about a person. People are known by registration and `sub`, never by email."""

import secrets

from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.dispatch import receiver
from django.utils.translation import gettext

from clusterlab import clock
from clusterlab.courses import dates
from clusterlab.courses import limits as course_limits
from clusterlab.courses.lifecycle.merge import merging
from clusterlab.courses.models import Student
from clusterlab.lti import claims, score_queue, staff_roles
from clusterlab.lti.models import Account, Context, Member
from clusterlab.lti.reasons import Failure


def update_staff(context: Context, sub: str, person: claims.Person) -> User:
    """Give an instructor or assistant an account without a password, and their role in the course."""
    account = context.platform.accounts.filter(sub=sub).first()
    if account is None:
        user = User.objects.create_user(f"lms-{secrets.token_hex(6)}")
        account = Account.objects.create(platform=context.platform, sub=sub, user=user)
    Account.objects.filter(pk=account.pk).update(launched_at=clock.time())
    if person.full_name:
        account.user.first_name = person.full_name
        account.user.save(update_fields=["first_name"])
    staff_roles.apply_launch(context, account, person.role)
    context.members.filter(sub=sub).update(is_active=False)
    return account.user


def remove_staff_from_students(context: Context, subs: set[str]) -> None:
    """Take people whom a sync has confirmed as staff out of the gradebook, without deleting any records.

    A sync adds a non-editing teacher as a student, and so does a teacher's first launch in a switched role.
    Someone who really was a student keeps their place.
    """
    students = context.course.students.filter(lti_member__sub__in=subs)
    students.filter(signed_in_at=None, adjustments=None, attendance=None).delete()
    students.filter(lti_member__was_listed=False).update(dropped_at=dates.now())


def update_student(context: Context, sub: str, person: claims.Person, school_id: str) -> Member:
    """Add a student to the course, or update their details."""
    students = context.course.all_students
    member = context.members.select_related("student").filter(sub=sub).first()
    if member is None:
        if students.count() >= course_limits.STUDENTS_MAX:
            raise Failure("course-full", course_limits.STUDENTS_MAX)
        student = Student.objects.create(course=context.course, name=sub[:200])
        member = Member.objects.create(context=context, sub=sub, student=student, is_active=False)
    if isinstance(person, claims.RosterEntry):
        member.was_listed = True
    elif person.full_name:
        member.has_launch_name = True
    member.save(update_fields=["was_listed", "has_launch_name"])
    details = {"name": new_name(member, person), "email": claims.printable(person.email, 254)}
    school_id = claims.printable(school_id, 100)
    if school_id and not students.filter(school_id=school_id).exists():
        details["school_id"] = school_id
    students.filter(pk=member.student_id).update(**{k: v for k, v in details.items() if v})
    if not member.is_active and claims.TEST_USER not in person.roles:
        member.is_active = True
        member.save(update_fields=["is_active"])
        score_queue.add_member(member)
    return member


def new_name(member: Member, person: claims.Person) -> str:
    """Return the name that a launch or a roster gives a student, or "" to keep their current one."""
    is_outranked = member.has_launch_name and isinstance(person, claims.RosterEntry)
    return "" if is_outranked else person.full_name


@receiver(merging)
def _merge_identities(student: Student, duplicate: Student, **_: object) -> None:
    """Keep the identity that the LMS lists, and send it the merged grades."""
    members = Member.objects.filter(student__in=(student, duplicate))
    if members.filter(is_active=True).count() > 1:
        raise ValidationError(
            gettext(
                "Your LMS lists these as two different students. Remove one of them there and sync the roster first."
            )
        )
    if member := members.order_by("is_active", "pk").last():
        members.exclude(pk=member.pk).delete()
        members.update(student=student)
        score_queue.enqueue(member.scores.all())
