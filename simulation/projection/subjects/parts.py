"""Helpers that limit the size of the tables for lesson figures."""

from collections.abc import Iterable
from itertools import islice

from simulation.kube.objects.kinds import AnyObject
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.projection.limits import SUBJECT_CHARACTERS_MAX, SUBJECT_PARTS_MAX, SUBJECT_ROWS_MAX


def user_objects[Object: AnyObject](objects: Iterable[Object]) -> list[Object]:
    """Return the oldest objects outside the system namespaces, up to the row limit."""
    candidates = (each for each in objects if each.metadata.namespace not in SYSTEM_NAMESPACES)
    return sorted(candidates, key=_creation_order)[:SUBJECT_ROWS_MAX]


def _creation_order(obj: AnyObject) -> tuple[int, str, str]:
    return obj.metadata.creation_timestamp or 0, obj.metadata.namespace, obj.metadata.name


def truncate_list[Item](items: Iterable[Item]) -> list[Item]:
    """Truncate a list to the maximum length for a row."""
    return list(islice(items, SUBJECT_PARTS_MAX))


def shorten(text: str) -> str:
    """Truncate text to the maximum length for a row, adding an ellipsis."""
    limit = SUBJECT_CHARACTERS_MAX
    return text if len(text) <= limit else f"{text[: limit - 1]}…"
