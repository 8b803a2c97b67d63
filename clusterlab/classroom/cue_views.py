"""The view that a class shows at a cue: the lesson step's view, with the cue sheet's changes."""

from typing import Any

import msgspec

from clusterlab.classroom.cues import Sheet
from clusterlab.classroom.self_paced import step_at_cue
from clusterlab.lessons.registry import all_lessons
from clusterlab.lessons.structure import ALWAYS, AUTO, View


def describe_view(sheet: Sheet, place: int, is_asking: bool) -> dict[str, Any]:
    """Return the fields of a state message that choose the view. `is_asking` means that votes still count."""
    lesson = all_lessons().get(sheet.lesson)
    view, changes = View(), _changes(sheet, place)
    is_settled = not is_asking
    if lesson is not None:
        step = lesson.structure.step(step_at_cue(sheet, place)) or lesson.structure.steps[0]
        view = lesson.structure.view_of(step)
        phase = next((cue.phase for cue in reversed(sheet.cues[: place + 1]) if cue.step), "")
        is_settled = is_settled and step.is_settled(phase or "say")
    view = msgspec.structs.replace(view, **changes)
    return {
        "view": view.view,
        # A cue sheet that chooses a view replaces the step's figures.
        "figures": [] if changes.keys() - {"explanations"} else list(view.figures),
        "rows": list(view.rows),
        "columns": list(view.columns),
        "explains": view.explanations == ALWAYS or (view.explanations == AUTO and is_settled),
    }


def _changes(sheet: Sheet, place: int) -> dict[str, Any]:
    """Return what the cues so far have chosen. Moving to another lesson step starts afresh."""
    changes: dict[str, Any] = {}
    step = ""
    for cue in sheet.cues[: place + 1]:
        if step and cue.step not in ("", step):
            changes = {}
        step = cue.step or step
        changes |= cue.view
    return changes
