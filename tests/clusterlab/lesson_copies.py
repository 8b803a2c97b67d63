"""Copies of a lesson that tests spoil."""

import re
import shutil
from pathlib import Path

from clusterlab.content.lessons import registry, speaker_notes

MODEL = registry.COURSE_DIR / "07-a-node-dies"


def copied(to: Path) -> Path:
    """Copy lesson 7 into a folder, without its last step: that has a lab which takes long to play."""
    without_notes = shutil.ignore_patterns(speaker_notes.FILE)
    folder = Path(shutil.copytree(MODEL, to / MODEL.name, ignore=without_notes))
    for file, last, kept in (
        ("lesson.yaml", r"\n  # The same failure .*", "    simplified: {}\n"),
        ("en.md", r"## hundreds\n.*?(?=### simplified)", ""),
        ("ko.md", r"## hundreds\n.*?(?=### simplified)", ""),
    ):
        text = (folder / file).read_text(encoding="utf-8")
        text, found = re.subn(last, kept, text, flags=re.S)
        assert found == 1, file
        (folder / file).write_text(text, encoding="utf-8")
    return folder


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
