"""Template filters for course pages."""

from datetime import datetime

from django import template

from clusterlab.courses import dates
from clusterlab.courses.grades import categories, scoring
from clusterlab.courses.lifecycle import trash
from clusterlab.courses.models import Course

register = template.Library()
register.filter("points", scoring.format_points)
register.filter("percent", scoring.format_percent)
register.filter("category_label", categories.label)
register.filter("weights", categories.describe_weights)
register.filter("expiry", trash.expiry)
register.filter("running_exams", lambda item: trash.running_exams(item).count())


@register.filter
def day_in(moment: datetime, course: Course) -> str:
    """Format a date in a course's time zone."""
    return dates.format_day(moment, course.zone)


@register.filter
def time_in(moment: datetime, course: Course) -> str:
    """Format a date and time in a course's time zone."""
    return dates.format_time(moment, course.zone)
