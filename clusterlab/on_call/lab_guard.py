"""Middleware that closes every route under /lab/ID to an alert's lab, until its learner has answered.

Those routes would show the cause, or move the lab where the investigation can't follow it.
"""

from collections.abc import Callable

from django.db.models import Q, QuerySet
from django.dispatch import receiver
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext

from clusterlab.labs import results
from clusterlab.labs.caching import disable_caching
from clusterlab.labs.dark_frames import check_dark
from clusterlab.labs.views import check_graded
from clusterlab.on_call.models import Investigation
from clusterlab.runtime.models import ID_PATTERN, Link


def _opened_by(secret: str) -> QuerySet[Investigation]:
    """An instructor who visits the lab has a private link, which doesn't count."""
    return Investigation.objects.filter(
        link__lab__links__secret=secret, link__lab__links__is_private=False
    )


class LabGuard:
    """Goes by a route's parameters, so a new route is closed too."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Pass the request on. Its route isn't known until `process_view`."""
        return self.get_response(request)

    def process_view(self, request: HttpRequest, *view: object) -> HttpResponse | None:
        """Return a refusal, or None to run the view. The lab's page leads to the alert's page instead."""
        route, secret = request.resolver_match, request.GET.get("k", "")
        if "lab_id" not in route.kwargs or not ID_PATTERN.fullmatch(secret):
            return None
        # An assignment may withhold the cause after the answer, and its results page can reopen the cluster.
        closed = _opened_by(secret).filter(Q(ended_at=None) | Q(task__isnull=False))
        id = closed.values_list("pk", flat=True).first()
        if id is None:
            return None
        if route.url_name == "lab":
            return disable_caching(redirect("investigation", id))
        text = gettext("This isn’t available until you’ve explained the alert.")
        return disable_caching(results.refuse(text, 409))


@receiver([check_dark, check_graded])
def is_alert(link: Link, **_: object) -> bool:
    """Return whether a link opens an alert's lab. Even after the answer, it stays dark, and Start over can't replace it."""
    return bool(_opened_by(link.secret).exists())
