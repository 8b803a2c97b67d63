"""One-time messages that the session carries across a redirect to an instructor's page."""

from django.http import HttpRequest

KEY = "flash"


def add(request: HttpRequest, text: str, is_error: bool = False) -> None:
    """Show a message on the next page."""
    request.session[KEY] = [*request.session.get(KEY, []), {"text": text, "is_error": is_error}]


def take(request: HttpRequest) -> list[dict[str, object]]:
    """Return the waiting messages, and forget them."""
    return list(request.session.pop(KEY, []))
