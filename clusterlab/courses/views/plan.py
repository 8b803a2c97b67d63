"""The Assignments tab, which lists a course's work and lets instructors edit it."""

from collections.abc import Iterable
from datetime import datetime

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext, ngettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.classroom.views import flash
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.access import for_instructors, for_staff
from clusterlab.courses.assignments import reuse, rules
from clusterlab.courses.grades import categories
from clusterlab.courses.lifecycle import trash
from clusterlab.courses.models import EXAM, Assignment, Course, Staff
from clusterlab.courses.plan import sample
from clusterlab.courses.plan.forms import StartForm
from clusterlab.courses.plan.grid import Grid
from clusterlab.courses.views.edit_confirmation import (
    confirms_harmful_edits,
    is_canceled,
    trial_edit,
)
from clusterlab.courses.views.pages import render_staff_page


@for_staff
@require_safe
def show_plan(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Show the grid. Assistants get text instead of fields."""
    return _render(request, staff, Grid(staff.course))


@for_instructors
@require_http_methods(["GET", "HEAD", "POST"])
@confirms_harmful_edits
def edit_plan(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Save the grid."""
    if request.method != "POST":
        return redirect(f"{staff.course.url}/assignments")
    grid = Grid(staff.course, request.POST)
    if grid.has_errors() or is_canceled(request):
        return _render(request, staff, grid)
    with trial_edit(request, staff):
        grid.save(staff)
    for assignment in grid.deleted():
        trash.delete(staff, assignment)
    message = gettext("Your changes were saved.")
    if grid.shift.is_bound and (last := staff.course.assignments.exclude(due_at=None).last()):
        message = gettext(
            "The dates were moved, and the last due date is now %(when)s. To undo this, shift the same weeks back."
        ) % {"when": dates.format_time(last.due_at, staff.course.zone)}
    flash.add(request, message)
    if deleted := grid.deleted():
        message = gettext(
            "Assignments deleted: %(n)s. You can restore them under Recently deleted."
        )
        flash.add(request, message % {"n": len(deleted)})
    _warn_if_past(request, (row.changes.get("due_at") for row in grid.rows))
    return redirect(f"{staff.course.url}/assignments")


@for_instructors
@require_POST
def add_sample_plan(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Add the sample plan's assignments. A second click changes nothing."""
    course, form = staff.course, StartForm(request.POST)
    if not form.is_valid():
        return _render(request, staff, Grid(course), form)
    class_time = form.cleaned_data["time"] or sample.CLASS_TIME
    added = list(sample.build(course, form.cleaned_data["start"], class_time))
    for each in added:
        rules.set_purpose(each, form.cleaned_data["purpose"])
    with transaction.atomic():
        course.refresh_from_db(from_queryset=Course.objects.select_for_update())
        existing = course.assignments.count()
        if existing + len(added) > limits.ASSIGNMENTS_MAX:
            message = gettext("A course can have up to %(most)s assignments. Delete one first.")
            flash.add(request, message % {"most": limits.ASSIGNMENTS_MAX}, True)
        elif not (existing and course.starts_on):
            Assignment.objects.bulk_create(added)
            course.starts_on = form.cleaned_data["start"]
            # Weights change the totals that a course already has, so its instructor decides.
            if not existing or form.cleaned_data["uses_weights"]:
                if existing and (before := course.category_weights) != sample.WEIGHTS:
                    change_log.record(staff, change_log.WEIGHTS, before or None, sample.WEIGHTS)
                course.category_weights = sample.WEIGHTS
            course.save(update_fields=["starts_on", "category_weights"])
            flash.add(
                request,
                gettext(
                    "Your plan is ready. Check the weights and the dates of the two exams. Each exam has a room code. Their sample tasks are public, so replace them with your own."
                ),
            )
            due_dates = [each.due_at for each in added if each.due_at]
            if max(due_dates) < dates.now():
                message = gettext(
                    "All %(n)s due dates are in the past. Is the year right? To fix it, open “Shift weeks” and move all dates from week 1. A year is 52 weeks."
                )
                flash.add(request, message % {"n": len(due_dates)}, is_error=True)
            else:
                _warn_if_past(request, due_dates)
    return redirect(f"{course.url}/assignments")


def _warn_if_past(request: HttpRequest, due_dates: Iterable[datetime | None]) -> None:
    if count := sum(each < dates.now() for each in due_dates if each):
        message = ngettext(
            "%(n)s due date is in the past. Students who haven’t started that work get 0 points for it.",
            "%(n)s due dates are in the past. Students who haven’t started that work get 0 points for it.",
            count,
        )
        flash.add(request, message % {"n": count}, is_error=True)


def _render(
    request: HttpRequest, staff: Staff, grid: Grid, start: StartForm | None = None
) -> HttpResponse:
    start = start or StartForm(has_weights=bool(staff.course.category_weights))
    # After a refused or canceled save, the page describes the weights that were entered.
    weights = grid.weights.weights if grid.weights.is_bound else staff.course.category_weights
    assignments = [row.assignment for row in grid.rows]
    used = set(map(categories.category_of, assignments))
    public = {name for name, task in all_tasks().items() if task.definition.listed}
    context = {
        "tab": "assignments",
        "grid": grid,
        "start": start,
        "shown_weights": weights,
        "deleted": staff.course.all_assignments.filter(deleted_at__gt=trash.cutoff()),
        "sample_weeks": sample.WEEKS,
        "sample_weights": sample.WEIGHTS,
        "unweighted": [categories.label(name) for name in sorted(used - set(weights)) if weights],
        "unused": [
            categories.label(name) for name in weights if name not in {*used, categories.ATTENDANCE}
        ],
        "reuse_warnings": [
            warning
            for each in assignments
            if each.kind == EXAM and (warning := reuse.describe_reuse(each, assignments))
        ],
        "public_exams": [
            each for each in assignments if each.kind == EXAM and public & set(each.items)
        ],
    }
    status = 400 if grid.has_errors() or start.errors else 200
    return render_staff_page(request, staff, "plan.html", context, status)
