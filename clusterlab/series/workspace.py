"""What the page of a day or a job needs besides its task."""

from difflib import SequenceMatcher
from itertools import groupby

import msgspec
from django.utils.translation import get_language, gettext

from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.texts import to_plain_text
from clusterlab.content.week.registry import all_days, known_shop, the_week
from clusterlab.content.week.schema import Day
from clusterlab.content.week.shops import list_new_lines
from clusterlab.lessons.runs import own_shop
from clusterlab.practice.level_data import describe_piece
from clusterlab.practice.models import AttemptTask
from clusterlab.series import progress
from clusterlab.series.catalog import WEEK, Step
from clusterlab.series.nights import offer_night, offer_vote
from clusterlab.series.receipts import describe_receipt
from simulation.chaos.report import ROLLOUT
from simulation.kernel.records import Json

GUIDED_DAYS = 3
"""Each of these days hands over its own piece. After them, choosing the piece is the puzzle."""


def describe_origin(step: Step, task: Task) -> str:
    """Return a sentence on where the file that a step opened with came from. The first step has none."""
    if step.number == 1:
        return ""
    origin = progress.origin_of(step, task)
    if origin in (progress.KNOWN, progress.CHOSEN):
        return gettext("shop.yaml starts with a known good shop.")
    if origin == progress.EXTENDED:
        return gettext("This is your shop.yaml, plus the parts that you skipped.")
    if task.files[SHOP_FILE]:
        return gettext("The shop reopened from your shop.yaml.")
    return gettext(
        "shop.yaml is empty, because it would give away an earlier job. Do that job first."
    )


def describe_day(step: Step, row: AttemptTask) -> Json:
    """Return what a day adds to its level, and the pieces that the week has handed out so far."""
    day, days, language = WEEK.day_of(step), all_days(), get_language()
    text, person = day.texts[language], row.attempt.person
    purposes = the_week().texts[language].parts["apps"].items
    tomorrow = next(iter(days[day.number :]), None)
    pieces = [
        describe_piece(each.file.piece, each.file.stops) | {"about": each.texts[language].piece}
        for each in _list_piece_days(day.number)
    ]
    return {
        "pieces": pieces,
        "day": {
            **{
                name: getattr(text, name)
                for name in ("title", "subject", "owner", "thanks", "takeaway")
            },
            "name": day.name,
            "piece": day.file.piece if day.number <= GUIDED_DAYS else None,
            "is_release": day.file.disaster.kind == ROLLOUT,
            "shop": own_shop.latest_shop(person.pk).name,
            "apps": dict(
                zip(row.task.definition.chaos.apps, map(to_plain_text, purposes), strict=True)
            ),
            "changes": _find_owners_lines(step, row.task.files[SHOP_FILE]),
            "left": len(days) - day.number,
            "receipt": describe_receipt(row),
            # The last day leads to the finished shop, which offers the night.
            "night": tomorrow
            and msgspec.to_builtins(offer_night(person, step) or offer_vote(step)),
            "tomorrow": tomorrow
            and {
                "name": tomorrow.name,
                "title": tomorrow.texts[language].title,
                "subject": tomorrow.texts[language].subject,
            },
        },
    }


def _list_piece_days(number: int) -> list[Day]:
    """Return the days whose pieces are on offer. The later ones arrive together, in an order that gives nothing away."""
    guided, later = all_days()[:GUIDED_DAYS], all_days()[GUIDED_DAYS:]
    if number <= GUIDED_DAYS:
        return list(guided[:number])
    return [*guided, *sorted(later, key=lambda each: each.file.piece)]


def _find_owners_lines(step: Step, shop: str) -> list[tuple[int, str]]:
    """Return where a file has the lines that the owner writes into the known good shop this morning."""
    written = list_new_lines(known_shop(step.number - 1), WEEK.known_shop(step))
    lines, found = shop.splitlines(), list[int]()
    for _, run in groupby(enumerate(written), lambda each: each[1][0] - each[0]):
        block, stripped = [text.strip() for _, (_, text) in run], [e.strip() for e in lines]
        match = SequenceMatcher(None, stripped, block, autojunk=False).find_longest_match()
        found += range(match.a, match.a + match.size)
    return [(index + 1, lines[index]) for index in found]
