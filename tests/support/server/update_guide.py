"""The commands of docs/updating.md, as they are typed there."""

import re

from tests.support.server.running import ROOT

PAGE = ROOT / "docs" / "updating.md"


def commands(way: str, act: str) -> list[str]:
    """Return the first block of commands under a heading such as "Back up with `make run`"."""
    section = PAGE.read_text().split(f"### {act} with `{way}`\n")[1].split("\n##")[0]
    block = re.search(r"```sh\n(.*?)```", section, re.DOTALL)
    assert block, f"{PAGE} says nothing about how to {act} with {way}"
    return block[1].replace("&&\n", "&& ").splitlines()
