"""Demos: classes without a script, named after their starting point."""

from django.utils.translation import gettext, gettext_noop, override

from clusterlab.lessons.registry import LANGUAGES
from simulation.scenarios import catalogue

STARTING_POINTS = {
    catalogue.DEFAULT: gettext_noop("The shop"),
    "shop-v2": gettext_noop("Shop with a database"),
    catalogue.LARGE: gettext_noop("Large cluster"),
    "servers": gettext_noop("Docker servers"),
}


def title_of(scenario: str) -> str:
    """Return the name of a starting point in the active language."""
    return gettext(STARTING_POINTS.get(scenario, scenario))


def demo_sheet(scenario: str) -> str:
    """Return the cue sheet of a demo, which has a title, a scenario and nothing to do."""
    lines = []
    for language in LANGUAGES:
        with override(language):
            title = gettext("Demo: %(name)s") % {"name": title_of(scenario)}
        lines.append(f"# title{'' if language == LANGUAGES[0] else f'.{language}'}: {title}")
    return "\n".join([*lines, f"# scenario: {scenario}", "", "cue", ""])
