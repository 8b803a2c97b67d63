"""Compares what two clusters answered, apart from whatever changes from run to run."""

import difflib
import re
from typing import NamedTuple

from tests.real.scripts import Script

RANDOM = "[bcdfghjklmnpqrstvwxz2456789]"
MASKS = {
    r"\d{4}-\d\d-\d\d[T ][\d:.]+(Z| \+0000( UTC)?)|\w{3}, \d\d \w{3} \d{4} [\d:]+ \+0000": "TIME",
    r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}": "UID",
    r'(resourceVersion[\\": ]+)\d+': r"\1N",
    rf"(?<=[-= ]){RANDOM}{{8,10}}\b": "HASH",
    rf"(?<=-){RANDOM}{{5}}\b": "XXXXX",
    r"\b10\.(9[6-9]|1[01]\d|244)\.\d+\.\d+": "IP",
    r"(?<=[: ])3[0-2]\d{3}\b": "PORT",
    r"(?<=  )(\d+[smhd]){1,2}( \(x\d+ over \w+\))?(?=  |$)": "AGE",
    r"(?<=\S)\s+": " ",
}
HAS_RANDOM_NAME = re.compile(r"\S*(HASH|XXXXX)")


class Answer(NamedTuple):
    """A command's output and exit code."""

    command: str
    stdout: str = ""
    stderr: str = ""
    code: int = 0


def compare(script: Script, real: list[Answer], lab: list[Answer]) -> dict[str, str]:
    """Return each case's difference, with `-` for real lines and `+` for the lab's. It's empty for a match."""
    found = {script.case_id(command): "" for command in script.commands}
    for theirs, ours in zip(real, lab, strict=True):
        if diff := list(difflib.unified_diff(_lines(theirs), _lines(ours), n=0))[2:]:
            changes = "".join(f"{line}\n" for line in diff if not line.startswith("@@"))
            found[script.case_id(ours.command)] += f"$ {ours.command.splitlines()[0]}\n{changes}"
    return found


def _lines(answer: Answer) -> list[str]:
    errors = [f"[stderr] {line}" for line in _masked(answer.stderr)]
    return [*_masked(answer.stdout), *errors, f"[exit {answer.code}]"]


def _masked(text: str) -> list[str]:
    # Notes are the lab's own hints.
    lines = [line for line in text.splitlines() if not line.startswith("Note: ")]
    for pattern, mask in MASKS.items():
        lines = [re.sub(pattern, mask, line).rstrip() for line in lines]
    # Rows that are sorted by a random name come in a random order.
    rows = iter(sorted(filter(HAS_RANDOM_NAME.match, lines)))
    return [next(rows) if HAS_RANDOM_NAME.match(line) else line for line in lines]
