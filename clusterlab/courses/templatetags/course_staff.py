"""Template tags for the staff section of the People page."""

from django import template
from django.http import HttpRequest

from clusterlab.courses import dates
from clusterlab.courses.models import Course, Invitation, Staff
from clusterlab.courses.views.pages import absolute_url

register = template.Library()


@register.simple_tag
def staff_members(course: Course) -> list[Staff]:
    """Return a course's instructors, followed by its assistants."""
    return list(course.staff.select_related("user").order_by("-role", "id"))


@register.simple_tag
def open_invitations(request: HttpRequest, course: Course) -> list[tuple[Invitation, str]]:
    """Return the invitations that still work, with their links."""
    invitations = course.invitations.filter(expires_at__gt=dates.now()).order_by("id")
    base = absolute_url(request, "/teach/invite/")
    return [(each, base + each.secret) for each in invitations]
