"""A learner's progress in a series: what they've won, their shop, and the attempt that a step continues.

A learner's shop isn't stored. It's all of their wins, combined in the order of the steps, so no win replaces another.
"""

from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from msgspec.structs import replace

from clusterlab.accounts.models import Person
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import SHOP_FILE, with_shop
from clusterlab.disclosure import withheld_from
from clusterlab.practice import coursework
from clusterlab.practice.models import PRACTICE, AttemptTask
from clusterlab.series import limits
from clusterlab.series.catalog import WEEK, Series, Step
from clusterlab.series.salvage import make_readable
from clusterlab.series.shop_text import combine
from simulation.lab.pieces.stored_limits import limit_manifests

OWN, EXTENDED, KNOWN, CHOSEN, WITHHELD = "own", "extended", "known", "chosen", "withheld"
"""Where a starting file came from.

own: the learner won the step before. extended: their file, with the solutions of the steps that they skipped.
known: the known good one, because they have none. chosen: the known good one, because they asked for it.
withheld: their file, if they have one, without the skipped steps, whose solutions a course withholds.
"""


class Win(NamedTuple):
    """The manifests that an attempt started from, and those that won it."""

    step: Step
    origin: str
    start: str
    shop: str


class Shop(NamedTuple):
    """A learner's manifests, and the furthest step that they've won."""

    step: Step
    text: str


def list_rows(person: Person | None, series: Series) -> QuerySet[AttemptTask]:
    """Return a learner's untimed attempts at a series, the oldest first."""
    if person is None:
        return AttemptTask.objects.none()
    names = [each.task_name for each in series.list_steps()]
    rows = AttemptTask.objects.filter(
        attempt__person=person, attempt__mode=PRACTICE, name__in=names
    )
    return rows.order_by("attempt__started_at", "pk")


def is_won(row: AttemptTask) -> bool:
    """Return whether an attempt counts as a win. While its latest grade is held, the one that the learner saw decides."""
    if not row.won_shop or not row.is_held:
        return bool(row.won_shop)
    return bool(row.checked_grade and row.checked_grade.has_passed)


def list_won(person: Person | None, series: Series) -> set[str]:
    """Return the task names of the steps that a learner has won."""
    rows = list_rows(person, series).exclude(won_shop="")
    fields = ("name", "won_shop", "is_held", "checked_result")
    return {row.name for row in rows.only(*fields) if is_won(row)}


def find_shop(person: Person | None, series: Series, last: int | None = None) -> Shop | None:
    """Return a learner's shop, or None before their first win. `last` leaves out the steps after that number."""
    steps = {each.task_name: each for each in series.list_steps()[:last]}
    rows = list_rows(person, series).filter(name__in=steps).exclude(won_shop="")
    wins = [
        Win(step, origin_of(step, row.task), row.task.files[SHOP_FILE], row.won_shop)
        for row in rows.defer("commands", "result", "receipt")
        if is_won(row) and (step := steps[row.name])
    ]
    wins.sort(key=lambda each: each.step.number)
    return _combine_wins(tuple(wins)) if wins else None


@lru_cache(maxsize=limits.CACHED_SHOPS_MAX)
def _combine_wins(wins: tuple[Win, ...]) -> Shop:
    shop = Shop(wins[0].step, wins[0].shop)
    for win in wins[1:]:
        # Compare like with like: the earlier shop as this attempt would have received it.
        earlier = _advance(shop, win.step, completes=win.origin != WITHHELD)
        text = win.shop
        if earlier != win.start:
            base, ours = make_readable(win.start), make_readable(win.shop)
            text = combine(base, ours, earlier, win.step.series.has_one_design)
        shop = Shop(win.step, text)
    return shop


def _advance(shop: Shop, target: Step, completes: bool = True) -> str:
    """Return a shop as it is when a later step starts."""
    series, text = target.series, make_readable(shop.text)
    for step in series.list_steps()[shop.step.number : target.number]:
        text = series.begin(step, text)
        if completes and step != target:
            text = series.complete(step, text)
    return text


def origin_of(step: Step, task: Task) -> str:
    """Return where an attempt's starting file came from. Older attempts didn't store that."""
    if task.origin:
        return task.origin
    if limit_manifests(start := task.files[SHOP_FILE]) == step.series.known_shop(step):
        return KNOWN
    return OWN if start else WITHHELD


def carry_over(person: Person | None, step: Step, task: Task, wants_known: bool = False) -> Task:
    """Return a step's task with the learner's shop. The known good one solves the earlier steps, so it may be withheld."""
    if step.number == 1:
        return task
    series, shop = step.series, find_shop(person, step.series, step.number - 1)
    has_skipped = shop is None or shop.step.number < step.number - 1
    if (wants_known or has_skipped) and withheld_from(person and person.pk, task).files:
        text, origin = shop.text if shop else "", WITHHELD if has_skipped else OWN
    elif wants_known or shop is None:
        text, origin = series.known_shop(step), CHOSEN if wants_known else KNOWN
    else:
        text, origin = _advance(shop, step), EXTENDED if has_skipped else OWN
    if series is WEEK:
        # The owner's CPU limits, which a shop from an earlier release lacks.
        text = limit_manifests(text)
    return replace(with_shop(task, text), origin=origin)


def annotate_rows(person: Person | None, series: Series) -> QuerySet[AttemptTask]:
    """Return a learner's attempts, as `find_open_row` needs them.

    Assigned work isn't open. It's continued from its assignment, which may be gone.
    """
    is_assigned = Exists(coursework.hooks.all_assigned().filter(pk=OuterRef("attempt")))
    return (
        list_rows(person, series)
        .select_related("attempt")
        .annotate(
            is_open=Q(~is_assigned, attempt__finished_at=None),
            is_begun=~Q(won_shop="") | ~Q(commands=[]) | Q(lab__head__gt=0),
        )
    )


def find_open_row(
    rows: Iterable[AttemptTask], step: Step, is_current: Callable[[AttemptTask], bool]
) -> AttemptTask | None:
    """Return a step's last attempt with work in it, or else the last one that was looked at, if it's still current."""
    found = [each for each in rows if each.name == step.task_name and each.is_open]
    if begun := [each for each in found if each.is_begun]:
        return begun[-1]
    return found[-1] if found and is_current(found[-1]) else None
