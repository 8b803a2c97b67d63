"""Middleware that closes the routes that would explain what's wrong in the lab of a protected task."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render

from clusterlab.content.tasks.survival import rules_of
from clusterlab.labs.caching import disable_caching
from clusterlab.practice.actions import Refusal, require_unprotected
from clusterlab.practice.models import AttemptTask
from clusterlab.runtime.models import ID_PATTERN, Link

FREE_LAB_ROUTES = ("lab", "what-if")
CHAOS_TEST = ("chaos-test", "chaos-recording")
TRACES = ("trace", "why", "rematch")
"""These replay a lab's history to explain it."""


def _opens_task(secret: str) -> bool:
    """Rule out most labs with one small query, because a whole class may be polling its chaos tests."""
    if not ID_PATTERN.fullmatch(secret):
        return False
    return bool(AttemptTask.objects.filter(lab__links__secret=secret).exists())


class HomeworkGuard:
    """Applies the rules of the learner who started the task, even if someone else opens the link."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Pass the request on. Its route isn't known until `process_view`."""
        return self.get_response(request)

    def process_view(self, request: HttpRequest, *view: object) -> HttpResponse | None:
        """Return a refusal, or None to run the view."""
        route = request.resolver_match
        if route.url_name not in (*FREE_LAB_ROUTES, *CHAOS_TEST, *TRACES):
            return None
        secret = request.GET.get("k", "")
        if not _opens_task(secret):
            return None
        link = Link.find(route.kwargs["lab_id"], secret)
        try:
            for row in AttemptTask.objects.filter(lab=link.lab_id) if link else ():
                # A survival challenge is graded by its chaos test.
                if route.url_name not in CHAOS_TEST or rules_of(row.task.definition) is None:
                    require_unprotected(row)
        except Refusal as refusal:
            if route.url_name not in FREE_LAB_ROUTES:
                return disable_caching(JsonResponse({"error": str(refusal)}, status=refusal.status))
            page = render(request, "task_refusal.html", {"message": refusal}, status=refusal.status)
            return disable_caching(page)
        return None
