"""Plays scripts for tests."""

from pathlib import Path

from simulation.scenarios.files import read_relative_files
from simulation.scenarios.player import Player, genesis_of
from simulation.scenarios.script import parse_script
from tests.simulation.kubectl.terminals import open_lab

HERE = Path(__file__).parent


def played(text: str) -> list[str]:
    """Return the lines that a script prints."""
    said: list[str] = []
    player(text, said).play()
    return said


def player(text: str, said: list[str]) -> Player:
    """Return a player for a script. Its output goes to `said`."""
    beside = lambda name: read_relative_files(HERE / "script.txt", name)  # noqa: E731
    script = parse_script(text)
    return Player(script, beside, said.append, lab=open_lab(genesis_of(script)))
