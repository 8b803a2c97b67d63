"""Ready classes: the cue sheets in classes/, which anybody may read, copy and change."""

from pathlib import Path
from typing import Any

from django.conf import settings

from clusterlab.classroom import headers, sheets

FOLDER = Path(settings.BASE_DIR) / "classes"


def texts() -> dict[str, str]:
    """Return the text of each ready class by its name."""
    return {
        path.stem: headers.normalize(path.read_text(encoding="utf-8"))
        for path in sorted(FOLDER.glob("*.txt"))
    }


def listed() -> list[dict[str, Any]]:
    """Return the ready classes as the page that opens one shows them."""
    found = []
    for name, text in texts().items():
        sheet = sheets.read(text)
        found.append({"name": name, "title": sheet.title, "minutes": sheet.minutes})
    return found
