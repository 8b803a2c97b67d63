"""Bundled cue sheets in classes/, which anyone may read, copy and adapt."""

from pathlib import Path
from typing import Any

from django.conf import settings

from clusterlab.content.files import find_files, read_text_file
from clusterlab.content.sheets import headers, loader

FOLDER = Path(settings.BASE_DIR) / "classes"
MAIN = "kubernetes"
"""The sheet whose scenes the Teach page starts with."""


def read_sources() -> dict[str, str]:
    """Return the source text of each bundled cue sheet, by name."""
    return {
        path.stem: headers.normalize(read_text_file(path)) for path in find_files(FOLDER, "*.txt")
    }


def read_main() -> str:
    """Return the source text of the main sheet."""
    return read_text_file(FOLDER / f"{MAIN}.txt")


def list_sheets() -> list[dict[str, Any]]:
    """Return the name, title, length and lesson of each bundled cue sheet."""
    found = []
    for name, text in read_sources().items():
        sheet = loader.parse_sheet(text)
        found.append(
            {"name": name, "title": sheet.title, "minutes": sheet.minutes, "lesson": sheet.lesson}
        )
    return found
