"""What all authoring views share: only a task's author can reach it, and errors are shown to them."""

from collections.abc import Callable
from functools import wraps

import msgspec
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext

from clusterlab.authoring.models import AuthoredTask
from clusterlab.authoring.storage import AuthoringError
from clusterlab.classroom.views import flash
from clusterlab.labs.caching import disable_caching
from clusterlab.labs.client_json import decode_json
from simulation.kernel.reasons import Refused

View = Callable[..., HttpResponse]


def for_author(view: View) -> View:
    """Require an account, and replace a `task_id` with that account's task."""

    @wraps(view)
    def guarded(request: HttpRequest, task_id: str = "") -> HttpResponse:
        tasks = (
            [get_object_or_404(AuthoredTask, id=task_id, author=request.user)] if task_id else []
        )
        try:
            return disable_caching(view(request, *tasks))
        except AuthoringError as error:
            message, status = str(error), 400
        except Refused:
            message, status = gettext("Too many checks right now. Try again later."), 429
        if request.content_type == "application/json":
            return JsonResponse({"error": message}, status=status)
        flash.add(request, message, is_error=True)
        return redirect("authored-tasks")

    protected: View = login_required(guarded)
    return protected


def read_body[Body](request: HttpRequest, shape: type[Body]) -> Body:
    """Return a request's JSON, or raise AuthoringError."""
    try:
        body: Body = decode_json(request.body, shape)
    except msgspec.DecodeError as error:
        raise AuthoringError(str(error)) from None
    return body
