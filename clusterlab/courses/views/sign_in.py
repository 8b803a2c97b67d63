"""Views for joining a course, signing in and signing out."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import TOO_MANY, TooManyAttempts, attempt, try_consume
from clusterlab.courses import limits
from clusterlab.courses.access import explain_departure, refusal_page, signed_in_students
from clusterlab.courses.models import Course, Student
from clusterlab.courses.roster import sign_in
from clusterlab.courses.roster.enrollment import JoinForm
from clusterlab.courses.views.pages import absolute_url
from clusterlab.runtime.models import ID_PATTERN


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def sign_in_page(request: HttpRequest, secret: str) -> HttpResponse:
    """Sign in with a personal link. Only a POST does so, because mail scanners open links."""
    try:
        student = _find(request, Student.objects.select_related("course"), "secret", secret)
    except TooManyAttempts as limit:
        return _too_many_page(request, limit)
    if student is None:
        message = gettext(
            "This sign-in link doesn’t work. Check that you copied all of it. If it still doesn’t work, ask your instructor for a new one."
        )
        return refusal_page(request, message, 404)
    course = student.course
    if student.dropped_at or course.deleted_at:
        context = {"message": explain_departure(student)}
        return render(request, "courses/former_student.html", context, status=404)
    if sign_in.is_staff_browser(request, course.id):
        return _staff_page(request, course)
    current = signed_in_students(request).filter(course=course).first()
    response = redirect(f"/courses/{course.id}")
    if current == student:
        course.students.filter(pk=student.pk, has_new_link=True).update(has_new_link=False)
        return response
    if request.method == "POST":
        token = sign_in.sign_in(request, student, "keep_progress" in request.POST)
        return visitors.set_person_cookie(response, token)
    context = {"course": course, "student": student, "current": current}
    return render(request, "courses/sign_in.html", context | progress_context(request, student))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def join(request: HttpRequest, join_secret: str) -> HttpResponse:
    """Add a student through the shared link, and show them their personal link."""
    try:
        course = _find(request, Course.active.all(), "join_secret", join_secret)
    except TooManyAttempts as limit:
        return _too_many_page(request, limit)
    if course is None:
        message = gettext(
            "This join link doesn’t work. Check that you copied all of it. If it still doesn’t work, ask your instructor for a new one."
        )
        return refusal_page(request, message, 404)
    if sign_in.is_staff_browser(request, course.id):
        return _staff_page(request, course)
    current = signed_in_students(request).filter(course=course).first()
    if not course.is_open:
        message = gettext(
            "This course isn’t accepting new students. If you’ve already joined, open your personal sign-in link. Otherwise, ask your instructor."
        )
        return refusal_page(request, message, 403, f"/courses/{course.id}" if current else "/")
    form, status = JoinForm(course, request.POST if request.method == "POST" else None), 200
    if form.is_bound:
        status = 400
        if not try_consume(request, f"enroll-{course.id}", limits.JOINS_PER_HOUR):
            status = TOO_MANY
            message = gettext(
                "Too many people have tried to join from your network. Try again in an hour, or use another network."
            )
            form.add_error(None, message)
        elif form.is_valid() and (student := form.save(current)):
            return _welcome(request, student)
    context = {"course": course, "form": form, "current": current}
    context |= progress_context(request, Student(course=course))
    return render(request, "courses/join.html", context, status=status)


def _welcome(request: HttpRequest, student: Student) -> HttpResponse:
    token = sign_in.sign_in(request, student, "keep_progress" in request.POST)
    # The header must name this student, not the browser's previous user.
    request.COOKIES[visitors.COOKIE] = token
    link = absolute_url(request, reverse("course-sign-in", args=[student.secret]))
    context = {"course": student.course, "student": student, "link": link}
    return visitors.set_person_cookie(render(request, "courses/joined.html", context), token)


def _find(request: HttpRequest, rows: QuerySet[Any], field: str, secret: str) -> Any:
    """Return the row with a secret, or None. Only wrong secrets count toward the rate limit."""
    found = rows.filter(**{field: secret}) if ID_PATTERN.fullmatch(secret) else rows.none()
    return attempt(request, "course-link", limits.WRONG_LINKS_PER_HOUR, found.first)


def progress_context(request: HttpRequest, student: Student) -> dict[str, Any]:
    """Return the context for the checkbox that brings a browser's progress along."""
    person = visitors.get_person(request)
    if person is None or not sign_in.can_keep_progress(request, student):
        return {}
    counts = [
        (person.runs, gettext("1 lesson"), gettext("%(count)d lessons")),
        (person.labs.filter(lesson=""), gettext("1 lab"), gettext("%(count)d labs")),
        (person.attempts, gettext("1 practice session"), gettext("%(count)d practice sessions")),
        (person.classes, gettext("1 class"), gettext("%(count)d classes")),
        (person.enrollments, gettext("1 other course"), gettext("%(count)d other courses")),
    ]
    parts = [
        one if count == 1 else many % {"count": count}
        for rows, one, many in counts
        if (count := rows.count())
    ]
    is_checked = sign_in.keeps_progress_by_default(request, student)
    return {
        "progress": ", ".join(parts),
        "owner": signed_in_students(request).first(),
        "keeps_progress": "keep_progress" in request.POST if request.POST else is_checked,
    }


def _staff_page(request: HttpRequest, course: Course) -> HttpResponse:
    message = gettext(
        "This link is for students, and you’re on this course’s staff, so your work can’t count toward a grade. To see what students see, open the join link in a private window."
    )
    return refusal_page(request, message, 403, course.url)


def _too_many_page(request: HttpRequest, limit: TooManyAttempts) -> HttpResponse:
    message = gettext(
        "Too many invalid links were opened from your network. Try again in %(minutes)d min, or use another network."
    )
    return refusal_page(request, message % {"minutes": limit.minutes}, TOO_MANY)
