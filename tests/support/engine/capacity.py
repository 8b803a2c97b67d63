"""A lab that the tests of disks and node autoscaling drive with script lines."""

import json
from typing import Any

from simulation.lab import queries
from simulation.lab.lab import Lab
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.projection.frame import FrameFolder
from simulation.scenarios.player import Player, genesis_of
from simulation.scenarios.script import PROMPT, parse_script
from tests.support.engine.terminals import open_lab


class Cluster:
    """A new lab of a scenario."""

    def __init__(self, scenario: str) -> None:
        self.lab = open_lab(genesis_of(parse_script(f"# scenario: {scenario}")))

    def run(self, *lines: str) -> str:
        """Run script lines, and return their output."""
        printed: list[str] = []
        Player(parse_script("\n".join(lines)), lambda _: None, printed.append, lab=self.lab).play()
        return "\n".join(line for line in printed if not line.startswith(PROMPT))

    def apply(self, version: str, kind: str, name: str, **fields: object) -> None:
        content = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}
        printed = self.run("kubectl apply -f - <<END", json.dumps(content), "END")
        assert "created" in printed or "configured" in printed, printed

    def restore(self) -> None:
        """Continue from a checkpoint."""
        self.lab = Lab.thaw(self.lab.genesis, self.lab.freeze())

    def table(self, name: str) -> dict[str, Any]:
        folder = FrameFolder(self.lab)
        folder.subscribe(["problems"])
        return folder.snapshot().get(name, {})

    def pods(self, status: str) -> list[str]:
        """Return the keys of the learner's pods with a status."""
        return [
            k for k, e in self.table("pod").items() if e["status"] == status and not e["system"]
        ]

    def why(self, kind: str, key: str) -> list[str]:
        chain = queries.answer(self.lab, {"ask": "why", "kind": kind, "key": key})["chain"]
        return [each["reason"]["key"] for each in chain]

    def story(self) -> list[str]:
        return [
            each.reason.key
            for each in self.lab.world.ledger.entries.values()
            if each.at >= OPENS_AT
        ]
