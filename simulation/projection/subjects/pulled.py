"""The `pulled` table: each image that the apps use, how it was built, and the nodes that have it."""

import re

from simulation.containers import registry
from simulation.containers.images.profiles import parse_reference
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.machines.engine_state import HistoryEntry, Image
from simulation.projection.deltas import Rows
from simulation.projection.servers import layer_row
from simulation.projection.subjects.parts import shorten, truncate_list, user_objects

BUILDER_WORDS = re.compile(r"/bin/sh -c | # buildkit$")
"""What an image's history adds to the instructions that were written."""


def read(world: World) -> Rows:
    """Return the images of the oldest pods, by the names that those pods give them."""
    pods = user_objects(world.store.list(Pod))
    names = sorted({each.image for pod in pods for each in pod.spec.containers})
    rows: Rows = {}
    for name in names:
        reference = parse_reference(name)
        image = reference and registry.resolve_image(world, reference)
        holders = (
            machine.name
            for machine in world.machines.values()
            if reference and reference.name in machine.images
        )
        rows[name] = {
            "layers": [layer_row(each) for each in truncate_list(image.layers)] if image else [],
            "lines": _instructions(image) if image else [],
            "nodes": truncate_list(sorted(holders)),
        }
    return rows


def _instructions(image: Image) -> list[dict[str, str]]:
    """Return the instructions that made layers. A published image has none, because all of it is its base."""
    own: list[HistoryEntry] = [
        step for step in image.steps if step.layer and step.layer.size and not step.layer.base
    ]
    base = next((layer.base for layer in image.layers if layer.base), "scratch")
    texts = [f"FROM {base}", *(BUILDER_WORDS.sub("", step.created_by) for step in own)]
    return [{"text": shorten(text), "layer": ""} for text in truncate_list(texts)] if own else []
