"""Plays scripts for tests."""

from pathlib import Path

from simulation.__main__ import read_relative_files
from simulation.scenarios.player import Player
from simulation.scenarios.script import parse_script

HERE = Path(__file__).parent


def played(text: str, **settings: object) -> list[str]:
    """Return the lines that a script prints."""
    said: list[str] = []
    player(text, said, **settings).play()
    return said


def player(text: str, said: list[str], **settings: object) -> Player:
    """Return who will play a script; its lines go to `said`."""
    beside = lambda name: read_relative_files(HERE / "script.txt", name)  # noqa: E731
    return Player(parse_script(text), beside, said.append, **settings)  # type: ignore[arg-type]
