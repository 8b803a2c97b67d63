"""Template tags for the home page and Your progress: the week, and the jobs in their course."""

from typing import Any

from django import template
from django.http import HttpRequest
from django.utils.translation import get_language

from clusterlab.accounts import visitors
from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks import registry
from clusterlab.labs.first_frame import load_frame
from clusterlab.series import next_steps, progress
from clusterlab.series.catalog import SHOP_JOBS, WEEK

register = template.Library()


@register.simple_tag
def list_passed_jobs(request: HttpRequest) -> set[str]:
    """Return the names of the jobs that the visitor has passed."""
    return progress.list_won(visitors.get_person(request), SHOP_JOBS)


@register.simple_tag
def count_jobs(request: HttpRequest) -> dict[str, int]:
    """Return the `count` of jobs that the visitor has passed, and the `total`."""
    return {"count": len(list_passed_jobs(request)), "total": len(SHOP_JOB_NAMES)}


@register.inclusion_tag("practice/job_card.html")
def job_card(name: str, passed: set[str]) -> dict[str, Any]:
    """Return the context for the card that ends a part of the second course."""
    task = registry.find_shop_job(name)
    return {
        "task": task,
        "text": task and task.texts[get_language()],
        "is_solved": name in passed,
        "has_own_shop": not passed.isdisjoint(SHOP_JOB_NAMES[: SHOP_JOB_NAMES.index(name)]),
    }


@register.simple_tag
def describe_week(request: HttpRequest) -> dict[str, Any]:
    """Return the visitor's week, and the worker that a newcomer's main button powers off."""
    place = next_steps.Place(visitors.get_person(request), WEEK)
    week = next_steps.describe_week(place)
    return week | {"won": len(place.won), "weak_spot": load_frame().weak_spot}
