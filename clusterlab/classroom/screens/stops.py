"""Lesson text for the stops at which the shared lab pauses during a cue."""

from clusterlab.content.lessons.scenes import RESERVED_STOPS
from clusterlab.content.sheets.cues import CuePart, LocalizedText, Sheet


def stop_text(sheet: Sheet, part: CuePart, stop: str) -> LocalizedText | None:
    """Return the text that every screen shows at a stop, or None if the stop isn't from a lesson."""
    lesson = sheet.edition
    if lesson is None or not part.step:
        return None
    return lesson.said(part.step, part.phase, stop)


def expected_stop_texts(sheet: Sheet, part: CuePart) -> list[LocalizedText]:
    """Return the text of each stop that a cue part reaches if nobody interferes."""
    names = (part.scene.watch or {}).get("stops", {})
    found = [stop_text(sheet, part, name) for name in names if name not in RESERVED_STOPS]
    return [words for words in found if words is not None]
