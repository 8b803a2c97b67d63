"""The archive of earlier editions.

Saved progress, cue sheets and class results name a lesson's steps, so an edition that people have started has to
stay playable. Its folder is copied to `archive/` beside the lessons, with the edition's number at the end of its
name: `archive/07-a-node-dies-v1`. The lesson's own folder holds the edition after the last archived one.
"""

import re
from pathlib import Path

FOLDER = "archive"
FOLDER_NAME = re.compile(
    r"(?P<lesson>(?:[0-9]+-)?(?P<name>[a-z][a-z0-9-]*))-v(?P<edition>[0-9]{1,3})"
)
FIRST_EDITION = 1
FORMER_EDITION = 0
"""The edition that `former` describes (retired_steps.py). For built-in lessons, it's the one without a challenge."""

Archive = dict[str, dict[int, Path]]
"""The folders of archived editions, by lesson name and edition."""


def scan(root: Path) -> Archive:
    """Return the archive that belongs to a folder of lessons."""
    found: Archive = {}
    for folder in folders(root):
        if parts := parse_name(folder):
            found.setdefault(parts["name"], {})[int(parts["edition"])] = folder
    return found


def folders(root: Path) -> list[Path]:
    """Return the folders of all archived editions that belong to a folder of lessons."""
    return sorted(each for each in (root / FOLDER).glob("*") if parse_name(each))


def parse_name(folder: Path) -> re.Match[str] | None:
    """Return the parts of an archived edition's folder name, or None for any other folder."""
    return FOLDER_NAME.fullmatch(folder.name) if folder.parent.name == FOLDER else None
