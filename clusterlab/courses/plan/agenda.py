"""What an instructor teaches and collects in one week of a course."""

from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.courses import dates
from clusterlab.courses.models import LESSONS, Assignment, Course
from clusterlab.courses.plan.calendar import Calendar


class Agenda:
    """A course's assignments, by the index of their weeks."""

    def __init__(self, course: Course) -> None:
        self.course = course
        self.assignments: list[Assignment] = list(course.assignments.all())
        self.calendar = Calendar(course, self.assignments)
        self.now = self.calendar.index(dates.now())
        self.indexes = self.calendar.indexes or [self.now]
        # Before the term, that's its first week, and afterward its last one.
        self.current = max((i for i in self.indexes if i <= self.now), default=self.indexes[0])

    def work(self, index: int) -> list[Assignment]:
        """Return the assignments that are open at some time in a week."""
        return [each for each in self.assignments if index in self._span(each)]

    def ended(self, index: int) -> list[Assignment]:
        """Return the assignments whose last week this is."""
        return [each for each in self.assignments if self._span(each)[-1] == index]

    def lessons(self, index: int) -> list[Lesson]:
        """Return the lessons to teach in a week. A lesson is taught in its assignment's first week."""
        taught = (each for each in self._lesson_work() if self._span(each)[0] == index)
        names, known = dict.fromkeys(name for each in taught for name in each.items), all_lessons()
        return [known[name] for name in names if name in known]

    def _lesson_work(self) -> list[Assignment]:
        return [each for each in self.assignments if each.kind == LESSONS]

    def _span(self, assignment: Assignment) -> range:
        """Work without any date belongs to the current week."""
        moments = filter(None, (assignment.opens_at, assignment.due_at))
        weeks = list(map(self.calendar.index, moments)) or [self.current]
        return range(min(weeks), max(weeks) + 1)
