"""Template tags for the home page and Your progress: a running exam, the solved tasks and the results."""

from typing import Any

from django import template
from django.http import HttpRequest

from clusterlab.accounts import visitors
from clusterlab.content.tasks import registry
from clusterlab.practice import attempts, history
from clusterlab.practice.catalog_views import describe_results, describe_running
from clusterlab.practice.kinds import kind_for

register = template.Library()


@register.inclusion_tag("practice/running.html")
def running_attempt(request: HttpRequest) -> dict[str, Any]:
    """Return the context for a banner that links to the visitor's timed attempt."""
    attempt = attempts.running_exam(visitors.get_person(request))
    return {"running": [describe_running(attempt)] if attempt else []}


@register.simple_tag
def is_in_exam(request: HttpRequest) -> bool:
    """Return whether the visitor is taking an exam, which closes most of what the home page would offer."""
    return attempts.running_exam(visitors.get_person(request)) is not None


@register.simple_tag
def count_solved(request: HttpRequest) -> dict[str, int]:
    """Return the `count` of tasks in which the visitor earned every point, and the `total`."""
    person = visitors.get_person(request)
    best = history.best_scores(person) if person else {}
    solved = {name for name, (points, most) in best.items() if points == most}
    names = {n for n, task in registry.listed_tasks().items() if kind_for(task).is_in_practice}
    return {"count": len(names & solved), "total": len(names)}


@register.inclusion_tag("practice/past_results.html")
def past_results(request: HttpRequest) -> dict[str, Any]:
    """Return the context for the visitor's results, which an exam closes."""
    person = visitors.get_person(request)
    return describe_results(person) if person and not attempts.running_exam(person) else {}
