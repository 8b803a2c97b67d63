"""Connects live classes to their courses: who may run them, and who attended."""

from typing import Any

from django.db import IntegrityError, transaction
from django.db.models import Q, QuerySet
from django.dispatch import receiver
from django.http import HttpRequest
from django.utils.translation import get_language

from clusterlab.accounts import visitors
from clusterlab.classroom import course_hooks
from clusterlab.classroom.course_hooks import CourseLink
from clusterlab.classroom.members import codes
from clusterlab.classroom.models import Classroom, Member
from clusterlab.classroom.views import pages
from clusterlab.courses import dates
from clusterlab.courses.access import signed_in_students
from clusterlab.courses.models import INSTRUCTOR, Attendance, Course, Meeting, Staff, Student
from clusterlab.courses.roster.sign_in import signed_in


class CourseClasses:
    """Answers the classroom app's questions about courses."""

    def taught_by(self, user_id: int) -> list[CourseLink]:
        """Return the courses in which an account is an instructor."""
        return [_link(each) for each in _taught_by(user_id)]

    def classes_of(self, user_id: int) -> QuerySet[Classroom]:
        """Return an account's own one-off classes, and the classes of the courses that it teaches."""
        meetings = Meeting.objects.filter(course__in=_taught_by(user_id))
        own = Q(owner=user_id, meeting=None)
        return Classroom.objects.filter(own | Q(id__in=meetings.values("room")))

    def outside_courses(self, rooms: QuerySet[Classroom]) -> QuerySet[Classroom]:
        """Return those of some classes that belong to no course."""
        return rooms.filter(meeting=None)

    def course_of(self, room: Classroom) -> CourseLink | None:
        """Return the course that a class belongs to."""
        course = Course.objects.filter(meetings__room=room).first()
        return _link(course) if course else None

    def role_of(self, room: Classroom, user_id: int) -> str | None:
        """Return an account's role in a class. In a course, it doesn't matter who opened the class."""
        meeting = Meeting.objects.filter(room=room).first()
        if meeting is None:
            return INSTRUCTOR if room.owner_id == user_id else None
        staff = Staff.objects.filter(
            course=meeting.course_id, user=user_id, course__deleted_at=None
        ).first()
        return staff.role if staff else None

    def class_opened(self, room: Classroom, course_id: str) -> None:
        """Add a new class to a course."""
        Meeting.objects.create(course_id=course_id, room=room, title=_title(room))

    def class_renamed(self, room: Classroom) -> None:
        """Rename the class's meeting."""
        Meeting.objects.filter(room=room).update(title=_title(room))

    def roster_name(self, request: HttpRequest, room: Classroom) -> str | None:
        """Return the visitor's name, if they're signed in as a student of the class's course."""
        student = signed_in_students(request).filter(course__meetings__room=room).first()
        return student.name if student else None

    def roster_names(self, room: Classroom) -> dict[int, str]:
        """Return the names of the students in the class's course, by person."""
        students = Student.objects.filter(course__meetings__room=room, person__isnull=False)
        return dict(students.order_by().values_list("person", "name"))

    def needs_code(self, request: HttpRequest, room: Classroom) -> bool:
        """Return whether a signed-in student still has to enter the class's code to be marked present."""
        meeting = Meeting.objects.filter(room=room, course__needs_class_code=True).first()
        students = signed_in_students(request)
        return meeting is not None and not meeting.attendance.filter(student__in=students).exists()

    def student_joined(self, member: Member) -> None:
        """Record a signed-in student's attendance."""
        for meeting in Meeting.objects.filter(room=member.room_id):
            for student in meeting.course.students.filter(person=member.person_id):
                _mark_present(meeting, student)

    def is_enrolled(self, person_id: int) -> bool:
        """Return whether a person is a student in any course."""
        return bool(Student.objects.filter(person=person_id).exists())


course_hooks.courses = CourseClasses()


@receiver(signed_in)
def count_guest(student: Student, request: HttpRequest | None = None, **_: Any) -> None:
    """Record the attendance of a student who joined an open class as a guest, and has now signed in."""
    # If they didn't keep this browser's progress, the guest is still a separate person.
    guest = visitors.get_person(request) if request else None
    was_guest = Q(person=guest) & ~Q(person__enrollments__course=student.course_id)
    members = Member.objects.filter(
        Q(person=student.person_id) | was_guest,
        removed=False,
        room__ended_at=None,
        room__meeting__course=student.course_id,
    )
    for member in members.select_related("room__meeting"):
        _mark_present(member.room.meeting, student)
        if member.person_id == student.person_id and member.room.names == Classroom.REAL:
            _use_roster_name(member, student)


def _use_roster_name(member: Member, student: Student) -> None:
    member.name = codes.unique_name(member.room, student.name, member)
    try:
        with transaction.atomic():
            member.save(update_fields=["name"])
    except IntegrityError:
        # Someone has just joined under that name. The name that the student typed will do.
        pass


def _mark_present(meeting: Meeting, student: Student) -> None:
    Attendance.objects.get_or_create(
        meeting=meeting, student=student, defaults={"joined_at": dates.now()}
    )
    if not meeting.was_joined:
        Meeting.objects.filter(pk=meeting.pk).update(was_joined=True)


def _taught_by(user_id: int) -> QuerySet[Course]:
    return Course.active.filter(staff__user=user_id, staff__role=INSTRUCTOR)


def _link(course: Course) -> CourseLink:
    return CourseLink(course.id, course.title, f"{course.url}/classes", course.week_url)


def _title(room: Classroom) -> str:
    title: str = pages.summarize_class(room, get_language())["title"]
    return title[: Meeting._meta.get_field("title").max_length]
