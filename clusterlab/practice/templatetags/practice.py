"""Template tags for the home page: a drill or an exam whose clock is running, and the solved tasks."""

from typing import Any

from django import template
from django.http import HttpRequest

from clusterlab.accounts import visitors
from clusterlab.content.tasks import registry
from clusterlab.practice import attempts, history
from clusterlab.practice.catalog_views import describe_running

register = template.Library()


@register.inclusion_tag("practice/running.html")
def running_attempt(request: HttpRequest) -> dict[str, Any]:
    """Return the context for a banner that links to the visitor's timed attempt."""
    attempt = attempts.running_attempt(visitors.get_person(request))
    return {"running": [describe_running(attempt)] if attempt else []}


@register.simple_tag
def is_in_exam(request: HttpRequest) -> bool:
    """Return whether the visitor is taking an exam, which closes most of what the home page would offer."""
    return attempts.running_exam(visitors.get_person(request)) is not None


@register.simple_tag
def count_solved(request: HttpRequest) -> dict[str, dict[str, int]]:
    """Return the `count` in which the visitor earned every point and the `total`, for `levels` and other `tasks`."""
    person = visitors.get_person(request)
    best = history.best_scores(person) if person else {}
    solved = {name for name, (points, most) in best.items() if points == most}
    # The home page shouldn't wait for all tasks to load if the visitor has never tried one.
    listed = registry.listed_tasks() if best else {}
    levels = {name for name, task in listed.items() if task.definition.survival}
    tasks = {name for name, task in listed.items() if not task.job} - levels
    return {
        kind: {"count": len(names & solved), "total": len(names)}
        for kind, names in (("levels", levels), ("tasks", tasks))
    }
