"""Stores the real server's answers with their manifests, so that editing a lesson doesn't outdate them.

Read the file with `xzcat`. After the version, each line has a manifest and its changes.
"""

import json
import lzma
from itertools import groupby
from pathlib import Path

from tests.real.validation.cases import Case
from tests.real.validation.mutations import Change

FILE = Path(__file__).with_name("recorded.jsonl.xz")

Answered = list[tuple[Case, str]]


def save(version: str, answered: Answered) -> None:
    """Replace the recording."""
    lines: list[object] = [{"version": version}]
    for (source, base), group in groupby(answered, lambda each: (each[0].source, each[0].base)):
        lines.append([source, base, [[*case.change, answer] for case, answer in group]])
    FILE.write_bytes(lzma.compress("".join(f"{json.dumps(each)}\n" for each in lines).encode()))


def load() -> Answered:
    """Return each recorded case with the real answer."""
    _, *lines = map(json.loads, lzma.decompress(FILE.read_bytes()).splitlines())
    return [
        (Case(source, base, Change(verb, tuple(path), value)), answer)
        for source, base, changes in lines
        for verb, path, value, answer in changes
    ]
