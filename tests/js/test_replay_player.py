"""The tests of a replay's player are in `replay-player.mjs`. They run on a replay that this module records."""

import subprocess

import msgspec
import pytest

from clusterlab.replays import packer
from simulation.replay.edits import Edits, apply_edits
from simulation.replay.recorder import ReplayRecorder
from simulation.replay.script import record_script
from simulation.scenarios.script import parse_script
from tests.support.coaching import FOLDER
from tools.vendor import find_node

pytestmark = pytest.mark.slow
SCRIPT = """kubectl scale deploy pay --replicas=2
wait 30s
# show: The leader fails.
power-off cp-3
wait 10s
kubectl get nodes
power-off worker-3
wait 15s
# show: Somebody notices.
wait 60s
kubectl get node worker-3
wait 5m
kubectl scale deploy web --replicas=2
wait 40s
"""


def test_the_player_follows_its_laws():
    node, recorder = find_node(), ReplayRecorder()
    if node is None:
        pytest.skip("Node isn't installed")
    record_script(recorder, parse_script(SCRIPT), lambda _: None)
    replay = packer.unpack(msgspec.msgpack.encode(packer.finish(recorder)))

    result = subprocess.run(
        [node / "node", "--import", FOLDER / "typescript.mjs", FOLDER / "replay-player.mjs"],
        input=msgspec.json.encode(apply_edits(replay, Edits(dropped={1}))),
        capture_output=True,
    )

    assert result.returncode == 0, (result.stdout + result.stderr).decode()
