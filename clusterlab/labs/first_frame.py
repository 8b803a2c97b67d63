"""The frame that the week starts with, which the home page shows until a click opens its lab."""

from functools import cache
from typing import NamedTuple

import msgspec
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from clusterlab.content.tasks.sandbox import prepare_lab
from clusterlab.content.week import registry
from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from clusterlab.runtime.storage import build_cache
from simulation.kernel.records import Json
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Snapshot

WEAKEST_APP = "pay"


class FirstFrame(NamedTuple):
    """Saturday's shop, before anything has gone wrong."""

    content: bytes
    """The frame as JSON."""
    weak_spot: str
    """The worker whose loss stops payments."""
    snapshot: Snapshot
    """The lab that the frame shows."""
    at: int


@require_safe
def first_frame(request: HttpRequest) -> HttpResponse:
    """Return the frame's time and tables."""
    return HttpResponse(load_frame().content, content_type="application/json")


@cache
def load_frame() -> FirstFrame:
    """Return the frame."""
    return build_cache.load_or_build("first-frame", _build_frame, registry.WEEK_DIR)


def take_frame(lab: Lab) -> Json:
    """Return a lab's time and tables."""
    return {"at": lab.now, "tables": FrameFolder(lab).snapshot()}


def _build_frame() -> FirstFrame:
    task = registry.build_task(registry.all_days()[0])
    genesis = Genesis(DEFAULT_SEED, task.definition.lab.scenario, task.scenario, CREATED_AT)
    lab = prepare_lab(task, Snapshot.take_uncompressed(Lab.create(genesis)))
    snapshot, frame = Snapshot.take(lab), take_frame(lab)
    pods = frame["tables"]["pod"].values()
    weak_spot = next(each["node"] for each in pods if each["app"] == WEAKEST_APP)
    return FirstFrame(msgspec.json.encode(frame), weak_spot, snapshot, lab.now)
