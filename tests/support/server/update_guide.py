"""The commands of docs/backups.md and docs/updating.md, as they are typed there."""

import re

from tests.support.server.running import ROOT


def commands(page: str, heading: str) -> list[str]:
    """Return the first block of commands under a heading in one of the manual's pages."""
    text = (ROOT / "docs" / page).read_text("utf-8")
    section = text.partition(f"## {heading}\n")[2].partition("\n##")[0]
    block = re.search(r"```sh\n(.*?)```", section, re.DOTALL)
    assert block, f"{page} has no commands under {heading!r}"
    return block[1].replace("&&\n", "&& ").splitlines()
