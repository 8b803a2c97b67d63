"""No cause reaches an exam, protected homework or an alert, in the frames or in the scene."""

import subprocess
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest

from clusterlab.labs.protected_frames import without_causes
from clusterlab.labs.wire import text_message
from clusterlab.runtime.host.exam_frames import ExamFrameFolder
from simulation.projection.deltas import Tables
from simulation.projection.frame import FrameFolder
from tests.narration.stories import JournaledLab
from tests.narration.visits import SLOW_PROXIES, weaknesses
from tools.vendor import find_node

TESTS = Path(__file__).parents[1]
SCRIPTS = weaknesses("pay", "worker-3") | {"dead worker": "power-off worker-3; watch 5"}


def read(folder: FrameFolder) -> Tables:
    folder.subscribe(["problems"])
    return folder.snapshot()


def record(name: str) -> Iterator[dict[str, object]]:
    """Yield the frame that each kind of viewer gets, three seconds after each of a script's steps."""
    played = JournaledLab(SLOW_PROXIES)
    lab, state = played.lab, played.lab.sessions.state
    for line in SCRIPTS[name].split("; "):
        if not line.startswith("watch"):
            played.play(line)
            continue
        played.play("wait 3")
        whole = read(FrameFolder(lab))
        filtered = msgspec.json.decode(without_causes(text_message({"state": whole})).raw)["state"]
        hidden = {"an exam": read(ExamFrameFolder(lab)), "homework that became protected": filtered}
        for viewer, mode in (("protected homework", "is_protected"), ("On call", "is_on_call")):
            before = getattr(state, mode)
            setattr(state, mode, True)
            hidden[viewer] = read(FrameFolder(lab))
            setattr(state, mode, before)
        yield {"name": name, "now": lab.now, "whole": whole, "hidden": hidden}


@pytest.mark.slow
def test_no_cause_is_found_where_it_is_hidden_and_each_is_found_where_it_is_not() -> None:
    given = b"\n".join(msgspec.json.encode(each) for name in SCRIPTS for each in record(name))
    node = [find_node() / "node", "--import", TESTS / "js/typescript.mjs"]

    subprocess.run([*node, TESTS / "laws/hidden-causes.mjs"], input=given, check=True)
