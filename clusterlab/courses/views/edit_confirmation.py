"""Asks before an edit harms a running exam, or work that students have started.

The edit is tried in a transaction and judged by its outcome, so no form has to know which of its fields matter.
"""

from collections import Counter
from functools import wraps

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext, gettext_noop, ngettext

from clusterlab.classroom.views import flash
from clusterlab.courses import dates
from clusterlab.courses.access import View
from clusterlab.courses.assignments import exam_terms, started_work
from clusterlab.courses.models import Assignment, Staff
from clusterlab.courses.views.pages import render_staff_page

CONFIRMED = "confirmed_exams"
"""Lists what the instructor agreed to, so that they're asked again if more exams are affected by then."""
WARNINGS = {
    exam_terms.ENDED: gettext_noop(
        "Exams that will be submitted immediately, because their time will be up: %(n)s."
    ),
    exam_terms.SHORTENED: gettext_noop("Exams that will have less time left: %(n)s."),
    exam_terms.CLOSED: gettext_noop(
        "Students who won’t be able to return to the exam’s page until it opens again: %(n)s."
    ),
    exam_terms.LATE: gettext_noop(
        "Exams that will count as late, and lose some or all of their points: %(n)s."
    ),
}


def confirms_harmful_edits(view: View) -> View:
    """Undo a staff view's POST and ask first if it harms students' work. The view may only change the database."""

    @wraps(view)
    def guarded(request: HttpRequest, staff: Staff, **ids: int) -> HttpResponse:
        if request.method != "POST":
            return view(request, staff, **ids)
        before, stored = exam_terms.load_terms(staff.course), staff.course.assignments.in_bulk()
        with transaction.atomic():
            response = view(request, staff, **ids)
            harms = exam_terms.find_harms(before, exam_terms.load_terms(staff.course))
            edits = [(stored[e.pk], e) for e in staff.course.assignments.filter(pk__in=stored)]
            backdated = started_work.find_backdated(edits)
            reduced = started_work.find_reduced(edits)
            names = {f"{harm}:{pk}" for harm, pk in harms} | {f"due:{e.pk}" for e in backdated}
            names |= {f"items:{each.pk}" for each in reduced}
            if names.issubset(request.POST.get(CONFIRMED, "").split()):
                return response
            transaction.set_rollback(True)
        # The view's messages say that the edit was saved.
        flash.take(request)
        counts = Counter(harm for harm, _ in harms)
        fields = dict(request.POST.lists()) | {CONFIRMED: [" ".join(sorted(names))]}
        context = {
            "tab": "assignments",
            "fields": fields.items(),
            "has_running_exams": bool(harms),
            "warnings": [
                *(gettext(WARNINGS[e]) % {"n": counts[e]} for e in WARNINGS if counts[e]),
                *(_describe_backdating(*each) for each in backdated.items()),
                *map(_describe_removal, reduced),
            ],
        }
        return render_staff_page(request, staff, "edit_confirmation.html", context)

    return guarded


def is_canceled(request: HttpRequest) -> bool:
    """Return whether the instructor chose Cancel. The view then shows their edits again, unsaved."""
    return "cancel" in request.POST


def _describe_backdating(assignment: Assignment, started: int) -> str:
    when = dates.format_time(assignment.due_at, assignment.course.zone, has_year=True)
    message = ngettext(
        "“%(title)s” would be due %(when)s, which is in the past. Work done since then could lose its points, and hidden solutions could become visible. %(n)s student has started it.",
        "“%(title)s” would be due %(when)s, which is in the past. Work done since then could lose its points, and hidden solutions could become visible. %(n)s students have started it.",
        started,
    )
    return str(message % {"title": assignment.title, "when": when, "n": started})


def _describe_removal(assignment: Assignment) -> str:
    message = gettext(
        "Students have already worked on something that you’re removing from “%(title)s”, so their grades may change. Their work counts again if you add it back."
    )
    return str(message % {"title": assignment.title})
