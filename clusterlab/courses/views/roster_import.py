"""The pages that preview and import a roster, and undo an import."""

from collections import Counter
from typing import Any

from django.core import signing
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods, require_POST

from clusterlab.classroom.views import flash
from clusterlab.courses import limits
from clusterlab.courses.access import for_instructors
from clusterlab.courses.models import Course, Staff
from clusterlab.courses.roster import import_undo, importer
from clusterlab.courses.roster.entries import Entry, Roster
from clusterlab.courses.roster.import_forms import ColumnsForm, ImportForm
from clusterlab.courses.views.pages import render_staff_page


@require_http_methods(["GET", "HEAD", "POST"])
@for_instructors
def import_roster(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Ask for a roster, show what importing it would do, and import it once that's confirmed."""
    if "entries" in request.POST:
        return _confirm(request, staff)
    form = ImportForm(staff, *((request.POST, request.FILES) if request.method == "POST" else ()))
    context = {"tab": "people", "form": form}
    if form.is_valid():
        context |= _preview(staff, form.roster) | {"columns": ColumnsForm(form)}
    status = 400 if form.errors else 200
    return render_staff_page(request, staff, "roster_import.html", context, status)


@require_POST
@for_instructors
def undo_import(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Undo the latest import. The form names it, so that a second click doesn't undo the one before."""
    record = import_undo.undoable(staff.course)
    if record is None or request.POST.get("import") != str(record.pk):
        message = gettext(
            "That import was already undone, has expired, or is no longer the latest one."
        )
        flash.add(request, message, True)
        return redirect(f"{staff.course.url}/people")
    counts = import_undo.undo(staff, record)
    message = gettext("Import undone: %(removed)s removed, %(restored)s restored.")
    flash.add(request, message % counts)
    if counts["kept"]:
        message = gettext(
            "Some students were kept (%(kept)s), because they’ve signed in, have records, or their details have changed since. Check the roster, and drop anyone who doesn’t belong."
        )
        flash.add(request, message % counts)
    return redirect(f"{staff.course.url}/people")


def _salt(staff: Staff) -> str:
    return f"roster-{staff.course_id}"


def _preview(staff: Staff, roster: Roster) -> dict[str, Any]:
    steps = importer.plan_import(staff.course, roster.entries)
    counts = Counter(step.outcome for step in steps)
    # Problems, warnings and updates need to be read. Other rows are only a sample.
    shown = [step for step in steps if step.problem]
    shown += [step for step in steps if step.entry.warning and not step.problem]
    for outcome in (importer.UPDATED, importer.NEW, importer.UNCHANGED):
        group = [step for step in steps if step.outcome == outcome and not step.entry.warning]
        shown += group if outcome == importer.UPDATED else group[: limits.PEOPLE_PER_PAGE_MAX]
    without_id = [step.entry.row for step in steps if not step.problem and not step.entry.school_id]
    return {
        "roster": roster,
        "without_id": without_id if "school_id" in roster.columns else [],
        "lacks_id_column": bool(roster.entries) and "school_id" not in roster.columns,
        "unpadded": importer.find_unpadded(staff.course, steps),
        "has_matches": any(step.student for step in steps),
        "formatted_id": next(iter(roster.formatted_ids.items()), None),
        "counts": {outcome: counts[outcome] for outcome in importer.OUTCOMES},
        "ready": counts[importer.NEW] + counts[importer.UPDATED],
        "unverified": len(importer.unverified(steps)),
        "absent": importer.find_absent(staff.course, steps),
        "steps": shown,
        "hidden": len(steps) - len(shown),
        # The page carries the rows, so nothing is stored unless the instructor confirms.
        "entries": signing.dumps(roster.entries, salt=_salt(staff), compress=True),
    }


def _confirm(request: HttpRequest, staff: Staff) -> HttpResponse:
    try:
        rows = signing.loads(request.POST["entries"], salt=_salt(staff))
    except signing.BadSignature:
        flash.add(request, gettext("That preview is no longer valid. Choose the file again."), True)
        return redirect(request.path)
    entries = [Entry(*row) for row in rows]
    counts = importer.apply_import(staff, entries)
    message = gettext(
        "Roster imported: %(new)s added, %(updated)s updated, %(unchanged)s unchanged, %(problem)s skipped."
    )
    flash.add(request, message % counts)
    if staff.course.is_open and Course.objects.filter(pk=staff.course_id, is_open=False).exists():
        message = gettext(
            "The join link is now off, so only students on the roster can sign in. You can turn it on in Settings."
        )
        flash.add(request, message)
    if "new_links" in request.POST and importer.replace_unverified_links(staff.course, entries):
        message = gettext(
            "The students who joined by link were signed out. Download the sign-in links, and send each student their new link."
        )
        flash.add(request, message)
    return redirect(f"{staff.course.url}/people")
