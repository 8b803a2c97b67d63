"""The pages that preview and import a roster."""

from collections import Counter
from typing import Any

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods

from clusterlab.classroom.views import flash
from clusterlab.courses import limits
from clusterlab.courses.access import for_instructors
from clusterlab.courses.models import Staff
from clusterlab.courses.roster import csv_file, importer
from clusterlab.courses.roster.entries import Entry, Roster, read_roster
from clusterlab.courses.roster.forms import labels
from clusterlab.courses.views.pages import render_staff_page


class ImportForm(forms.Form):
    """A roster as a file or as pasted text."""

    roster: Roster

    def __init__(self, *data: Any) -> None:
        super().__init__(*data)
        self.fields["file"] = forms.FileField(
            label=gettext("CSV file"),
            help_text=gettext("From Excel, Google Sheets, Moodle or Canvas. Up to 2 MB."),
            required=False,
            allow_empty_file=True,
        )
        self.fields["text"] = forms.Field(
            label=gettext("Or paste the list"),
            help_text=gettext("Copy the cells from a spreadsheet, or type one student per line."),
            required=False,
            widget=forms.Textarea({"rows": 8, "spellcheck": "false", "wrap": "off"}),
        )

    def clean(self) -> None:
        """Read the file if there is one, and otherwise the text."""
        file, text = self.cleaned_data.get("file"), self.cleaned_data["text"]
        if not file and not text:
            raise ValidationError({"file": gettext("Choose a file, or paste the list below.")})
        try:
            self.roster = read_roster(csv_file.decode(file.read()) if file else text)
        except ValidationError as error:
            self.add_error("file" if file else "text", error)


@require_http_methods(["GET", "HEAD", "POST"])
@for_instructors
def import_roster(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Ask for a roster, show what importing it would do, and import it once that's confirmed."""
    if "entries" in request.POST:
        return _confirm(request, staff)
    form = ImportForm(request.POST, request.FILES) if request.method == "POST" else ImportForm()
    context = {"tab": "people", "form": form}
    if form.is_valid():
        context |= _preview(staff, form.roster)
    status = 400 if form.errors else 200
    return render_staff_page(request, staff, "roster_import.html", context, status)


def _salt(staff: Staff) -> str:
    return f"roster-{staff.course_id}"


def _preview(staff: Staff, roster: Roster) -> dict[str, Any]:
    steps = importer.plan_import(staff.course, roster.entries)
    counts = Counter(step.outcome for step in steps)
    shown = []
    for outcome in importer.OUTCOMES:
        # New and unchanged rows are only a sample. Problems and updates need to be read.
        is_sampled = outcome in (importer.NEW, importer.UNCHANGED)
        group = [step for step in steps if step.outcome == outcome]
        shown += group[: limits.PEOPLE_PER_PAGE_MAX] if is_sampled else group
    return {
        "roster": roster,
        "sources": _sources(roster),
        "counts": {outcome: counts[outcome] for outcome in importer.OUTCOMES},
        "ready": counts[importer.NEW] + counts[importer.UPDATED],
        "unverified": len(importer.unverified(steps)),
        "steps": shown,
        "hidden": len(steps) - len(shown),
        # The page carries the rows, so nothing is stored unless the instructor confirms.
        "entries": signing.dumps(roster.entries, salt=_salt(staff), compress=True),
    }


def _sources(roster: Roster) -> dict[str, str]:
    """Return the columns that each detail comes from, by its label."""

    def describe(index: int) -> str:
        if roster.header:
            return f"“{roster.header.cells[index][:60]}”"
        return str(gettext("column %(n)s") % {"n": index + 1})

    columns = roster.columns
    return {
        label: " + ".join(
            describe(columns[part])
            for part in (("name", "first", "last") if field == "name" else (field,))
            if part in columns
        )
        for field, label in labels().items()
    }


def _confirm(request: HttpRequest, staff: Staff) -> HttpResponse:
    try:
        rows = signing.loads(request.POST["entries"], salt=_salt(staff))
    except signing.BadSignature:
        flash.add(request, gettext("That preview is no longer valid. Choose the file again."), True)
        return redirect(request.path)
    entries = [Entry(*row) for row in rows]
    counts = importer.apply_import(staff.course, entries)
    message = gettext(
        "Roster imported: %(new)s added, %(updated)s updated, %(unchanged)s unchanged, %(problem)s skipped."
    )
    flash.add(request, message % counts)
    if "new_links" in request.POST and importer.replace_unverified_links(staff.course, entries):
        message = gettext(
            "The students who joined by link were signed out. Download the sign-in links, and send each student their new link."
        )
        flash.add(request, message)
    return redirect(f"{staff.course.url}/people")
