"""Tells students, on a lesson's page, what counts toward their assignments."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.utils.functional import SimpleLazyObject
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab.classroom.members.student_work import shown_number, step_number
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.courses.access import signed_in_students
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.grades import scoring
from clusterlab.courses.grades.lesson_rules import Standing, load_standing
from clusterlab.courses.models import LESSONS, Assignment, Student
from clusterlab.lessons.runs import run_labs

Assigned = tuple[Student, Assignment, Standing]


def assigned_lesson(request: HttpRequest) -> dict[str, Any]:
    """Context processor for "assigned_lesson", which is set if a lesson is assigned to the visitor."""
    return {"assigned_lesson": SimpleLazyObject(lambda: _describe(request))}


def _describe(request: HttpRequest) -> dict[str, Any] | None:
    match = request.resolver_match
    lesson = all_lessons().get(match.kwargs.get("name", "")) if match else None
    assigned = _assignments(request, lesson) if lesson else []
    if lesson is None or not assigned:
        return None
    return {"name": lesson.name, "steps": _unsolved_steps(assigned)}


def _unsolved_steps(assigned: list[Assigned]) -> str:
    steps = (step for _, _, standing in assigned for step in standing.remaining.values())
    return " ".join(dict.fromkeys(step.id for step in steps))


@never_cache
@require_safe
def show_credit(request: HttpRequest, name: str) -> HttpResponse:
    """Return whether a lesson has counted toward each of the visitor's assignments."""
    lesson = all_lessons().get(name)
    assigned = _assignments(request, lesson) if lesson else []
    if lesson is None or not assigned:
        raise Http404
    return JsonResponse(
        {
            "notices": [_notice(*each) for each in assigned],
            "steps": _unsolved_steps(assigned),
            "isFinished": any(each.record and each.record.is_finished for _, _, each in assigned),
        }
    )


def redo_button(standing: Standing) -> dict[str, str] | None:
    """Describe the button for the challenge or the first graded step that is left after reaching the end."""
    record, run, lesson = standing.record, standing.run, standing.edition
    if not (lesson and record and record.is_finished) or standing.completed_at:
        return None
    url = f"/lesson/{lesson.name}/start"
    if standing.needs_challenge and standing.challenge:
        label = gettext("Take the challenge")
        return {"url": url, "field": "challenge", "step": standing.challenge.id, "label": label}
    if not standing.remaining:
        return None
    number, step = next(iter(standing.remaining.items()))
    steps = lesson.structure.steps
    if run and step.id in run_labs.available_pins(run):
        label = gettext("Redo step %(n)s")
    elif run and shown_number(step_number(run, steps), steps) < number:
        # They have already started over, and will get there by continuing.
        return None
    else:
        label = gettext("Start over to redo step %(n)s")
    return {"url": url, "field": "redo", "step": step.id, "label": label % {"n": number}}


def _assignments(request: HttpRequest, lesson: Lesson) -> list[Assigned]:
    return [
        (student, assignment, load_standing(student, assignment, lesson.name))
        for student in signed_in_students(request)
        for assignment in student.course.assignments.filter(kind=LESSONS)
        if lesson.name in assignment.items and scoring.has_opened(assignment)
    ]


def _notice(student: Student, assignment: Assignment, standing: Standing) -> dict[str, Any]:
    completed_at = standing.completed_at
    due_at = assigned_work.due_date(student, assignment)
    is_late = bool(completed_at and due_at and completed_at > due_at)
    counts = completed_at is not None and (assignment.accepts_late or not is_late)
    redo = None
    if counts:
        title = gettext("This lesson counts toward “%(title)s”")
        text = (
            gettext("You completed it after the due date, so it’s marked late.") if is_late else ""
        )
    elif not scoring.accepts_work(assignment, due_at):
        title = gettext("This lesson doesn’t count toward “%(title)s”")
        text = gettext("The due date has passed, and this assignment doesn’t accept late work.")
    else:
        title = gettext("This lesson doesn’t count toward “%(title)s” yet")
        text = _next_step(standing)
        redo = redo_button(standing)
    title %= {"title": assignment.title}
    if standing.milestones and not completed_at:
        title = f"{assignment.title} · {standing.milestones}"
    return {
        "counts": counts,
        "title": title,
        "text": text,
        "redo": redo,
        "label": gettext("Back to the assignment"),
        "href": f"/courses/{student.course_id}/assignments/{assignment.pk}",
    }


def _next_step(standing: Standing) -> str:
    if standing.milestones:
        return gettext(
            "Each milestone that you solve yourself earns an equal share of the points. Passing the challenge, without opening its solution, earns all of them."
        )
    if standing.needs_challenge:
        return gettext("To get credit, pass the challenge yourself, without opening its solution.")
    steps = list(standing.remaining)
    if not steps:
        return gettext("Continue to the end of the lesson.")
    if len(steps) == 1:
        text = gettext("To get credit, solve step %(steps)s yourself.")
    else:
        text = gettext("To get credit, solve steps %(steps)s yourself.")
    if standing.challenge:
        text += " " + gettext("You can pass the challenge instead.")
    return str(text % {"steps": ", ".join(map(str, steps))})
