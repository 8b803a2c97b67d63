"""The bundled week, and the task that a day is for one learner's shop."""

import json
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import msgspec
from django.conf import settings

from clusterlab.content import variants
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.tasks.schema import (
    REPAIR,
    WEEK,
    ChaosSetup,
    Check,
    Definition,
    Task,
    TaskText,
)
from clusterlab.content.tasks.shop_file import SHOP_FILE, merge_manifests
from clusterlab.content.texts import Section
from clusterlab.content.week import shops
from clusterlab.content.week.loader import Week, load_week
from clusterlab.content.week.schema import Day
from clusterlab.transactions import unlocked
from simulation.chaos.failures import script_failure
from simulation.chaos.report import Failure
from simulation.formats.yaml_editor import read_documents
from simulation.lab.pieces.manifests import CONTAINER, Manifests, name_of, value_at
from simulation.lab.pieces.stored_limits import limit_manifests

WEEK_DIR = Path(settings.BASE_DIR) / "week"
DAY_MINUTES = 5


@cache
@unlocked
def the_week() -> Week:
    """Return the bundled week."""
    return load_week(WEEK_DIR)


def all_days() -> list[Day]:
    """Return the days in order."""
    return the_week().days


def find_day(name: str) -> Day | None:
    """Return a day by its own name, or by its task's."""
    return next((each for each in all_days() if name in (each.name, each.task_name)), None)


@cache
@unlocked
def known_shop(days_won: int) -> str:
    """Return the manifests of a shop that has won the first days with their intended pieces."""
    if not days_won:
        return the_week().shop
    day = all_days()[days_won - 1]
    return shops.solve(day, open_day(day, known_shop(days_won - 1)))


def open_day(day: Day, shop: str) -> str:
    """Return a shop with the owner's change for a day, and with the owner's CPU limit on every app."""
    return limit_manifests(merge_manifests(shop, day.changes))


def build_task(day: Day, shop: str = "") -> Task:
    """Return a day as a level. `shop` is yesterday's manifests, by default the known good ones."""
    week, days = the_week(), all_days()[: day.number]
    shared, variables = week.shared, _describe_owners_choices(day.number)
    rules = variants.fill_all(msgspec.to_builtins(shared.rules), variables)
    # Today's disaster comes first, because it's the one that the page plays.
    groups = [each.name for each in (day, *days[:-1])]
    definition = Definition(
        topic="cluster",
        level="easy",
        kind=REPAIR,
        minutes=DAY_MINUTES,
        checks={
            "survives": Check(points=1, survives=groups),
            "budget": Check(budget=day.file.budget),
            **msgspec.convert(rules, dict[str, Check]),
        },
        solution=[],
        lesson=day.lesson,
        lab=shared.lab,
        # An autoscaler needs a few readings before the morning looks calm.
        setup=[f"kubectl apply -f {SHOP_FILE}", "wait 1m", *shared.traffic, "wait 3m"],
        files=[SHOP_FILE],
        chaos=ChaosSetup(
            apps=shared.apps,
            # An autoscaler takes five minutes to return to its usual count.
            before=[*shared.traffic, "wait 7m"],
            by_service=True,
        ),
        survival=day.number,
        # The trials already watch the apps, so this only compares the shop with the morning's.
        healthy=[],
        may_break={"deleted": "The rules say what the owner needs. The rest is the learner's own."},
    )
    return Task(
        name=day.task_name,
        seed=1,
        variables={},
        definition=definition,
        scenario=week.scenario,
        files={SHOP_FILE: open_day(day, shop or known_shop(day.number - 1))},
        texts={language: _text(day, language) for language in LANGUAGES},
        source=WEEK,
        notes_opening=True,
        disasters=[each for today in (day, *days[:-1]) for each in _list_failures(today)],
    )


def _list_failures(day: Day) -> Iterator[Failure]:
    script = day.file.disaster
    lines = [line for beat in script.beats for line in beat]
    for target in script.each or [""]:
        commands = variants.fill_all(lines, script.variables_for(target))
        yield script_failure(day.name, script.kind, target, commands)


@cache
def _describe_owners_choices(number: int) -> dict[str, str]:
    """Return the variables of the rules in week.yaml."""
    apps = Manifests(read_documents(known_shop(number))).of_kind("Deployment")

    def by_app(*path: str) -> str:
        return json.dumps({name_of(each): value_at(each, (*CONTAINER, *path)) for each in apps})

    reports = sum(each["spec"]["replicas"] for each in apps if name_of(each) == "report")
    cpus, limits = (by_app("resources", each, "cpu") for each in ("requests", "limits"))
    return {"images": by_app("image"), "cpus": cpus, "limits": limits, "reports": str(reports)}


def _text(day: Day, language: str) -> TaskText:
    own, shared = day.texts[language], the_week().texts[language]
    return TaskText(
        title=own.title,
        summary=own.goal,
        task=shared.parts["task"],
        hints=own.hints,
        checks=shared.parts["checks"].parts,
        solution=Section(0, own.hints.items[-1:]),
    )
