"""What a class shows at a cue: the lesson step's view with the cue sheet's changes, and a file or command."""

from functools import lru_cache
from typing import Any

import msgspec

from clusterlab.content.lessons.schema import ALWAYS, AUTO, Step, Structure, View
from clusterlab.content.sheets.cues import Cue, Sheet
from clusterlab.content.sheets.values import fill_values
from clusterlab.labs.gallery import STARTING_POINTS
from clusterlab.runtime.mirror import mirror_store
from clusterlab.runtime.mirror.secret_masking import mask_command


def describe_view(sheet: Sheet, place: int, is_asking: bool) -> dict[str, Any]:
    """Return the fields of a state message that choose the view. `is_asking` means that votes still count."""
    lesson = sheet.edition
    view, changes = View(), _changes(sheet, place)
    is_settled = not is_asking
    if lesson is not None:
        step, phase = pictured_step(lesson.structure, sheet.cues[: place + 1])
        view = view if step.challenge else lesson.structure.view_of(step)
        is_settled = is_settled and step.is_settled(phase or "say")
    elif (scenario := sheet.scene_at(place).scenario) in STARTING_POINTS:
        view = View(view=STARTING_POINTS[scenario].view)
    view = msgspec.structs.replace(view, **changes)
    return {
        "view": view.view,
        # A cue sheet that chooses a view replaces the step's figures.
        "figures": [] if changes.keys() - {"explanations"} else list(view.figures),
        "rows": list(view.rows),
        "columns": list(view.columns),
        "explains": view.explanations == ALWAYS or (view.explanations == AUTO and is_settled),
    }


def pictured_step(structure: Structure, cues: list[Cue]) -> tuple[Step, str]:
    """Return the step and phase whose picture the class sees after these cues.

    A challenge's figures describe each student's own variant, so the shared lab keeps its previous picture.
    """
    for cue in reversed(cues):
        if (step := structure.step(cue.step)) and not step.challenge:
            return step, cue.phase
    return structure.steps[0], ""


def describe_display(cue: Cue, values: dict[str, Any]) -> dict[str, Any] | None:
    """Return the file or command that a cue shows, without the values of Secrets."""
    if cue.display is None:
        return None
    name, text = cue.display.name, cue.display.text
    text = text if name else fill_values(text, values, cue.step)
    return _prepare_display(name, text, tuple(cue.display.lines))


@lru_cache(maxsize=32)
def _prepare_display(name: str, text: str, lines: tuple[int, ...]) -> dict[str, Any]:
    if not name:
        return {"name": "", "text": mirror_store.shorten(mask_command(text)), "lines": list(lines)}
    first = min(lines, default=1)
    # A long file is cut around the first line that's pointed out, which moves that line.
    shown = mirror_store.prepare_editor(mirror_store.Editor(name, text, first))
    moved = [line - first + shown.line for line in lines]
    return {"name": shown.name, "text": shown.text, "lines": moved}


def _changes(sheet: Sheet, place: int) -> dict[str, Any]:
    """Return what the scene's cues so far have chosen. Moving to another lesson step starts afresh."""
    changes: dict[str, Any] = {}
    step = ""
    for cue in sheet.cues[sheet.scene_at(place).first_cue : place + 1]:
        if step and cue.step not in ("", step):
            changes = {}
        step = cue.step or step
        changes |= cue.view
    return changes
