"""Signs browsers in and out as students.

Someone else may know the token that a browser arrives with: it can be planted on a shared computer, or copied
with a transfer code. So signing in always issues a new token, and an existing token never gains a course.
"""

from django.db import transaction
from django.dispatch import Signal, receiver
from django.http import HttpRequest

from clusterlab.accounts import ownership, visitors
from clusterlab.accounts.models import Person, hash_token
from clusterlab.courses import dates, limits
from clusterlab.courses.access import signed_in_students
from clusterlab.courses.models import SignIn, Staff, Student
from clusterlab.courses.roster import signed_out_work
from clusterlab.labs.rule_changes import announce_for

signed_in = Signal()
"""Sent with `student` and `request` after a browser has signed in and its progress has been merged."""


def is_staff_browser(request: HttpRequest, course_id: str) -> bool:
    """Return whether a browser is signed in as one of a course's instructors or assistants."""
    return Staff.objects.filter(course=course_id, user=request.user.pk).exists()


def can_keep_progress(request: HttpRequest, student: Student) -> bool:
    """Return whether a browser has progress that may become a student's. The student may be unsaved.

    It may not if it's a classmate's, in this course or in another of the student's courses, or if it's the staff's.
    """
    earlier = visitors.get_person(request)
    if earlier is None or earlier.pk == student.person_id:
        return False
    courses = [student.course_id]
    if student.person is not None:
        courses += student.person.enrollments.values_list("course", flat=True)
    is_classmate = earlier.enrollments.filter(course__in=courses).exists()
    return not is_classmate and not is_staff_browser(request, student.course_id)


def keeps_progress_by_default(request: HttpRequest, student: Student) -> bool:
    """Return whether a browser's progress is probably the student's: it has their name in another course."""
    names = Student.objects.filter(person=visitors.get_person(request)).values_list("name")
    return (
        can_keep_progress(request, student)
        and bool(names)
        and all(name.casefold().split() == student.name.casefold().split() for (name,) in names)
    )


def sign_in(request: HttpRequest, student: Student, keep_progress: bool) -> str:
    """Make a browser the student's, and return the token for its cookie.

    `keep_progress` is ignored unless `can_keep_progress` allows it. The sign-in ends with the browser,
    unless the form's `stay` checkbox is checked.
    """
    if signed_in_students(request).filter(pk=student.pk).exists():
        return str(request.COOKIES[visitors.COOKIE])
    with transaction.atomic():
        student.refresh_from_db(from_queryset=Student.objects.select_for_update())
        if keep_progress and can_keep_progress(request, student):
            _keep_progress(request, student)
        person = student.person = student.person or Person.new()[0]
        student.signed_in_at = student.signed_in_at or dates.now()
        student.has_new_link = False
        student.save(update_fields=["person", "signed_in_at", "has_new_link"])
        token = person.add_browser("" if "stay" in request.POST else visitors.SESSION_PREFIX)
        SignIn.objects.bulk_create(
            SignIn(student=each, token=hash_token(token))
            for each in {student, *signed_in_students(request).filter(person=person)}
        )
        _revoke_oldest(person, student)
    signed_in.send(Student, student=student, request=request)
    return token


def _keep_progress(request: HttpRequest, student: Student) -> None:
    """Give a browser's Person to a student. Of its tokens, only those that signed in to a course stay valid."""
    earlier = visitors.get_person(request)
    if earlier is None:
        return
    if not earlier.enrollments.exists():
        signed_out_work.mark(earlier)
    trusted = set(SignIn.objects.filter(student__person=earlier).values_list("token", flat=True))
    if student.person is None:
        earlier.revoke(earlier.digests() - trusted)
        student.person = earlier
    else:
        announce_for([earlier.pk])
        ownership.merge(earlier, student.person, trusted)


@receiver(visitors.token_copied)
def copy_sign_ins(person: Person, token: str, copy: str, **_: object) -> None:
    """Sign a new token in to the courses of the token that it was copied from."""
    with transaction.atomic():
        for student in person.enrollments.select_for_update():
            if student.sign_ins.filter(token=hash_token(token)).exists():
                student.sign_ins.create(token=hash_token(copy))
                _revoke_oldest(person, student)


@receiver(visitors.signing_out)
def end_sign_in(token: str, **_: object) -> None:
    """Revoke a token if it's a student's. Anyone else's token stays valid on their other devices."""
    person = Person.of(token)
    if person is not None and person.enrollments.exists():
        with transaction.atomic():
            _revoke(person, {hash_token(token)})


def _revoke_oldest(person: Person, student: Student) -> None:
    oldest = student.sign_ins.order_by("-id")[limits.BROWSERS_MAX :]
    _revoke(person, set(oldest.values_list("token", flat=True)))


def _revoke(person: Person, digests: set[str]) -> None:
    SignIn.objects.filter(token__in=digests).delete()
    person.revoke(digests)
