"""What an exam does to a route. Every route is declared as `RULE.path(...)`, and practice/exam_guard.py enforces it."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from django import urls
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.translation import gettext, gettext_noop


@dataclass(frozen=True)
class ExamRule:
    """Which of a route's requests an exam closes, and what their sender gets."""

    closes: Callable[[HttpRequest], bool]
    """Returns whether every exam closes a request."""
    is_lesson: bool = False
    """Whether an exam that closes lessons closes the route's other requests too."""
    refuse: Callable[[bool], HttpResponse] | None = None
    """Given whether the exam closes lessons, returns the refusal. The default is a page that leads back to the exam."""

    def path(self, *args: Any, **options: Any) -> urls.URLPattern:
        """Return a route with this rule. The arguments are those of Django's `path`."""
        route = urls.path(*args, **options)
        route.exam_rule = self
        return route

    def with_error(self, message: str) -> ExamRule:
        """Return the same rule for a route that returns JSON. The message is translated for each request."""
        return replace(self, refuse=lambda _: JsonResponse({"error": gettext(message)}, status=409))


OPEN = ExamRule(lambda _: False)
CLOSED = ExamRule(lambda _: True)
CLOSED_GET = ExamRule(lambda request: request.method != "POST")
CLOSED_POST = ExamRule(lambda request: request.method == "POST")
LESSON = replace(OPEN, is_lesson=True)
"""Closed only by an exam that closes lessons."""
IN_VIEW = replace(OPEN)
"""The view or consumer closes a part of what it serves, because only it can tell which."""

TRACE = CLOSED.with_error(gettext_noop("Traces aren’t available during an exam."))
NOTES = CLOSED.with_error(gettext_noop("Your cheat sheet isn’t available during an exam."))
ON_CALL = CLOSED.with_error(gettext_noop("On call isn’t available during an exam."))
REVIEW = CLOSED_POST.with_error(gettext_noop("Reviews aren’t available during an exam."))


def rule_of(route: urls.URLPattern) -> ExamRule | None:
    """Return the rule that a route declares."""
    return getattr(route, "exam_rule", None)
