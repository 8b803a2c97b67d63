"""A night: one of On call's causes, in the shop that won a day of the week or passed a job."""

from functools import lru_cache
from typing import Any, NamedTuple

import msgspec
import yaml
from django.utils.translation import gettext, override
from msgspec.structs import replace

from clusterlab.content import limits
from clusterlab.content.alerts.judge import judge
from clusterlab.content.alerts.loader import expand_command
from clusterlab.content.alerts.opening import Opening
from clusterlab.content.alerts.registry import load_case
from clusterlab.content.alerts.schema import Case
from clusterlab.content.lessons.schema import LabSetup
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.shop_file import SHOP_FILE, SOLUTION_FILE
from clusterlab.content.week import registry
from clusterlab.content.week.loader import NIGHT_FILE
from clusterlab.content.week.schema import Day, Night
from clusterlab.transactions import unlocked
from simulation.scenarios.runner import Snapshot

CLUSTER_FILE, OVERLAY_FILE = "cluster.yaml", "overlay.yaml"
MARK_APPLIED = f"kubectl apply set-last-applied --create-annotation -f {SHOP_FILE} || true"
"""The scenario creates the shop, but to its learner, it came from `kubectl apply`."""


class Setting(NamedTuple):
    """A night, and the cluster that it happens in."""

    night: Night
    goals: dict[str, str]
    """By language."""
    known_shop: str
    scenario: str
    overlay: dict[str, Any]
    has_orders: bool
    """Whether the shop has a database, in which the alert's own setup can place orders."""


@lru_cache(maxsize=limits.CACHED_CASES_MAX)
@unlocked
def find_setting(name: str) -> Setting | None:
    """Return the night that follows a day or a job, if one does."""
    if (day := registry.find_day(name)) and day.night:
        goals = {language: text.night for language, text in day.texts.items()}
        return _set_in_week(day, day.night, goals)
    if (task := all_tasks().get(name)) and task.shop_job:
        night = msgspec.yaml.decode(task.files[NIGHT_FILE], type=Night)
        goals = {language: text.night for language, text in task.texts.items()}
        shop, overlay = task.files[SOLUTION_FILE], {"dns": night.dns}
        return Setting(night, goals, shop, task.scenario, overlay, has_orders=True)
    return None


def _set_in_week(day: Day, night: Night, goals: dict[str, str]) -> Setting:
    week = registry.the_week()
    load = {
        url.removeprefix("http://"): int(rate.removesuffix("/s"))
        for _, rate, url in map(str.split, week.shared.traffic)
    }
    shop = registry.known_shop(day.number)
    return Setting(night, goals, shop, week.scenario, {"load": load}, has_orders=False)


def _set_former_night(name: str, case: Case) -> Setting:
    """A stored night whose day no longer has one keeps its shop, and gets the rest from its alert."""
    day = registry.find_day(name) or registry.all_days()[-1]
    night = Night(case.alert, case.cause, [], [], case.commands)
    return _set_in_week(day, night, {language: text.goal for language, text in case.texts.items()})


@lru_cache(maxsize=limits.CACHED_CASES_MAX)
@unlocked
def build_night(
    name: str,
    shop: str,
    alert: str,
    cause: str,
    seed: int,
    stored: tuple[tuple[str, str], ...] = (),
) -> Case:
    """Return a night. Without `shop`, it has the known good manifests, and its text says so."""
    case = load_case(alert, cause, seed, stored)
    setting = find_setting(name) or _set_former_night(name, case)
    night, manifests = setting.night, shop or setting.known_shop
    # The shop is part of the scenario, because the judge compares a repair with that.
    overlay = setting.overlay | {"manifests": manifests, "files": {SHOP_FILE: manifests}}
    texts = {}
    for language, text in case.texts.items():
        notice = "" if shop else registry.the_week().read_sentence("known-shop", language)
        with override(language):
            # The alert's own title is about its own routes.
            title = gettext("Customers are getting errors") if night.routes else text.title
        texts[language] = replace(
            text, title=title, goal=f"{setting.goals[language]} {notice}".strip()
        )
    return replace(
        case,
        lab=LabSetup(scenario=f"./{CLUSTER_FILE}", adds=f"./{OVERLAY_FILE}"),
        files={CLUSTER_FILE: setting.scenario, OVERLAY_FILE: yaml.safe_dump(overlay)},
        setup=[MARK_APPLIED, *(case.setup if setting.has_orders else [])],
        before=night.before,
        after=night.after,
        routes=night.routes or case.routes,
        symptom=night.symptom or case.symptom,
        restored=night.restored or case.restored,
        intact={},
        commands=[line for each in night.commands for line in expand_command(each)],
        texts=texts,
    )


def find_mistake(name: str, case: Case, opening: Opening) -> str:
    """Return why a night wouldn't be true or fair in a shop, or "" if it would."""
    setting = find_setting(name) or _set_former_night(name, case)
    has_errors = any(samples[-1].error_percent for samples in opening.routes.values())
    if has_errors == setting.night.is_served:
        return "Customers get errors." if has_errors else "No customer gets an error."
    opened = Snapshot.take_uncompressed(opening.lab)
    if judge(case, opened, opened).is_restored:
        return "The alert ends by itself."
    repaired = open_sandbox(opened, {})
    repaired.run(case.repair)
    outcome = judge(case, opened, Snapshot.take_uncompressed(repaired.lab))
    is_sound = outcome.is_restored and outcome.is_fixed and not outcome.damage
    return "" if is_sound else f"The cause's repair doesn't earn its verdicts: {outcome}"
