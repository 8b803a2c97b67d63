"""A class's homework: the lessons of the scenes that were taught."""

from typing import Any

from clusterlab.classroom.models import Classroom
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets.cues import Sheet


def list_homework(room: Classroom, sheet: Sheet) -> list[dict[str, Any]]:
    """Return each lesson's name, address and title by language, in the order of the scenes."""
    if room.started_at is None or not sheet.scenes:
        return []
    shown = {0, *(step.fields["cue"] for step in room.steps.filter(kind="cue"))}
    ends = [*(scene.first_cue for scene in sheet.scenes[1:]), len(sheet.cues)]
    # A scene that the class left at its opening cue was skipped.
    names = [
        name
        for scene, end in zip(sheet.scenes, ends, strict=True)
        if shown.intersection(range(min(scene.first_cue + 1, end - 1), end))
        for name in scene.homework
    ]
    lessons = all_lessons()
    return [
        {
            "name": name,
            "url": f"/lesson/{name}",
            "title": {language: words.title for language, words in lessons[name].words.items()},
        }
        for name in dict.fromkeys(names)
        if name in lessons
    ]
