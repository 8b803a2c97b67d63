"""Renders a lesson's stills: the lab's tables at the start of each phase, when the lesson is played as written.

stills.py runs this module as a low-priority process, with the pickled lesson on standard input and the output
folder as its argument.
"""

import gzip
import os
import pickle
import sys
from pathlib import Path

import msgspec

from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.proof import SEEDS, Playthrough, without_alternatives
from clusterlab.content.lessons.schema import Step
from clusterlab.runtime.site.forking import die_with_parent
from simulation.lab.lab import Lab
from simulation.projection.frame import FrameFolder
from simulation.projection.topics import TOPICS

NICENESS = 5
"""Labs come first, but a busy server still gets its pictures within seconds."""


def still_path(folder: Path, step: str, phase: str) -> Path:
    """Return the file of a still."""
    return folder / f"{step}.{phase}.json.gz"


def render_stills(lesson: Lesson, folder: Path) -> None:
    """Write each still as soon as the playthrough reaches it."""

    def visit(lab: Lab, step: Step, phase: str, stop: str) -> None:
        if stop:
            return
        frames = FrameFolder(lab)
        frames.subscribe(TOPICS)
        tables = frames.snapshot()
        # A large cluster is drawn as tiles, which need a live lab.
        if "tile" not in tables:
            partial = folder / "partial"
            partial.write_bytes(
                gzip.compress(msgspec.json.encode({"at": lab.now, "tables": tables}))
            )
            partial.replace(still_path(folder, step.id, phase))

    Playthrough(without_alternatives(lesson), SEEDS[0], visit).play()


if __name__ == "__main__":
    die_with_parent()
    os.nice(NICENESS)
    render_stills(pickle.load(sys.stdin.buffer), Path(sys.argv[1]))
