"""Cache headers for personalized pages."""

from django.http import HttpResponse


def disable_caching(response: HttpResponse) -> HttpResponse:
    """Mark a personalized response as `no-store`."""
    response["Cache-Control"] = "no-store"
    return response
