"""Template tag that reminds a learner of a drill or an exam whose clock is running."""

from typing import Any

from django import template
from django.http import HttpRequest

from clusterlab.accounts import visitors
from clusterlab.practice import attempts
from clusterlab.practice.catalog_views import describe_running

register = template.Library()


@register.inclusion_tag("practice/running.html")
def running_attempt(request: HttpRequest) -> dict[str, Any]:
    """Return the context for a banner that links to the visitor's timed attempt."""
    attempt = attempts.running_attempt(visitors.get_person(request))
    return {"running": [describe_running(attempt)] if attempt else []}
