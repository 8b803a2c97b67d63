"""Plays visits as a host would at Auto speed, and hands their frames and the truth to `check.mjs`."""

import shlex
import subprocess
from pathlib import Path

import msgspec

from clusterlab.runtime import pacer
from simulation.kube.objects.pod import Pod
from simulation.lab import commands
from simulation.projection.frame import FrameFolder
from tests.narration import truth
from tests.narration.visits import snapshot_of
from tools.vendor import find_node

TURN_MS = 100
TESTS = Path(__file__).parents[1]


def check(visits, *flags):
    """Check some visits, print the report, and return the checker's exit code."""
    node = [find_node() / "node", "--import", TESTS / "js/typescript.mjs"]
    argv = [*node, TESTS / "narration/check.mjs", *flags]
    with subprocess.Popen(argv, stdin=subprocess.PIPE) as checker:
        for visit in visits:
            checker.stdin.write(msgspec.json.encode(Recording(visit).play()) + b"\n")
            checker.stdin.flush()
    return checker.returncode


class Recording:
    def __init__(self, visit):
        self.visit, self.lab = visit, snapshot_of(visit.start).thaw()
        self.lab.advance(self.lab.now + 5_000)
        self.folder, self.pace = FrameFolder(self.lab), pacer.Pace()
        self.folder.subscribe(["problems"])
        self.frames, self.events, self.known = [], [], {}
        self.moves = self.version = None
        self.calm_totals = []
        truth.watch_nodes(self.lab.world, self.events)

    def play(self):
        self._add_frame(state=self.folder.snapshot())
        futures = {}
        for step, line in enumerate(self.visit.script):
            verb, *words = shlex.split(line)
            if verb != "watch":
                for number, order in enumerate(self._orders(verb, words)):
                    self.lab.submit(order, f"{step}-{number}", "visitor")
                continue
            for _ in range(round(float(words[0]) * 1000 / TURN_MS)):
                self._turn(step)
            futures[step] = self.events + truth.future_events(self.lab)
        return self.visit._asdict() | {"frames": self.frames, "futures": futures}

    def _orders(self, verb, words):
        world = self.lab.world
        if verb == "delete-one":
            pods = [each.metadata for each in world.store.list(Pod)]
            names = [
                e.name for e in pods if e.name.startswith(words[0]) and not e.deletion_timestamp
            ]
            verb, words = "kubectl", ["delete", "pod", *names[:1], "--wait=false"]
        if verb == "kubectl":
            return [commands.parse({"do": "kubectl", "argv": [verb, *words]})]
        return commands.parse_fault([verb, *words]).resolve(world)

    def _turn(self, step):
        lab, pace, ledger = self.lab, self.pace, self.lab.world.ledger
        clock, last_entry = len(self.frames) * TURN_MS / 1000, ledger.next_id - 1
        speed = pacer.current_speed(pace, lab.now, lab.anticipate(), clock)
        stop_at = "notable" if speed > 1.5 else ""
        if lab.advance(lab.now + int(speed * TURN_MS), stop_at=stop_at).notable:
            pace.seen_at, pace.current = clock, 1.0
        pacer.leave_time_for_beats(pace, ledger.since(last_entry), clock)
        delta, messages = self.folder.delta()
        changes = [[table, key, None, row] for table, key, _, row in delta]
        votes = [each for each in messages if "vote" in each[3]]
        self._add_frame(step=step, speed=speed, d=changes, messages=votes)

    def _add_frame(self, **frame):
        """Add a frame with the parts of the truth that have changed."""
        world, facts = self.lab.world, {}
        if self.moves != world.moves:
            self.moves, facts = world.moves, truth.reality(self.lab)
            total = truth.failed_requests(world)
            if not any(e["failed"] for e in facts["routes"]) and total not in self.calm_totals:
                self.calm_totals = [*self.calm_totals, total]
                facts |= {"calmTotals": self.calm_totals, "calmSince": world.now}
            if self.version != (
                version := (world.store.version, facts["writes"], facts["ballots"])
            ):
                self.version, facts = version, facts | truth.records(world)
        changed = {key: value for key, value in facts.items() if self.known.get(key) != value}
        self.known |= changed
        frame |= {"at": world.now, "truth": changed or None}
        self.frames.append(msgspec.Raw(msgspec.json.encode(frame)))
