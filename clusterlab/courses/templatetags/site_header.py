"""Template tags for the header of every page. They're in this app because the header names course students."""

from typing import Any

from django import template
from django.http import HttpRequest

from clusterlab.accounts import visitors
from clusterlab.courses import access

register = template.Library()

SECTIONS = {
    "learn": ("", "week", "lesson", "learned", "review", "course", "courses"),
    "practice": ("tasks", "on-call"),
    "lab": ("lab", "gallery"),
    "teach": ("teach",),
}
"""The first path segments of each section's pages."""
HELP_PAGES = {
    "/week": "week.md",
    "/lesson/": "course.md",
    "/review": "course.md#coming-back",
    "/lab/": "lab.md",
    "/on-call": "on-call.md",
    "/replay": "replays.md",
    "/tasks": "practice.md",
    "/teach/tasks": "tasks.md",
    "/teach/courses": "teaching-a-course.md",
    "/lti/": "lti.md",
    "/teach": "teaching.md",
}
"""The manual's page about each part of the site. The first prefix that matches a path wins."""


@register.filter
def help_page(path: str) -> str:
    """Return the manual's page about a path, or an empty string for its index."""
    return next((page for prefix, page in HELP_PAGES.items() if path.startswith(prefix)), "")


@register.filter
def section(path: str) -> str:
    """Return the section of the site that a path belongs to, if any."""
    first = path.removeprefix("/").partition("/")[0]
    return next((name for name, segments in SECTIONS.items() if first in segments), "")


@register.inclusion_tag("account.html")
def account(request: HttpRequest | str) -> dict[str, Any]:
    """Return the signed-in instructor, or else the signed-in student. An error page may have no request."""
    if not hasattr(request, "user"):
        return {}
    if request.user.is_authenticated:
        return {"instructor": request.user.get_full_name() or request.user.get_username()}
    return {
        "student": access.signed_in_students(request).order_by("-course__created_at").first(),
        "ends_with_browser": visitors.ends_with_browser(request),
    }
