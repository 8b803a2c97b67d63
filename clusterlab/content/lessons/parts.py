"""The parts of the second course, in the order in which they're taken."""

from typing import NamedTuple

from django.utils.translation import gettext_noop


class Part(NamedTuple):
    """Some lessons, and the job that uses them."""

    title: str
    lessons: tuple[int, ...]
    """Their numbers, which only identify them."""
    shop_job: str = ""
    """The name of a task. A part without one is optional."""


PARTS = (
    Part(gettext_noop("Ship it"), (13, 14, 15, 16, 17, 18, 32, 28, 34), "ship-the-shop"),
    Part(gettext_noop("Expose it"), (33, 26, 24), "expose-the-shop"),
    Part(gettext_noop("Keep its data"), (19, 20, 21, 29), "keep-the-orders"),
    Part(gettext_noop("Secure it"), (25, 31), "secure-the-shop"),
    Part(gettext_noop("For operators"), (22, 23, 27, 30)),
)
JOBS_TITLE = gettext_noop("Your shop, from an empty file")
SHOP_JOB_NAMES = tuple(each.shop_job for each in PARTS if each.shop_job)
_ORDER = [number for each in PARTS for number in each.lessons]


def find_part(number: int) -> Part | None:
    """Return the part that has a built-in lesson, or None for the first course's."""
    return next((each for each in PARTS if number in each.lessons), None)


def place_of(number: int) -> int:
    """Return a built-in lesson's position among the lessons of both courses."""
    return min(_ORDER) + _ORDER.index(number) if number in _ORDER else number
