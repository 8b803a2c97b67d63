"""Builds a cue sheet from some of another sheet's scenes."""

from collections.abc import Sequence
from itertools import pairwise

from clusterlab.content.sheets.loader import parse_sheet
from simulation.kernel.reasons import Refused


def choose_scenes(text: str, names: Sequence[str]) -> str:
    """Return a sheet with only these scenes, in this order. Raise Refused unless they're different scenes of it."""
    scenes, rows = parse_sheet(text).scenes, text.splitlines()
    starts = [*(scene.line - 1 for scene in scenes), len(rows)]
    blocks = {
        scene.name: rows[start:end]
        for scene, (start, end) in zip(scenes, pairwise(starts), strict=True)
    }
    if not names or len(set(names) & blocks.keys()) < len(names):
        raise Refused("nothing-chosen")
    return "\n".join([*rows[: starts[0]], *(row for name in names for row in blocks[name]), ""])
