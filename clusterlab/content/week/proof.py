"""Proves each day: yesterday's shop loses it, the intended piece wins it, and more replicas alone don't."""

from collections.abc import Callable, Iterator, Sequence

from clusterlab.content.alerts.proof import Trial
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.level import LevelTry, cost_of
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.week import dials, nights, registry, shops
from clusterlab.content.week.loader import DAY_FILE
from clusterlab.content.week.schema import Day
from clusterlab.content.week.shop_lab import reopen
from simulation.lab.genesis import Genesis
from simulation.lab.pieces.catalog import REPLICAS
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Snapshot

SEEDS = (7, 1, 2, 3)
"""Learners' labs have the first one."""


def find_mistakes(day: Day, seed: int) -> Iterator[str]:
    """Describe what's wrong with a day on one seed."""
    task = registry.build_task(day)
    genesis = Genesis(seed, task.definition.lab.scenario, task.scenario, CREATED_AT)
    morning, apps = task.files[SHOP_FILE], task.definition.chaos.apps

    def open_shop(shop: str) -> Snapshot:
        lab = reopen(task, genesis, shop)
        assert lab, f"This shop doesn't open:\n{shop}"
        return lab

    start = open_shop(morning)
    if not any(LevelTry(task, start, start).find_disaster().losses.values()):
        yield "Yesterday's shop loses no request in this disaster."
    solved = LevelTry(task, start, open_shop(shops.solve(day, morning)))
    if failed := [name for name, each in solved.grade.checks.items() if not each.passed]:
        yield f"The solution fails {failed[0]}: {solved.grade.checks[failed[0]]}"
    elif (cost := cost_of(task.definition, solved.grade) or 0) < day.file.budget.best:
        yield f"The solution costs {cost}, which is less than the best known cost."
    if day.file.piece != REPLICAS:
        for values in (*({app: 3} for app in apps), dict.fromkeys(apps, 4)):
            tried = LevelTry(task, start, open_shop(dials.turn_dial(morning, REPLICAS, values)))
            is_survived = not tried.find_disaster().victims
            if is_survived and tried.grade.has_passed:
                yield f"More replicas alone win this day: {values}."


def find_night_mistakes(name: str, seed: int, shop: str = "") -> Iterator[str]:
    """Describe what's wrong with the night after a day or a job, by default in the known good shop."""
    if setting := nights.find_setting(name):
        trial = Trial(
            nights.build_night(name, shop, setting.night.alert, setting.night.cause, seed)
        )
        if mistake := nights.find_mistake(name, trial.case, trial.opening):
            yield f"At night: {mistake}"


def prove_week(say: Callable[[str], None], seeds: Sequence[int] = SEEDS) -> list[Problem]:
    """Prove every day, and return what's wrong."""
    say("\nweek")
    try:
        days = registry.all_days()
    except InvalidContent as mistakes:
        return mistakes.problems
    problems = []
    for day in days:
        file = f"week/{day.number}-{day.name}/{DAY_FILE}"
        found = [
            f"Seed {seed}: {text}"
            for seed in seeds
            for text in (*find_mistakes(day, seed), *find_night_mistakes(day.name, seed))
        ]
        problems += [Problem(file, 0, text) for text in found]
        if not found:
            say(f"  {day.name:<12} needs its piece, and wins with it, on {len(seeds)} seeds")
    return problems
