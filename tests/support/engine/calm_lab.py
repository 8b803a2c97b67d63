"""A calm lab, and commands that take no lab time to submit."""

from typing import Any

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.scenarios.catalogue import DEFAULT, content_of
from tests.support.engine.terminals import open_lab

BORN_AT = 1_763_942_400


def a_lab() -> Lab:
    """Return a lab that has been calm for a while."""
    lab = open_lab(Genesis(7, DEFAULT, content_of(DEFAULT), BORN_AT))
    lab.advance(lab.now + 10 * SECOND)
    return lab


def order(lab: Lab, **body: object) -> None:
    """Have something done to a lab."""
    lab.submit(commands.parse(body), f"order {lab.now}", "tester")


def kubectl(lab: Lab, line: str) -> None:
    """Type a line."""
    order(lab, do="kubectl", argv=["kubectl", *line.split()], files={})


def do(lab: Lab, actor: str = "link:me", **command: Any) -> None:
    lab.submit(commands.parse(command), f"c{lab.world.ledger.next_id}", actor)
