"""View decorators that decide who may open a course's pages.

Anyone outside a course gets a 404, so that a URL doesn't reveal that the course exists.
"""

from collections.abc import Callable
from datetime import timedelta
from functools import wraps
from typing import Any

from django.contrib.auth.decorators import login_required
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext
from django.views.decorators.cache import never_cache

from clusterlab.accounts import visitors
from clusterlab.accounts.models import hash_token
from clusterlab.classroom.views.pages import extend_session
from clusterlab.courses import dates, limits
from clusterlab.courses.models import Course, EndedSignIn, Staff, Student

View = Callable[..., HttpResponse]


def signed_in_students(request: HttpRequest) -> QuerySet[Student]:
    """Return the students that a browser is signed in as: one for each of its courses."""
    token = request.COOKIES.get(visitors.COOKIE, "")
    students = Student.active.select_related("course", "person").exclude(person=None)
    return students.filter(sign_ins__token=hash_token(token)) if token else students.none()


def former_student(request: HttpRequest, course_id: str) -> Student | None:
    """Return who a browser would be signed in as, if they hadn't been dropped or their course deleted."""
    digest = hash_token(request.COOKIES.get(visitors.COOKIE, ""))
    students = Student.objects.filter(course=course_id, sign_ins__token=digest)
    return students.exclude(dropped_at=None, course__deleted_at=None).first()


def explain_departure(former: Student) -> str:
    """Return why a former student can't open their course."""
    if former.dropped_at:
        return str(
            gettext(
                "You’re no longer enrolled in this course. If that’s a mistake, contact your instructor."
            )
        )
    return str(gettext("This course was deleted. If that’s a mistake, contact your instructor."))


def explain_sign_outs(request: HttpRequest) -> dict[str, str]:
    """Return why a browser was signed out of its courses, by course ID."""
    token = request.COOKIES.get(visitors.COOKIE)
    if not token:
        return {}
    reasons = {
        EndedSignIn.REISSUED: gettext(
            "You were signed out of “%(title)s” because your instructor replaced your sign-in link. Your work is saved. To get back to it, ask for the new link, or open the course from your LMS."
        ),
        EndedSignIn.DROPPED: gettext(
            "You were signed out of “%(title)s” because your LMS no longer lists you as a student. If that’s a mistake, contact your instructor."
        ),
    }
    since = dates.now() - timedelta(days=limits.SIGN_OUT_NOTICE_DAYS)
    ended = EndedSignIn.objects.filter(token=hash_token(token), at__gt=since)
    rows = ended.values_list("student__course", "student__course__title", "reason")
    return {course: reasons[reason] % {"title": title} for course, title, reason in rows}


def for_staff(view: View) -> View:
    """Allow a course's instructors and assistants. The view gets their Staff row instead of `course_id`."""

    @wraps(view)
    def check(request: HttpRequest, course_id: str, **more: Any) -> HttpResponse:
        roles = Staff.objects.select_related("course", "user")
        staff = roles.filter(course=course_id, user=request.user, course__deleted_at=None).first()
        if staff is None:
            message = gettext(
                "You can’t open this course. It may have been deleted, or your account isn’t on its staff. Ask one of its instructors for an invitation."
            )
            return refusal_page(request, message, 404, "/teach/courses")
        if staff.course.active_at < dates.now() - timedelta(days=1):
            staff.course.active_at = dates.now()
            Course.objects.filter(id=course_id).update(active_at=staff.course.active_at)
            extend_session(request)
        return view(request, staff, **more)

    return never_cache(login_required(check))


def for_instructors(view: View) -> View:
    """Like `for_staff`, but refuse assistants."""

    @wraps(view)
    def check(request: HttpRequest, staff: Staff, **more: Any) -> HttpResponse:
        if staff.is_instructor:
            return view(request, staff, **more)
        message = gettext("Only this course’s instructors can do that.")
        return refusal_page(request, message, 403, staff.course.url)

    return for_staff(check)


def for_students(view: View) -> View:
    """Allow a course's signed-in students. The view gets their Student row instead of `course_id`."""

    @wraps(view)
    def check(request: HttpRequest, course_id: str, **more: Any) -> HttpResponse:
        student = signed_in_students(request).filter(course=course_id).first()
        if student is not None:
            return view(request, student, **more)
        if former := former_student(request, course_id):
            return render(
                request,
                "courses/former_student.html",
                {"former": former, "message": explain_departure(former), "can_download": True},
                status=404,
            )
        message = explain_sign_outs(request).get(course_id) or gettext(
            "You aren’t signed in to this course in this browser. Open your personal sign-in link, or ask your instructor for a new one."
        )
        return refusal_page(request, message, 404)

    return never_cache(check)


def refusal_page(request: HttpRequest, message: str, status: int, back: str = "/") -> HttpResponse:
    """Return a page that explains why a request was refused."""
    context = {"message": message, "back": back}
    return render(request, "courses/refusal.html", context, status=status)
