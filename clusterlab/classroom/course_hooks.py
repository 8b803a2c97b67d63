"""What live classes need to know about courses. The courses app builds on this one, so it registers itself here."""

from typing import NamedTuple, Protocol

from django.db.models import QuerySet
from django.http import HttpRequest

from clusterlab.classroom.models import Classroom, Member


class CourseLink(NamedTuple):
    """A course, as class pages show it."""

    id: str
    title: str
    url: str
    """The page that lists its live classes."""
    week_url: str
    """The page with this week's lessons and homework."""


class Courses(Protocol):
    """Implemented by courses/live_classes.py."""

    def taught_by(self, user_id: int) -> list[CourseLink]:
        """Return the courses in which an account is an instructor."""

    def classes_of(self, user_id: int) -> QuerySet[Classroom]:
        """Return the classes that an account can run."""

    def outside_courses(self, rooms: QuerySet[Classroom]) -> QuerySet[Classroom]:
        """Return those of some classes that belong to no course."""

    def course_of(self, room: Classroom) -> CourseLink | None:
        """Return the course that a class belongs to."""

    def role_of(self, room: Classroom, user_id: int) -> str | None:
        """Return an account's role in a class, as named in permissions.py."""

    def class_opened(self, room: Classroom, course_id: str) -> None:
        """Add a new class to a course."""

    def class_renamed(self, room: Classroom) -> None:
        """Update the class's name in its course."""

    def roster_name(self, request: HttpRequest, room: Classroom) -> str | None:
        """Return the visitor's name, if they're signed in as a student of the class's course."""

    def roster_names(self, room: Classroom) -> dict[int, str]:
        """Return the names of the students in the class's course, by person."""

    def needs_code(self, request: HttpRequest, room: Classroom) -> bool:
        """Return whether a signed-in student still has to enter the class's code to be marked present."""

    def student_joined(self, member: Member) -> None:
        """Record the attendance of a member for whom `roster_name` returned a name."""

    def is_enrolled(self, person_id: int) -> bool:
        """Return whether a person is a student in any course."""


courses: Courses
"""Set when the courses app is ready."""
