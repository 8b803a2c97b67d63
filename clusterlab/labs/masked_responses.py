"""Masks a lab's Secrets in the HTTP responses for a view-only link."""

import gzip
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.translation import gettext

from clusterlab.labs.links import get_link_or_404
from clusterlab.runtime.masking.lab_secrets import (
    LabSecrets,
    load_mask,
    load_stored_mask,
    save_mask,
)
from clusterlab.runtime.models import Link
from clusterlab.runtime.storage import archive
from simulation.kernel.meter import TooMuchWork

View = Callable[..., HttpResponse]


def masks_secrets(view: View) -> View:
    """Decorate a view that describes a lab to anyone who has a link to it."""

    @wraps(view)
    def respond(request: HttpRequest, lab_id: str, **more: Any) -> HttpResponse:
        response = view(request, lab_id, **more)
        link = response.status_code == 200 and get_link_or_404(request, lab_id)
        if not link or link.role != Link.VIEWER:
            return response
        if (mask := load_mask(link.lab_id)) is None:
            universe = archive.restore(link.lab).universe
            mask = LabSecrets(universe, load_stored_mask(link.lab)).current_mask()
            save_mask(link.lab_id, mask, replaces=False)
        is_zipped = response.get("Content-Encoding") == "gzip"
        body = gzip.decompress(response.content) if is_zipped else response.content
        try:
            masked = mask.mask_body(body)
        except TooMuchWork:
            text = gettext(
                "This lab has too many Secrets to hide, so a view-only link can’t show this"
            )
            return JsonResponse({"error": text}, status=403)
        if masked != body:
            response.content = gzip.compress(masked) if is_zipped else masked
        return response

    return respond
