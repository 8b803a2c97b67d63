"""A student's download of everything that their course stores about them."""

from typing import Any

import msgspec
from django.db.models import F, QuerySet
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.translation import get_language
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab.classroom.models import Member, Vote
from clusterlab.content.tasks.causes import keep_symptoms
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.schema import Task
from clusterlab.courses.access import for_students, former_student
from clusterlab.courses.assignments.student_summary import opened_grades
from clusterlab.courses.models import AssignedAttempt, Assignment, Student
from clusterlab.disclosure import disclose
from clusterlab.lessons.pages.review import collect_notes
from clusterlab.on_call.personal_data import export_investigations
from clusterlab.practice import attempts
from clusterlab.practice.models import EXAM, FAILED, PENDING, AttemptTask
from clusterlab.series import progress
from clusterlab.series.catalog import SHOP_JOBS, WEEK

ROSTER_FIELDS = (
    "name",
    "school_id",
    "email",
    "lms_columns",
    "extra_time_percent",
    "is_self_enrolled",
    "signed_in_at",
    "dropped_at",
)
"""The sign-in link is left out, so that the file is safe to share."""


@require_safe
@never_cache
def download(request: HttpRequest, course_id: str) -> HttpResponse:
    """Return the student's data as a JSON file, for as long as the course stores it."""
    former = former_student(request, course_id)
    return _as_file(request, former) if former else for_students(_as_file)(request, course_id)


def _as_file(request: HttpRequest, student: Student) -> HttpResponse:
    response = JsonResponse(
        _collect(student), json_dumps_params={"ensure_ascii": False, "indent": 2}
    )
    response["Content-Disposition"] = 'attachment; filename="my-course-data.json"'
    return response


def _collect(student: Student) -> dict[str, Any]:
    title = {"title": F("assignment__title")}
    members = Member.objects.filter(room__meeting__course=student.course, person=student.person)
    submissions = student.submissions.filter(is_grading=False)
    lists = {
        "adjustments": student.adjustments.values(
            "due_at", "points", "is_excused", "note", **title
        ),
        "changes": student.changes.values(
            "at", "author", "action", "subject", "before", "after", "note"
        ),
        "imports": student.imported_rows.values("before", "after", at=F("roster_import__at")),
        "lessons": student.lesson_records.values(
            "lesson",
            "completed_at",
            "passed_at",
            "hints",
            "solution_seen_at",
            "is_finished",
            "tasks",
            "milestones",
            "wrong_answers",
            "commands",
        ),
        "reviews": student.person.review_items.values(
            "lesson", "step", "choice", "passes", "answered_at"
        ),
        "submissions": submissions.exclude(assignment__in=_unreleased(student)).values(
            "scores", "failed_checks", "is_finished", "extra_attempts", **title
        ),
        "exams": AssignedAttempt.objects.filter(
            submission__student=student, attempt__mode=EXAM
        ).values(
            "added_minutes", device_changes=F("moves"), title=F("submission__assignment__title")
        ),
        "attendance": student.attendance.values(
            "joined_at", title=F("meeting__title"), held_at=F("meeting__held_at")
        ),
        "classes": members.values(
            "name", "seat", "present_s", "asks", "hint", "work", title=F("room__meeting__title")
        ),
        "votes": Vote.objects.filter(member__in=members).values(
            "round", "choice", key=F("question__key"), title=F("member__room__meeting__title")
        ),
    }
    return {
        "course": student.course.title,
        "student": {name: getattr(student, name) for name in ROSTER_FIELDS},
        "grades": _grades(student),
        "attempts": _attempts(student),
        "notes": _notes(student),
        "on_call": _investigations(student),
        "week": _week(student),
        "jobs": _jobs(student),
        "first_tests": _first_tests(student),
        **{name: list(rows) for name, rows in lists.items()},
    }


def _notes(student: Student) -> list[dict[str, Any]]:
    """Return the student's notes on the lessons, unless an exam has closed them."""
    is_closed = attempts.running_exam(student.person) is not None
    return [] if is_closed else collect_notes(student.person, get_language())


def _investigations(student: Student) -> list[dict[str, Any]]:
    """Return the student's alerts with their commands, unless an exam has closed them."""
    return [] if attempts.running_exam(student.person) else export_investigations(student.person)


def _week(student: Student) -> list[dict[str, Any]]:
    """Return each attempt at a day, with the manifests that won it, unless an exam has closed the week."""
    rows = progress.list_rows(
        None if attempts.running_exam(student.person) else student.person, WEEK
    )
    return list(
        rows.values("commands", "won_shop", day=F("name"), started_at=F("attempt__started_at"))
    )


def _jobs(student: Student) -> dict[str, str]:
    """Return the manifests that last passed each job, unless an exam has closed them."""
    person = None if attempts.running_exam(student.person) else student.person
    return {e.name: e.won_shop for e in progress.list_rows(person, SHOP_JOBS) if progress.is_won(e)}


def _first_tests(student: Student) -> list[dict[str, Any]]:
    """Return the checks that failed in the first test of each lesson's challenge."""
    records = student.lesson_records.exclude(first_try=None)
    return [
        {
            "lesson": lesson,
            "failed_checks": [
                name for name, each in result["checks"].items() if not each["passed"]
            ],
        }
        for lesson, result in records.values_list("lesson", "first_try__result")
    ]


def _unreleased(student: Student) -> QuerySet[Assignment]:
    """Return the exams in which the student can only see their grade."""
    return Assignment.objects.filter(course=student.course, kind=EXAM, is_released=False)


def _grades(student: Student) -> list[dict[str, Any]]:
    return [
        {"title": assignment.title, "max_points": assignment.points, **grade._asdict()}
        for assignment, grade in opened_grades(student)
    ]


def _attempts(student: Student) -> list[dict[str, Any]]:
    """Return each task of each attempt. An exam is left out while it's running or unreleased."""
    rows = AttemptTask.objects.filter(attempt__assigned__submission__student=student)
    rows = rows.exclude(attempt__mode=EXAM, attempt__finished_at=None)
    rows = rows.exclude(attempt__assigned__submission__assignment__in=_unreleased(student))
    found = list(
        rows.order_by("attempt__started_at", "number").values(
            "status",
            "points",
            "max_points",
            "solution_seen_at",
            "solution_rereads",
            "hints",
            "checks_used",
            "is_regraded",
            "checked_result",
            "is_held",
            "variant",
            "commands",
            title=F("attempt__assigned__submission__assignment__title"),
            task=F("name"),
            checks=F("result"),
            started_at=F("attempt__started_at"),
            finished_at=F("attempt__finished_at"),
        )
    )
    withheld = disclose(student.person_id, [each["task"] for each in found])
    for each, reasons in zip(found, withheld, strict=True):
        # Before a check's grade arrives, `checks` can still be a background grade.
        is_waiting = each["checks_used"] and each["status"] in (PENDING, FAILED)
        if each.pop("is_held") or is_waiting:
            each |= {"status": PENDING, "points": None, "checks": each["checked_result"]}
        variant = each.pop("variant")
        if reasons.cause:
            task = msgspec.convert(variant, Task)
            for key in ("checks", "checked_result"):
                grade = msgspec.convert(each[key], Grade | None)
                each[key] = msgspec.to_builtins(keep_symptoms(task, grade))
    return found
