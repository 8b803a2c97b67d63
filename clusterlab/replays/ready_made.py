"""Ready-made replays: one for each scene of the main bundled class. They're recorded in the background."""

import hashlib
from functools import cache
from typing import NamedTuple

from clusterlab.content.sheets import registry
from clusterlab.content.sheets.cues import SheetScene
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.content.sheets.scene_lists import choose_scenes
from simulation.lab.genesis import ENGINE
from simulation.replay.format import VERSION

PREFIX = "scene-"
"""Starts each ID. A site may also hold published replays such as `ingress`, whose links must keep their content."""


class ReadyMade(NamedTuple):
    """A scene, a cue sheet with only that scene, and a digest that changes when it has to be recorded again."""

    scene: SheetScene
    sheet: str
    source: str


@cache
def load_all() -> dict[str, ReadyMade]:
    """Return the replays by ID, in the order of the class."""
    text, found = registry.read_main(), {}
    for scene in parse_sheet(text).scenes:
        sheet = choose_scenes(text, [scene.name])
        digest = hashlib.sha256(f"{VERSION} {ENGINE} {sheet}".encode())
        found[PREFIX + scene.name] = ReadyMade(scene, sheet, digest.hexdigest())
    return found
