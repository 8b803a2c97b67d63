"""Glossary: the two-sentence English tooltip for every term on the screen.

The entries are in glossary.md, grouped by topic. The page fetches them after its first render, which keeps
them out of the first load.
"""

import re
from pathlib import Path

ENTRY = re.compile(r"^### (\S+): (.+)\n(.+)$", re.MULTILINE)

TERMS: dict[str, tuple[str, str]] = {
    name: (title, text)
    for name, title, text in ENTRY.findall(Path(__file__).with_suffix(".md").read_text("utf-8"))
}
"""The name of each term to its title and its text."""
