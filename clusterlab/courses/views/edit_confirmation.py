"""Asks before an edit harms a running exam, or work that students have started.

The edit is tried in a transaction and judged by its outcome, so no form has to know which of its fields matter.
"""

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from functools import wraps
from typing import NamedTuple

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext, gettext_noop, ngettext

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


class Harm(NamedTuple):
    """What an edit would cost students."""

    exams: set[tuple[str, int]]
    backdated: dict[Assignment, int]
    reduced: list[Assignment]

    def names(self) -> set[str]:
        """Return the words with which a request agrees to all of it."""
        return {
            *(f"{harm}:{pk}" for harm, pk in self.exams),
            *(f"due:{each.pk}" for each in self.backdated),
            *(f"items:{each.pk}" for each in self.reduced),
        }


class UnconfirmedHarm(Exception):
    """An edit was undone. Its argument is the Harm to ask about."""


@contextmanager
def trial_edit(request: HttpRequest, staff: Staff) -> Iterator[None]:
    """Run a block in a transaction, and undo it if it does harm that the instructor has to confirm first."""
    before, stored = exam_terms.load_terms(staff.course), staff.course.assignments.in_bulk()
    with transaction.atomic():
        yield
        edits = [(stored[e.pk], e) for e in staff.course.assignments.filter(pk__in=stored)]
        harm = Harm(
            exam_terms.find_harms(before, exam_terms.load_terms(staff.course)),
            started_work.find_backdated(edits),
            started_work.find_reduced(edits),
        )
        if not harm.names().issubset(request.POST.get(CONFIRMED, "").split()):
            raise UnconfirmedHarm(harm)


def confirms_harmful_edits(view: View) -> View:
    """Respond with a question if a staff view's `trial_edit` is undone."""

    @wraps(view)
    def guarded(request: HttpRequest, staff: Staff, **ids: int) -> HttpResponse:
        try:
            return view(request, staff, **ids)
        except UnconfirmedHarm as error:
            return _ask(request, staff, *error.args)

    return guarded


def _ask(request: HttpRequest, staff: Staff, harm: Harm) -> HttpResponse:
    counts = Counter(kind for kind, _ in harm.exams)
    fields = dict(request.POST.lists()) | {CONFIRMED: [" ".join(sorted(harm.names()))]}
    context = {
        "tab": "assignments",
        "fields": fields.items(),
        "has_running_exams": bool(harm.exams),
        "warnings": [
            *(gettext(WARNINGS[e]) % {"n": counts[e]} for e in WARNINGS if counts[e]),
            *(_describe_backdating(*each) for each in harm.backdated.items()),
            *map(_describe_removal, harm.reduced),
        ],
    }
    return render_staff_page(request, staff, "edit_confirmation.html", context)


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
