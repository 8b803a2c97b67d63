"""Which lines of the week's shop.yaml the learner wrote, rather than the owner or a day that they skipped."""

from collections.abc import Container
from difflib import SequenceMatcher

from clusterlab.content.week import registry
from clusterlab.series.catalog import WEEK
from clusterlab.series.progress import Shop
from clusterlab.series.shop_text import read_objects, split_documents
from simulation.formats.yaml_loader import LoadError


def mark_own_lines(shop: Shop, won: Container[str]) -> list[tuple[str, bool]]:
    """Return each line, and whether the learner wrote it. `won` has the task names of the days that they won."""
    given = registry.known_shop(0)
    for step in WEEK.list_steps()[: shop.step.number]:
        given = WEEK.begin(step, given)
        given = given if step.task_name in won else WEEK.complete(step, given)
    # The apps look so much alike that a diff of whole files would match one with another.
    originals = {_identify(each): each.splitlines() for each in split_documents(given)}
    marked = []
    for document in split_documents(shop.text):
        lines, original = document.splitlines(), originals.get(_identify(document), [])
        blocks = SequenceMatcher(None, original, lines, autojunk=False).get_matching_blocks()
        kept = {index for _, start, size in blocks for index in range(start, start + size)}
        marked += [(line, i not in kept and line != "---") for i, line in enumerate(lines)]
    return marked


def _identify(document: str) -> frozenset[tuple[str, str]]:
    try:
        return frozenset(read_objects(document))
    except LoadError, RecursionError:
        return frozenset()
