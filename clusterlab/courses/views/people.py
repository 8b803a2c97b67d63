"""The People page, and the page of each student on it."""

from collections import Counter

from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.classroom.views import flash, join_url
from clusterlab.courses import change_log, limits
from clusterlab.courses.access import for_instructors, for_staff
from clusterlab.courses.grades import scoring
from clusterlab.courses.lifecycle import removal, trash
from clusterlab.courses.models import Staff, Student
from clusterlab.courses.roster import import_undo, names, revocation
from clusterlab.courses.roster.forms import StudentForm, labels
from clusterlab.courses.roster.importer import course_is_full, lock_roster
from clusterlab.courses.views.edit_confirmation import (
    confirms_harmful_edits,
    is_canceled,
    trial_edit,
)
from clusterlab.courses.views.exports import csv_download
from clusterlab.courses.views.pages import absolute_url, render_staff_page
from clusterlab.courses.views.trash import warn_of_new_exams


@require_safe
@for_staff
def people(request: HttpRequest, staff: Staff) -> HttpResponse:
    """List a course's students and staff, and the ways to add more."""
    search = request.GET.get("q", "").replace("\0", "").strip()[:254]
    roster = staff.course.all_students.select_related("lti_member").defer("lms_columns")
    found = [
        each for each in roster if names.matches(search, each.name, each.school_id, each.email)
    ]
    students = [each for each in found if not each.dropped_at]
    page = Paginator(students, limits.PEOPLE_PER_PAGE_MAX).get_page(request.GET.get("page"))
    counts = Counter(names.name_key(each.name) for each in roster)
    namesakes = {each.pk for each in page if counts[names.name_key(each.name)] > 1}
    context = {"tab": "people", "page": page, "search": search, "namesakes": namesakes}
    context["dropped"] = [each for each in found if each.dropped_at]
    if staff.is_instructor:
        link = absolute_url(request, f"/enroll/{staff.course.join_secret}")
        context["join_link"] = link
        context["last_import"] = last = import_undo.undoable(staff.course)
        context["imported_names"] = import_undo.list_added(last) if last else []
        if join_url.site_url(request):
            context["qr_code"] = join_url.render_qr_code(link)
        else:
            context["lan_hint"] = join_url.lan_setup_hint()
    return render_staff_page(request, staff, "people.html", context)


