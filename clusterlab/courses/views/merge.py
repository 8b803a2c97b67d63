"""The page that previews and merges two roster entries."""

from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods

from clusterlab.classroom.views import flash
from clusterlab.courses.access import for_instructors
from clusterlab.courses.lifecycle import merge
from clusterlab.courses.models import Staff
from clusterlab.courses.roster import names, student_ids
from clusterlab.courses.views.pages import render_staff_page


@require_http_methods(["GET", "HEAD", "POST"])
@for_instructors
def merge_students(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Ask which entry duplicates this student, show what merging would do, and merge once that's confirmed."""
    roster = staff.course.all_students.defer("lms_columns")
    student = get_object_or_404(roster, pk=student_id)
    url, key = f"{staff.course.url}/people/{student.pk}", names.name_key(student.name)
    others = sorted(
        roster.exclude(pk=student.pk), key=lambda each: names.name_key(each.name) != key
    )
    chosen = (request.POST or request.GET).get("duplicate")
    duplicate = next((each for each in others if str(each.pk) == chosen), None)
    context: dict[str, Any] = {
        "tab": "people",
        "url": url,
        "student": student,
        "others": others,
        "duplicate": duplicate,
    }
    try:
        if request.method == "POST":
            # After a double click, the duplicate is already gone.
            if duplicate:
                merge.merge(staff, student.pk, duplicate.pk)
                flash.add(
                    request,
                    gettext("The entries were merged. Send the student the sign-in link below."),
                )
            return redirect(url)
        if duplicate:
            ids = {student_ids.id_key(each.school_id) for each in (student, duplicate)}
            context |= {
                "has_different_ids": len(ids - {""}) > 1,
                "pair": (student, duplicate),
                "outcomes": merge.preview(staff, student, duplicate),
            }
    except ValidationError as error:
        context["problem"] = error.message
    return render_staff_page(
        request, staff, "merge.html", context, 409 if "problem" in context else 200
    )
