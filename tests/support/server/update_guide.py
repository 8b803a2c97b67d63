"""The commands of docs/updating.md, as they are typed there."""

import re

from tests.support.server.running import ROOT

PAGE = ROOT / "docs" / "updating.md"


def commands(way: str, act: str) -> list[str]:
    """Return the lines of a section: under "## With `way`", under "### act"."""
    chapter = PAGE.read_text().split(f"## With `{way}`\n")[1].split("\n## ")[0]
    section = chapter.split(f"### {act}\n")[1].split("\n### ")[0]
    lines = "".join(re.findall(r"```sh\n(.*?)```", section, re.DOTALL)).splitlines()
    assert lines, f"{PAGE} says nothing about how to {act} with {way}"
    return lines
