"""Template tags for the header of every page. They're in this app because the header names course students."""

from typing import Any

from django import template
from django.http import HttpRequest

from clusterlab.courses import access

register = template.Library()

SECTIONS = {
    "learn": ("", "lesson", "learned", "course", "courses"),
    "practice": ("tasks",),
    "lab": ("lab", "gallery"),
    "teach": ("teach",),
}
"""The first path segments of each section's pages."""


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
    return {"student": access.signed_in_students(request).order_by("-course__created_at").first()}
