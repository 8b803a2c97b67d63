"""Stores real answers in recorded/, in one file for each suite."""

import json
from functools import cache
from pathlib import Path
from typing import Any

from tests.real.answers import Answer
from tests.real.scripts import Script, all_scripts

FOLDER = Path(__file__).with_name("recorded")


def load(script: Script) -> list[Answer] | None:
    """Return a script's recorded answers, or None if its commands are new or have changed."""
    rows = _read(script.suite).get(script.name, {}).get("answers", [])
    answers = [Answer(**row) for row in rows]
    return answers if tuple(each.command for each in answers) == script.commands else None


def save(script: Script, version: str, answers: list[Answer]) -> None:
    """Replace a script's recording, and drop the recordings of scripts that no longer exist."""
    rows = [{key: value for key, value in each._asdict().items() if value} for each in answers]
    _read.cache_clear()
    recorded = _read(script.suite)
    recorded[script.name] = {"version": version, "answers": rows}
    names = [each.name for each in all_scripts() if each.suite == script.suite]
    kept = {name: recorded[name] for name in names if name in recorded}
    (FOLDER / f"{script.suite}.json").write_text(json.dumps(kept, indent=1) + "\n")


@cache
def _read(suite: str) -> dict[str, Any]:
    path = FOLDER / f"{suite}.json"
    return json.loads(path.read_text()) if path.exists() else {}
