"""The frame that every new free lab starts with, which the home page shows without opening a lab."""

from functools import cache

import msgspec
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from clusterlab.runtime.storage import build_cache
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.scenarios import catalogue
from simulation.scenarios.player import CREATED_AT


@require_safe
def first_frame(request: HttpRequest) -> HttpResponse:
    """Return the frame's time and tables."""
    return HttpResponse(load_frame(), content_type="application/json")


@cache
def load_frame() -> bytes:
    """Return the frame as JSON."""
    return build_cache.load_or_build("first-frame", _encode_frame)


def _encode_frame() -> bytes:
    content = catalogue.free_lab_content(catalogue.DEFAULT)
    lab = Lab.create(Genesis(DEFAULT_SEED, catalogue.DEFAULT, content, CREATED_AT))
    return msgspec.json.encode({"at": lab.now, "tables": FrameFolder(lab).snapshot()})
