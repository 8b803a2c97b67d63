"""Template tags that cover all of a student's courses: what is due, and their sign-in links."""

from typing import Any

from django import template
from django.http import HttpRequest

from clusterlab.accounts import visitors
from clusterlab.accounts.sign_in import has_mail
from clusterlab.courses import access, limits
from clusterlab.courses.assignments import student_summary
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, Student
from clusterlab.courses.views.pages import absolute_url

register = template.Library()


@register.inclusion_tag("courses/due_work.html")
def due_work(request: HttpRequest) -> dict[str, Any]:
    """Return a section for each course that the browser is signed in to."""
    students = access.signed_in_students(request).order_by("-course__created_at")
    return {"sections": [_section(each) for each in students]}


@register.inclusion_tag("courses/signed_out.html")
def signed_out(request: HttpRequest) -> dict[str, Any]:
    """Return a notice for each course that someone else signed this browser out of."""
    return {"notices": access.explain_sign_outs(request).values()}


@register.inclusion_tag("courses/save_links.html")
def save_links(request: HttpRequest) -> dict[str, Any]:
    """Return the links that a student should save, because signing out ends every sign-in."""
    if visitors.ends_with_browser(request):
        return {}
    students, start = access.signed_in_students(request), absolute_url(request, "/signin/")
    return {"links": [(each.course.title, start + each.secret) for each in students]}


@register.inclusion_tag("courses/lost_link_offer.html")
def lost_link_offer(request: HttpRequest, for_staff: bool = False) -> dict[str, Any]:
    """Return the page on which students request their link, if the site can send email."""
    is_useful = has_mail() and (for_staff or not request.user.is_authenticated)
    return {"url": is_useful and absolute_url(request, "/signin"), "for_staff": for_staff}


def _section(student: Student) -> dict[str, Any]:
    due = [
        row
        for row in student_summary.opened_rows(student)
        if row.accepts_work
        and row.grade.state not in (scoring.DONE, scoring.EXCUSED)
        # Homework that is being graded can still have tasks left to do.
        and (row.grade.state, row.assignment.kind) != (scoring.GRADING, EXAM)
    ]
    # A backlog of overdue work must not hide what is due next.
    overdue = sum(row.is_overdue for row in due)
    first = max(0, min(overdue - 2, len(due) - limits.DUE_SHOWN_MAX))
    shown = due[first : first + limits.DUE_SHOWN_MAX]
    return {
        "course": student.course,
        "rows": shown,
        "more": len(due) - len(shown),
        "class_url": student_summary.open_class_url(student),
    }
