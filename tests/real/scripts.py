"""Reads the scripts in cases/. Each file is a suite, and `## NAME` starts a script."""

import re
from pathlib import Path
from typing import NamedTuple

FOLDER = Path(__file__).with_name("cases")
LINES = "lines"
"""This suite's scripts need no nodes. They're long, so each of their commands counts as a case."""
COMMAND = re.compile(r"^(?!#).*?(?<!<)<<\s*'?(\w+).*\n(?s:.*?)^\1$|^[^#\n].*", re.M)


class Script(NamedTuple):
    """A list of commands. One that's `alone` affects the nodes, so it can't share a control plane."""

    suite: str
    name: str
    alone: bool
    commands: tuple[str, ...]

    def __str__(self) -> str:
        return f"{self.suite}/{self.name}"

    @property
    def has_nodes(self) -> bool:
        return self.suite != LINES

    def case_id(self, command: str) -> str:
        """Return the ID under which differences.yaml would list one of the commands."""
        return f"{self.name} $ {command.splitlines()[0]}" if self.suite == LINES else self.name


def parse_scripts(suite: str, text: str) -> list[Script]:
    """Split a suite into scripts. A here-document is part of the command that opens it."""
    parts = re.split(r"^## (.*)\n", text, flags=re.M)
    return [
        Script(
            suite,
            title.removesuffix(" alone"),
            title.endswith(" alone"),
            tuple(each[0] for each in COMMAND.finditer(body)),
        )
        for title, body in zip(parts[1::2], parts[2::2], strict=True)
    ]


def all_scripts() -> list[Script]:
    """Return every suite's scripts."""
    return [
        script
        for path in sorted(FOLDER.glob("*.txt"))
        for script in parse_scripts(path.stem, path.read_text(encoding="utf-8"))
    ]
