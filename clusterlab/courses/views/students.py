"""The pages where a student sees a course and does its assignments."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.accounts import visitors
from clusterlab.courses.access import for_students, refusal_page
from clusterlab.courses.assignments import assigned_work, content, exam_entry, student_summary
from clusterlab.courses.assignments.lesson_notices import redo_button
from clusterlab.courses.grades import lesson_rules, scoring, submissions
from clusterlab.courses.models import (
    EXAM,
    LESSONS,
    TASKS,
    Adjustment,
    Assignment,
    Student,
    Submission,
)
from clusterlab.courses.views.pages import absolute_url
from clusterlab.practice import attempts
from clusterlab.practice.actions import Refusal
from clusterlab.practice.catalog_views import describe_running


@require_safe
@for_students
def show_course(request: HttpRequest, student: Student) -> HttpResponse:
    """Show a student's assignments, grades and attendance."""
    course, rows = student.course, student_summary.opened_rows(student)
    attendance = scoring.load_attendance(course, student).get(student.pk)
    context = {
        "student": student,
        "course": course,
        "rows": sorted(rows, key=lambda row: not row.is_open_exam),
        "upcoming": [
            each for each in course.assignments.order_by("opens_at") if not scoring.has_opened(each)
        ],
        "total": scoring.total_percent(
            [row.assignment for row in rows], [row.grade for row in rows], attendance
        ),
        "subtotals": scoring.subtotals(
            course, ((row.assignment, row.grade) for row in rows), attendance
        ),
        "classes": course.held_meetings.count(),
        "attended": student.attendance.count(),
        "class_url": student_summary.open_class_url(student),
        "ends_with_browser": visitors.ends_with_browser(request),
        "link": absolute_url(request, f"/signin/{student.secret}"),
    }
    return render(request, "courses/student_course.html", context)


@require_safe
@for_students
def show_assignment(request: HttpRequest, student: Student, assignment_id: int) -> HttpResponse:
    """Show an assignment's rules, and what the student still has to do."""
    assignment = get_object_or_404(student.course.assignments, pk=assignment_id)
    if not scoring.has_opened(assignment):
        # An LMS can link to it early. The course's page says when it opens.
        return redirect("student-course", student.course_id)
    return _assignment_page(request, student, assignment)


def _assignment_page(
    request: HttpRequest, student: Student, assignment: Assignment, refusal: Refusal | None = None
) -> HttpResponse:
    # This comes first because it finishes an exam whose time has run out.
    running = attempts.running_exam(student.person)
    adjustment = assignment.adjustments.filter(student=student).first()
    row = student_summary.Row(assignment, scoring.load_grade(student, assignment), adjustment)
    submission = assignment.submissions.filter(student=student).first()
    context: dict[str, Any] = {"course": student.course, "assignment": assignment, "row": row}
    context["is_regraded"] = (
        submission and submission.attempts.filter(attempt__tasks__is_regraded=True).exists()
    )
    if assignment.kind == LESSONS:
        context["lessons"] = lessons = _lessons(student, assignment)
        context["has_challenges"] = any(each["challenge"] for each in lessons)
        context["has_graded_steps"] = not all(each["needs_challenge"] for each in lessons)
    elif assignment.kind == TASKS:
        context["tasks"] = _tasks(assignment, adjustment, submission or Submission())
    else:
        mine = list(assigned_work.attempts_at(student, assignment))
        context |= {
            "minutes": assigned_work.exam_seconds(student, assignment) // 60,
            "has_extra_time": student.extra_time_percent > 0,
            "running": running and describe_running(running),
            "is_running": running in mine,
            "is_elsewhere": running
            and running in mine
            and exam_entry.is_on_another_device(request, assignment, running.assigned),
            "needs_admission": exam_entry.needs_admission(student, assignment),
            "student": student,
            "code_error": refusal,
            "past": [each for each in mine if each.finished_at],
            "is_taken": submission and (submission.is_finished or submission.is_grading),
        }
    status = refusal.status if refusal else 200
    return render(request, "courses/student_assignment.html", context, status=status)


@require_POST
@for_students
def start(request: HttpRequest, student: Student, assignment_id: int) -> HttpResponse:
    """Start or continue an exam or a homework task."""
    assignment, task = _opened_assignment(student, assignment_id), request.POST.get("task", "")
    try:
        if request.POST.get("student", str(student.pk)) != str(student.pk):
            # The page was loaded before someone else signed in to this browser.
            return redirect("student-assignment", student.course_id, assignment.pk)
        if assignment.kind == EXAM:
            return redirect(attempts.resume_url(exam_entry.enter(request, student, assignment)))
        if assignment.kind != TASKS or task not in assignment.items:
            raise Refusal(gettext("This task is no longer part of the assignment."), 400)
        return redirect(attempts.resume_url(assigned_work.start(student, assignment, task)))
    except exam_entry.WrongRoomCode as refusal:
        return _assignment_page(request, student, assignment, refusal)
    except Refusal as refusal:
        return refusal_page(request, str(refusal), refusal.status, f"/courses/{student.course_id}")


def _opened_assignment(student: Student, assignment_id: int) -> Assignment:
    assignment: Assignment = get_object_or_404(student.course.assignments, pk=assignment_id)
    if not scoring.has_opened(assignment):
        raise Http404
    return assignment


def _titles(assignment: Assignment) -> dict[str, str]:
    known = content.catalog(assignment.kind, assigned=assignment.items)
    return {name: known[name].title if name in known else name for name in assignment.items}


def _lessons(student: Student, assignment: Assignment) -> list[dict[str, Any]]:
    items, titles = [], _titles(assignment)
    for name in assignment.items:
        standing = lesson_rules.load_standing(student, assignment, name)
        is_finished = standing.record and standing.record.is_finished
        items.append(
            {
                **standing._asdict(),
                "name": name,
                "title": titles[name],
                "exists": bool(standing.edition),
                "steps": list(standing.remaining) if is_finished else [],
                "redo": redo_button(standing),
            }
        )
    return items


def _tasks(
    assignment: Assignment, adjustment: Adjustment | None, submission: Submission
) -> list[dict[str, Any]]:
    latest = {row.name: row for row in submissions.tasks_of(submission)} if submission.pk else {}
    waiting = submissions.waiting_tasks(submission) if submission.pk else set()
    items, titles = [], _titles(assignment)
    for name in assignment.items:
        scores = submission.scores.get(name, ())
        points, worth = assigned_work.item_points(assignment, adjustment, name, scores)
        items.append(
            {
                "name": name,
                "title": titles[name],
                "latest": latest.get(name),
                "is_solved": submissions.best_share(submission, name) >= 1,
                "is_waiting": name in waiting,
                "points": points,
                "worth": worth,
                "left": assigned_work.attempts_left(assignment, submission, name),
            }
        )
    return items
