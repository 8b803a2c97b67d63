"""Demos: classes of one scene or without a script, named after that scene or their starting point."""

from django.utils.translation import gettext, override

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.sheets.cues import localize
from clusterlab.content.sheets.language.lines import read_lines
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.labs.gallery import STARTING_POINTS


def demo_sheet(scenario: str) -> str:
    """Return the cue sheet of a demo, which has a title, a scenario and nothing to do."""
    name = STARTING_POINTS[scenario].title if scenario in STARTING_POINTS else scenario
    lines = []
    for language in LANGUAGES:
        header = "title" if language == LANGUAGES[0] else f"title.{language}"
        with override(language):
            lines.append(f"# {header}: " + gettext("Demo: %(name)s") % {"name": gettext(name)})
    return "\n".join([*lines, f"# scenario: {scenario}", "", "cue", ""])


def name_after_scene(text: str) -> str:
    """Return a sheet with its first scene's title. The last header of each name is the one that counts."""
    rows, (scene, *_) = text.splitlines(keepends=True), parse_sheet(text).scenes
    titles = [f"# title.{each}: {localize(scene.title, each)}\n" for each in LANGUAGES]
    start = next(read_lines(text)).number - 1
    return "".join([*rows[:start], *titles, *rows[start:]])
