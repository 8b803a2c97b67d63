"""A picture's failure counter agrees with the step's text. The lab, its watch and the page's store are all real."""

import subprocess

import msgspec
import pytest

from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.proof import Playthrough
from clusterlab.runtime import models
from clusterlab.runtime.host.watches import WatchTracker
from simulation.kernel.units import MINUTE, SECOND
from simulation.projection.frame import FrameFolder
from tests.support.coached_step import play_until
from tests.support.coaching import FOLDER
from tools.vendor import find_node

pytestmark = pytest.mark.slow

ROLL_OUT = "kubectl rollout restart deployment booking"
COUNTER = """
import { readFileSync } from "node:fs";
const { countFailures } = await import("../../static/js/cluster/failures.ts");
const { Store } = await import("../../static/js/core/store.ts");
const [store, frame] = [new Store("owner"), JSON.parse(readFileSync(0))];
store.update(frame);
process.stdout.write(String(countFailures(store, frame.at)));
process.exit();
"""


class WatchedStep:
    """A step's lab, with the watch that its host would keep."""

    def __init__(self, playthrough: Playthrough, id: str) -> None:
        self.structure, self.runner = playthrough.lesson.structure, playthrough.kept[id].fork()
        self.step, self.lab = self.structure.step(id), self.runner.lab
        self.tracker = WatchTracker(models.Lab(watch={}), self.lab)
        self.enter("do")

    def enter(self, phase: str) -> None:
        watch = scenes.build_scene(self.structure, self.step, phase).watch
        self.tracker.begin({"watch": watch and {"id": phase, **watch}}, self.lab, 0)

    def run(self, line: str, then_ms: int) -> None:
        """Run a command, and let time pass until the next stop at most."""
        self.runner.run([line], self.tracker.observer)
        self.wait(then_ms)

    def wait(self, ms: int) -> None:
        # A silent stop interrupts the lab too, and a host then carries on.
        end, reached = self.lab.now + ms, len(self.tracker.watch.triggered)
        while self.lab.now < end and len(self.tracker.watch.triggered) == reached:
            self.lab.advance(end, watch=self.tracker.observer)

    def quoted(self, stop: str) -> int:
        return self.tracker.watch.triggered[stop].read["lost"]

    def counter(self, has_watch: bool = True) -> int:
        folder = find_node()
        if folder is None:
            pytest.skip("no Node on this machine")
        watch = self.tracker.as_row() if has_watch else None
        frame = {"at": self.lab.now, "tables": FrameFolder(self.lab).snapshot(), "watch": watch}
        argv = [
            folder / "node",
            "--import",
            "./typescript.mjs",
            "--input-type=module",
            "-e",
            COUNTER,
        ]
        return int(subprocess.check_output(argv, input=msgspec.json.encode(frame), cwd=FOLDER))


def test_the_counter_and_the_text_round_alike() -> None:
    step = WatchedStep(play_until(28, "again"), "release")
    step.run(ROLL_OUT, MINUTE)
    lost = step.quoted(scenes.GOAL)

    step.enter("after")

    assert step.counter() == lost > 0


def test_the_counter_and_the_text_both_include_an_early_rollout() -> None:
    step = WatchedStep(play_until(28, "again"), "more")
    step.run(ROLL_OUT, 20 * SECOND)
    early = step.counter()
    step.run("kubectl scale deployment booking --replicas=3", 20 * SECOND)
    step.run(ROLL_OUT, MINUTE)
    lost = step.quoted(scenes.GOAL)

    step.enter("after")

    assert step.counter() == lost > early > 0


def test_a_clean_rollout_shows_no_failures_from_earlier_steps() -> None:
    step = WatchedStep(play_until(28, "again"), "again")
    step.run(ROLL_OUT, MINUTE)
    assert scenes.GOAL in step.tracker.watch.triggered

    step.enter("after")

    assert step.counter() == 0 < step.counter(has_watch=False)


def test_the_counter_starts_at_the_mark_that_the_text_counts_from() -> None:
    step = WatchedStep(play_until(30, "sale"), "sale")
    step.run("load 1100/s http://shop.local/", 10 * SECOND)
    assert step.counter() > 0
    step.run("load 1500/s http://shop.local/", MINUTE)
    step.enter("run")

    step.wait(8 * MINUTE)

    assert step.counter() == step.quoted(scenes.END) > 0
