"""Keywords that start a scene and describe it: `scene`, `title`, `minutes`, `scenario` and `homework`."""

import re

from django.utils.translation import gettext

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets.cues import SheetScene
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.sheets.language.lines import Line
from clusterlab.content.sheets.language.mistakes import mistake, suggest
from simulation.scenarios import catalogue

NAME = re.compile(r"[\w-]{1,40}")


def start_scene(draft: Draft, line: Line) -> None:
    """Handle `scene NAME`. A scene only gets the files from above the first scene, so it can be moved."""
    sheet, earlier = draft.sheet, draft.sheet.scenes
    if sheet.lesson or sheet.survival:
        text = gettext("Each scene has its own lab, so remove the lesson or task from the headers.")
        raise mistake(line.number, text)
    if sheet.cues and not earlier:
        text = gettext('The cues above belong to no scene. Add a "scene" line above the first cue.')
        raise mistake(line.number, text)
    if not earlier:
        draft.shared_files = draft.files
    draft.files, draft.undecided = dict(draft.shared_files), []
    start = earlier[-1].start + earlier[-1].minutes if earlier else 0
    is_taken = any(each.name == line.rest for each in earlier)
    earlier.append(SheetScene(line.rest, line.number, len(sheet.cues), start, sheet.scenario))
    if is_taken or not NAME.fullmatch(line.rest):
        text = gettext('Give each scene its own one-word name, as in "scene pods".')
        raise mistake(line.number, text)


def describe_scene(draft: Draft, line: Line) -> None:
    """Handle the lines between `scene` and its first cue."""
    if not draft.is_in_scene_heading:
        text = gettext('"{word}" describes a scene. Move it between "scene" and the first cue.')
        raise mistake(line.number, text.format(word=line.word))
    scene = draft.sheet.scenes[-1]
    if line.word == "title":
        scene.title[line.language] = line.rest
    elif line.word == "minutes":
        scene.minutes = read_minutes(line.number, line.rest)
    elif line.word == "scenario":
        scene.scenario = check_scenario(line.number, line.rest)
    else:
        scene.homework.append(check_lesson(line.number, line.rest))


def check_scene(draft: Draft, scene: SheetScene) -> None:
    """Raise ScriptError if a complete scene has no cues."""
    if scene.first_cue == len(draft.sheet.cues) or draft.sheet.scene_at(scene.first_cue) != scene:
        raise mistake(scene.line, gettext('This scene has no cues. Add "cue 0" below it.'))


def read_minutes(number: int, minutes: str) -> int:
    """Return the length of a class or a scene, or raise ScriptError."""
    if not re.fullmatch("[0-9]{1,3}", minutes):
        text = gettext('Set minutes to a whole number up to 999, not "{text}".')
        raise mistake(number, text.format(text=minutes))
    return int(minutes)


def check_scenario(number: int, name: str) -> str:
    """Return a starting point's name, or raise ScriptError."""
    if name not in catalogue.names():
        text = gettext('Unknown scenario "{name}".').format(name=name)
        raise mistake(number, text, suggest(name, catalogue.names()))
    return name


def check_lesson(number: int, name: str) -> str:
    """Return a lesson's name, or raise ScriptError."""
    if name not in all_lessons():
        text = gettext('Unknown lesson "{name}".').format(name=name)
        raise mistake(number, text, suggest(name, list(all_lessons())))
    return name
