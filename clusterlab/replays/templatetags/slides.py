"""A template filter that lets instructors' pages link a lesson to its slides."""

from django import template
from django.utils.translation import get_language

from clusterlab.content.sheets.cues import localize
from clusterlab.replays import ready_made

register = template.Library()


@register.filter
def decks(lesson: str) -> list[tuple[str, str]]:
    """Return the replay's ID and the title of each scene that has a lesson as its homework."""
    return [
        (id, localize(each.scene.title, get_language()))
        for id, each in ready_made.load_all().items()
        if lesson in each.scene.homework
    ]
