"""Explains that a request is too large or has too many files or fields: on a page, or as JSON for a script."""

from collections.abc import Callable

from django.conf import settings
from django.core.exceptions import TooManyFieldsSent, TooManyFilesSent
from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import render
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext
from django.views import defaults

from clusterlab.labs.body_limit import EXCEEDED_LIMIT, limit_for
from clusterlab.labs.caching import disable_caching

KIB, MIB = 1024, 1024 * 1024


class OversizedBodies:
    """Middleware that responds to the requests whose body was dropped by body_limit.py.

    It also compares Content-Length with the limit, for callers that skip ASGI, such as Django's test client.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        dropped_at = getattr(request, "scope", {}).get(EXCEEDED_LIMIT)
        limit = dropped_at or limit_for(request.path)
        length = request.headers.get("Content-Length", "")
        sent = int(length) if length.isdecimal() and len(length) < 16 else None
        if not dropped_at and (sent or 0) <= limit:
            return self.get_response(request)
        size = f"{limit / MIB:g} MiB" if limit >= MIB else f"{limit / KIB:g} KiB"
        message = gettext("The limit here is %(size)s. Try again with a smaller file or less text.")
        # The lesson page reads a reason instead of an error message.
        params = {"size_bytes": sent or limit + 1, "limit_bytes": limit}
        reason = {"key": "message-too-large", "params": params}
        response = _explain(request, message % {"size": size}, refused=reason)
        response["Connection"] = "close"
        return response


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Handle status 400, which is what Django makes of a form with too many files or fields."""
    if isinstance(exception, TooManyFieldsSent):
        message = gettext("A form can have up to %(count)s fields. Try again with fewer items.")
        # The page reads the query string, which may be what has too many.
        request.GET = QueryDict()
        return _explain(request, message % {"count": settings.DATA_UPLOAD_MAX_NUMBER_FIELDS}, 400)
    if not isinstance(exception, TooManyFilesSent):
        return defaults.bad_request(request, exception)
    message = gettext("You can upload up to %(count)s files at a time. Try again with fewer files.")
    return _explain(request, message % {"count": settings.DATA_UPLOAD_MAX_NUMBER_FILES})


def _explain(
    request: HttpRequest, message: str, status: int = 413, **fields: object
) -> HttpResponse:
    if "text/html" not in request.headers.get("Accept", ""):
        return JsonResponse({"error": message, **fields}, status=status)
    referer = request.headers.get("Referer", "")
    back = referer if url_has_allowed_host_and_scheme(referer, request.get_host()) else "/"
    context = {"message": message, "back": back}
    return disable_caching(render(request, "too_large.html", context, status=status))
