"""The page that a course opens on: one week's lessons, its work, and the previous week's mistake."""

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_safe

from clusterlab.classroom.views.teach import lesson_row
from clusterlab.courses.access import for_staff, refusal_page
from clusterlab.courses.assignments import content
from clusterlab.courses.assignments.withheld_solutions import list_settled
from clusterlab.courses.grades import overview, scoring
from clusterlab.courses.insights.mistakes import most_common
from clusterlab.courses.models import LESSONS, TASKS, Assignment, Course, Staff
from clusterlab.courses.plan.agenda import Agenda
from clusterlab.courses.views.pages import render_staff_page


@require_safe
@for_staff
def show_week(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Show the current week, or the one in `?n=`."""
    course, language = staff.course, get_language()
    agenda = Agenda(course)
    numbers = {str(each + 1): each for each in agenda.indexes}
    index = numbers.get(request.GET.get("n") or str(agenda.current + 1))
    if index is None:
        message = gettext("This course has no such week. Go back and choose one from the list.")
        return refusal_page(request, message, 404, course.week_url)
    lessons = [lesson_row(each, language) for each in agenda.lessons(index)]
    weeks = {
        each: {"number": each + 1, "is_now": each == agenda.now}
        | dict(zip(("title", "first_day"), agenda.calendar.labels(each), strict=True))
        for each in agenda.indexes
    }
    context = {
        "tab": "week",
        "has_assignments": bool(agenda.assignments),
        "weeks": list(weeks.values()),
        "week": weeks[index],
        # Without dates, new work would land in the current week.
        "planned_day": agenda.calendar.day(index) if index > agenda.current else None,
        "lessons": lessons,
        "minutes": sum(each["minutes"] or 0 for each in lessons),
        "work": _describe_work(course, agenda.work(index)),
        "mistake": next(iter(most_common(list_settled(agenda.ended(index - 1)))), None),
        "has_last_week": index - 1 in weeks,
        "open_classes": course.meetings.filter(room__isnull=False, room__ended_at=None),
    }
    return render_staff_page(request, staff, "week.html", context)


def _describe_work(course: Course, assignments: Sequence[Assignment]) -> list[dict[str, Any]]:
    students = list(course.students.defer("lms_columns"))
    grades = scoring.load_grades(course, assignments, students)
    tasks = content.catalog(TASKS, assigned=[name for each in assignments for name in each.items])
    described = []
    for column, assignment in enumerate(assignments):
        by_stage: dict[str, list[Any]] = {stage: [] for stage in overview.STAGES.values()}
        for student in students:
            if stage := overview.STAGES.get(grades[student.id][column].state):
                by_stage[stage].append(student)
        expected = sum(map(len, by_stage.values()))
        names = () if assignment.kind == LESSONS else assignment.items
        listed = [tasks[name] for name in names if name in tasks]
        described.append(
            {"assignment": assignment, "tasks": listed, "expected": expected, **by_stage}
        )
    return described
