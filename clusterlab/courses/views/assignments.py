"""The pages on which instructors create, edit and delete assignments."""

from datetime import date, timedelta

from django.db import transaction
from django.forms import model_to_dict
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.classroom.views import flash
from clusterlab.content.alerts.as_task import sample_causes
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.tasks.registry import all_tasks, is_listed
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.access import for_instructors, refusal_page
from clusterlab.courses.assignments import content, edits, reuse
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.grades import regrades, scoring
from clusterlab.courses.lifecycle import trash
from clusterlab.courses.models import EXAM, LESSONS, TASKS, Assignment, Course, Staff
from clusterlab.courses.views.edit_confirmation import (
    confirms_harmful_edits,
    is_canceled,
    trial_edit,
)
from clusterlab.courses.views.pages import render_staff_page
from clusterlab.courses.views.trash import warn_of_new_exams


@for_instructors
@require_http_methods(["GET", "HEAD", "POST"])
def new_assignment(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Create an assignment. `?task=` or `?lesson=` selects its contents, and `?week=` is the first day of the week to fill."""
    initial = _week_dates(request.GET.get("week", ""))
    if "task" in request.GET:
        initial |= {"kind": TASKS, TASKS: [request.GET["task"]]}
    if "lesson" in request.GET:
        initial |= {"kind": LESSONS, LESSONS: request.GET.getlist("lesson")}
    data = request.POST if request.method == "POST" else None
    form = AssignmentForm(data, course=staff.course, initial=initial)
    if form.is_valid():
        _create(form)
    if not form.is_valid():
        return _form_page(request, staff, form)
    return _saved(request, staff, form.instance)


@for_instructors
@require_safe
def preview_task(request: HttpRequest, staff: Staff, name: str) -> HttpResponse:
    """Show what a task asks for and checks. Hints and the solution may be protected."""
    task = content.find_task(staff.course, name)
    if task is None:
        message = gettext("There's no matching task. Choose one from the list.")
        return refusal_page(request, message, 404, f"{staff.course.url}/assignments/new")
    language, lessons = get_language(), content.catalog(LESSONS)
    text = task.texts[language]
    context = {
        "tab": "assignments",
        "task": task,
        "text": text,
        "checks": [
            (text.checks[name], check.points)
            for name, check in task.definition.checks.items()
            if name in text.checks
        ],
        "causes": [
            (parse_inline(each.texts[language].cause)[0], lessons[each.lesson])
            for each in sample_causes(name)
        ],
        "is_public": task.name in all_tasks() and is_listed(task),
    }
    return render_staff_page(request, staff, "task_preview.html", context)


def _week_dates(first_day: str) -> dict[str, object]:
    try:
        opens = date.fromisoformat(first_day)
        return {"opens_day": opens, "due_day": opens + timedelta(days=6)}
    except ValueError, OverflowError:
        return {}


def _create(form: AssignmentForm) -> None:
    assignment = form.build()
    values = model_to_dict(assignment, exclude=["id", "title"])
    with transaction.atomic():
        existing = get_object_or_404(
            Course.objects.select_for_update(), pk=form.course.pk
        ).assignments
        # A double click sends the same assignment twice.
        lookup = "title" if form.cleaned_data["title"] else "title__startswith"
        for each in existing.filter(**{lookup: assignment.title}):
            if model_to_dict(each, exclude=["id", "title"]) == values:
                form.instance = each
                return
        if existing.count() < limits.ASSIGNMENTS_MAX:
            form.save()
        else:
            message = gettext("A course can have up to %(most)s assignments. Delete one first.")
            form.add_error(None, message % {"most": limits.ASSIGNMENTS_MAX})


@for_instructors
@require_http_methods(["GET", "HEAD", "POST"])
@confirms_harmful_edits
def edit_assignment(request: HttpRequest, staff: Staff, assignment_id: int) -> HttpResponse:
    """Edit an assignment, and log the changes that affect grades."""
    assignments = staff.course.assignments
    data = request.POST if request.method == "POST" else None
    assignment = get_object_or_404(assignments, pk=assignment_id)
    form = AssignmentForm(data, course=staff.course, instance=assignment)
    if not form.is_valid() or is_canceled(request):
        return _form_page(request, staff, form)
    with trial_edit(request, staff):
        stored = get_object_or_404(assignments.select_for_update(), pk=assignment_id)
        form.save()
        edits.record_edit(staff, stored, assignment)
    return _saved(request, staff, assignment)


def _form_page(request: HttpRequest, staff: Staff, form: AssignmentForm) -> HttpResponse:
    context: dict[str, object] = {"tab": "assignments", "form": form}
    if form.instance.pk:
        context |= {"assignment": form.instance, "affected": _students_affected(form.instance)}
    status = 400 if form.errors else 200
    return render_staff_page(request, staff, "assignment_form.html", context, status)


def _students_affected(assignment: Assignment) -> int:
    """Count the students who would lose work or an adjustment if an assignment were deleted."""
    started = assignment.submissions.values("student")
    return int(started.union(assignment.adjustments.values("student")).count())


@for_instructors
@require_POST
def delete_assignment(request: HttpRequest, staff: Staff, assignment_id: int) -> HttpResponse:
    """Move an assignment to the trash."""
    assignment = staff.course.assignments.filter(pk=assignment_id).first()
    if assignment is None:
        # The first half of a double click has already deleted it.
        return redirect(f"{staff.course.url}/assignments")
    if warn_of_new_exams(request, assignment):
        return redirect(f"{staff.course.url}/assignments/{assignment.pk}")
    trash.delete(staff, assignment)
    message = gettext("Deleted “%(title)s”. You can restore it under Recently deleted.")
    return _back_to_list(request, staff, message, assignment)


@for_instructors
@require_POST
def release_results(request: HttpRequest, staff: Staff, exam_id: int) -> HttpResponse:
    """Let students review an exam's tasks, checks and solutions, or hide them again."""
    is_released = "hide" not in request.POST
    exams = staff.course.assignments.filter(kind=EXAM)
    exam = get_object_or_404(exams, pk=exam_id)
    if is_released and "anyway" not in request.POST and (waiting := _still_to_take(exam)):
        context = {"tab": "assignments", "exam": exam, "waiting": waiting}
        return render_staff_page(request, staff, "release.html", context)
    with transaction.atomic():
        exam = get_object_or_404(exams.select_for_update(), pk=exam_id)
        if exam.is_released != is_released:
            exam.is_released = is_released
            exam.save(update_fields=["is_released"])
            change_log.record(staff, change_log.RELEASE, after=is_released, assignment=exam)
    if is_released:
        message = gettext("Students who have submitted “%(title)s” can now see its solutions.")
    else:
        message = gettext("Students now see only their score on “%(title)s”.")
    return _back_to_list(request, staff, message, exam)


@for_instructors
@require_POST
def regrade_assignment(request: HttpRequest, staff: Staff, assignment_id: int) -> HttpResponse:
    """Grade an assignment's attempts again, with its tasks' current checks."""
    assignment = get_object_or_404(staff.course.assignments.exclude(kind=LESSONS), pk=assignment_id)
    if outdated := regrades.find_outdated(assignment):
        message = gettext(
            "These assignments graded the same task with its old checks: %(titles)s. Edit each one, and select Regrade."
        )
        titles = ", ".join(f"“{each.title}”" for each in outdated)
        flash.add(request, message % {"titles": titles}, is_error=True)
    if not regrades.start(staff, assignment):
        message = gettext("“%(title)s” has no graded work to regrade.")
        return _back_to_list(request, staff, message, assignment)
    message = gettext(
        "Regrading “%(title)s”. This can take a few minutes. Each grade that changes appears in this log."
    )
    flash.add(request, message % {"title": assignment.title})
    return redirect(f"{staff.course.url}/log")


def _still_to_take(exam: Assignment) -> int:
    """Count the students who are taking an exam, or who may still start it."""
    students = list(exam.course.students.all())
    finished = set(exam.submissions.filter(is_finished=True).values_list("student", flat=True))
    return sum(
        grade.state == scoring.GRADING
        or exam.accepts_late
        or grade.due_at is None
        or grade.due_at >= dates.now()
        for student, (grade,) in scoring.load_grades(exam.course, [exam], students).items()
        if student not in finished and grade.state != scoring.EXCUSED
    )


def _saved(request: HttpRequest, staff: Staff, assignment: Assignment) -> HttpResponse:
    response = _back_to_list(request, staff, gettext("Saved “%(title)s”."), assignment)
    if assignment.is_roster_only and staff.course.students.filter(is_self_enrolled=True).exists():
        message = gettext(
            "Students who joined by link can’t start this exam yet. To admit them, choose “Monitor the exam”."
        )
        flash.add(request, message)
    if warning := reuse.describe_reuse(assignment, staff.course.assignments.all()):
        flash.add(request, warning, is_error=True)
    if assignment.due_at and assignment.due_at < dates.now():
        warning = gettext(
            "The due date, %(when)s, has already passed. Everyone who hasn’t started counts as missing and gets 0 points. If that’s a mistake, edit the due date."
        )
        when = dates.format_time(assignment.due_at, staff.course.zone, has_year=True)
        flash.add(request, warning % {"when": when}, is_error=True)
    return response


def _back_to_list(
    request: HttpRequest, staff: Staff, message: str, assignment: Assignment
) -> HttpResponse:
    flash.add(request, message % {"title": assignment.title})
    return redirect(f"{staff.course.url}/assignments")
