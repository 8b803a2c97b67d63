"""Generates the table of lab commands in docs/scripts.md from their declarations."""

import re
from pathlib import Path
from typing import get_args

from simulation.kube.faults.declaration import FaultDeclaration, Group
from simulation.lab.commands import FAULTS

PAGE = Path(__file__).resolve().parents[1] / "docs" / "scripts.md"
HEAD = "| Lab command | Effect |\n| --- | --- |\n"
TABLE = re.compile(re.escape(HEAD) + r"(?:\|.*\n)*")


def row(fault: FaultDeclaration) -> str:
    """Return a fault's table row."""
    usage = fault.usage.replace("|", "\\|")
    effect = re.sub(r"--[a-z0-9-]+", r"`\g<0>`", fault.description)
    aliases = "".join(f" `{alias}` is an alias." for alias in fault.aliases)
    return f"| `{usage}` | {effect}{aliases} |\n"


def page() -> str:
    """Return the page with a current table."""
    faults = [each for verb, each in FAULTS.items() if verb not in each.aliases]
    faults.sort(key=lambda each: get_args(Group).index(each.group))
    before, after = TABLE.split(PAGE.read_text(encoding="utf-8"))
    return before + HEAD + "".join(map(row, faults)) + after


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
