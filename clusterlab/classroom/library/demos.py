"""Demos: classes without a script, named after their starting point."""

from django.utils.translation import gettext, override

from clusterlab.content.languages import LANGUAGES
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
