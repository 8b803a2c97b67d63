"""Finds the link that a request to one of a lab's URLs came with."""

from django.http import Http404, HttpRequest

from clusterlab.runtime.models import Link


def get_link_or_404(request: HttpRequest, lab_id: str) -> Link:
    """Return the lab's link whose secret is in the query string. A request looks it up once."""
    if not hasattr(request, "lab_link"):
        request.lab_link = Link.find(lab_id, request.GET.get("k", ""))
    link: Link | None = request.lab_link
    if link is None:
        raise Http404
    return link