@require_safe
@for_instructors
def download_links(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Download every student's sign-in link, for a mail merge."""
    links = _reveal_links(request, staff, staff.course.students.all())
    rows = [[each.name, each.school_id, each.email, link] for each, link in links.items()]
    header = [*labels().values(), gettext("Sign-in link")]
    return csv_download(staff.course, "links", [header, *rows], is_for_excel=True)


@require_http_methods(["GET", "HEAD", "POST"])
@for_instructors
def add_student(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Add one student, and then show their page, which has their link."""
    student = Student(course=staff.course)
    form = StudentForm(student, request.POST if request.method == "POST" else None)
    if form.is_bound and _save(staff, form):
        flash.add(request, gettext("Student added. Send them their sign-in link."))
        return redirect(_url(student))
    context = {"tab": "people", "form": form}
    return render_staff_page(request, staff, "add_student.html", context, _status(form))


@require_safe
@for_staff
def student_page(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Show a student's details, link and grades."""
    student = get_object_or_404(staff.course.all_students, pk=student_id)
    return _render_student(request, staff, StudentForm(student))


@require_POST
@for_instructors
@confirms_harmful_edits
def edit_student(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Change a student's details or extra time."""
    student = get_object_or_404(staff.course.all_students, pk=student_id)
    form = StudentForm(student, request.POST)
    with trial_edit(request, staff):
        is_saved = not is_canceled(request) and _save(staff, form)
    if not is_saved:
        return _render_student(request, staff, form)
    flash.add(request, gettext("The student’s details were saved."))
    return redirect(_url(student))


@require_POST
@for_instructors
def reissue_link(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Replace a student's link, which signs them out of the course on every device."""
    student = get_object_or_404(staff.course.all_students, pk=student_id)
    revocation.reissue_links([student])
    change_log.record(staff, change_log.SIGN_IN_LINK, student=student)
    flash.add(request, gettext("The old link no longer works. Send the student the new one."))
    return redirect(_url(student))


@require_POST
@for_instructors
def reissue_all_links(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Replace every student's link."""
    revocation.reissue_links(staff.course.all_students.all())
    change_log.record(staff, change_log.ALL_SIGN_IN_LINKS)
    message = gettext(
        "The old links no longer work. Download the new sign-in links, and send them to your students."
    )
    flash.add(request, message)
    return redirect(f"{staff.course.url}/people")


@require_POST
@for_instructors
def drop_student(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Mark a student as dropped."""
    student = get_object_or_404(staff.course.all_students, pk=student_id)
    if not warn_of_new_exams(request, student):
        trash.drop_student(staff, student)
    return redirect(_url(student))


@require_POST
@for_instructors
def reinstate_student(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Undo a drop."""
    student = get_object_or_404(staff.course.all_students, pk=student_id)
    trash.reinstate_student(staff, student)
    flash.add(request, gettext("The student is back in the course, and their link works again."))
    return redirect(_url(student))


@require_POST
@for_instructors
def remove_student(request: HttpRequest, staff: Staff, student_id: int) -> HttpResponse:
    """Remove a student and their work. A second click finds nobody, and changes nothing."""
    if student := staff.course.all_students.filter(pk=student_id).first():
        if warn_of_new_exams(request, student):
            return redirect(_url(student))
        removal.remove_student(student)
        change_log.record(staff, change_log.REMOVED)
        flash.add(request, gettext("The student’s data was permanently erased."))
    return redirect(f"{staff.course.url}/people")


def _url(student: Student) -> str:
    return f"{student.course.url}/people/{student.pk}"


def _status(form: StudentForm) -> int:
    return 400 if form.errors else 200


@transaction.atomic
def _save(staff: Staff, form: StudentForm) -> bool:
    lock_roster(staff.course)
    student, students = form.student, staff.course.all_students
    if form.is_valid() and not student.pk and students.count() >= limits.STUDENTS_MAX:
        form.add_error("name", course_is_full())
    if form.errors:
        return False
    stored = students.filter(pk=student.pk).values_list("extra_time_percent", flat=True)
    before = stored.first() or 0
    for name, value in form.cleaned_data.items():
        setattr(student, name, value)
    student.save(update_fields=list(form.fields) if student.pk else None)
    if (after := student.extra_time_percent) != before:
        change_log.record(staff, change_log.EXTRA_TIME, before, after, student=student)
    return True


def _reveal_links(
    request: HttpRequest, staff: Staff, students: QuerySet[Student]
) -> dict[Student, str]:
    """Return students' sign-in links, and record that an instructor has seen them."""
    start = absolute_url(request, "/signin/")
    links = {each: start + each.secret for each in students}
    staff.seen_students.add(*links)
    return links


def _render_student(request: HttpRequest, staff: Staff, form: StudentForm) -> HttpResponse:
    student, assignments = form.student, list(staff.course.assignments.all())
    cells = scoring.load_grades(staff.course, assignments, [student])[student.pk]
    grades = list(zip(assignments, cells, strict=True))
    attendance = scoring.load_attendance(staff.course, student).get(student.pk)
    context = {
        "tab": "people",
        "student": student,
        "url": _url(student),
        "grades": grades,
        "subtotals": scoring.subtotals(staff.course, grades, attendance),
        "total": scoring.total_percent(assignments, cells, attendance),
    }
    if staff.is_instructor:
        links = _reveal_links(request, staff, staff.course.students.filter(pk=student.pk))
        context |= {"form": form, "link": links.get(student)}
    return render_staff_page(request, staff, "person.html", context, _status(form))
