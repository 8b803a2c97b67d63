"""Copies of a lesson that tests spoil."""

import shutil
from pathlib import Path

MODEL = Path(__file__).with_name("sample_lesson") / "07-a-node-dies"
"""A lesson in the format of the earlier releases, without controls or a challenge."""


def copied(to: Path) -> Path:
    """Copy the sample lesson into a folder."""
    return Path(shutil.copytree(MODEL, to / MODEL.name))


def edit(path: Path, old: str, new: str) -> int:
    """Replace a text that occurs exactly once, and return its line number."""
    text = path.read_text(encoding="utf-8")
    assert text.count(old) == 1, f"{old!r} occurs {text.count(old)} times"
    path.write_text(text.replace(old, new), encoding="utf-8")
    return text[: text.index(old)].count("\n") + 1


def change(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, new), encoding="utf-8")
