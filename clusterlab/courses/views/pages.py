"""Helpers that the course views share."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from clusterlab.classroom.views import flash, join_url
from clusterlab.courses.models import Staff


def render_staff_page(
    request: HttpRequest, staff: Staff, template: str, context: dict[str, Any], status: int = 200
) -> HttpResponse:
    """Render a page that extends courses/staff_base.html, with dates in the course's time zone."""
    course = staff.course
    shared = {"staff": staff, "course": course, "student_count": course.students.count()}
    with timezone.override(course.zone):
        context = shared | {"flash": flash.take(request)} | context
        return render(request, f"courses/{template}", context, status=status)


def absolute_url(request: HttpRequest, path: str) -> str:
    """Return a link that works on other people's devices."""
    site = join_url.site_url(request)
    return f"{site}{path}" if site else str(request.build_absolute_uri(path))
