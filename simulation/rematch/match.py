"""Sets up a rematch from an outage, and judges an attempt. Both raise TooMuchWork at the chaos test's limits."""

from collections.abc import Iterable
from typing import NamedTuple

from simulation.chaos import apps as chaos_apps
from simulation.chaos.app_settings import read_app_settings
from simulation.chaos.failures import rate_command
from simulation.chaos.limits import CHAOS_NODES_MAX
from simulation.chaos.needs import add_needs
from simulation.chaos.planning import wait_until_steady
from simulation.chaos.report import TRAFFIC, App, Failure
from simulation.chaos.traits import add_traits
from simulation.chaos.trial import open_copy, run_failure
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.records import Record
from simulation.kube.faults.repeats import RepeatableAction
from simulation.kube.scheduler.conversion import requests_of
from simulation.kube.world import World
from simulation.rematch.data import Database, list_databases, require_same_data
from simulation.rematch.strikes import build_failure, list_targets
from simulation.rematch.trial import Trial
from simulation.scenarios.runner import Snapshot

WON, BETTER, SAME, WORSE, STUCK = "won", "better", "same", "worse", "stuck"
NOISE_PERCENT = 10
"""Differences below this percentage are noise from heartbeat timing."""


class Cost(Record):
    """The resources that the apps reserve."""

    pods: int
    millicores: int


class Match(Record):
    """A failure to repeat, and the baseline result from the unchanged lab."""

    repeat: RepeatableAction
    first: Trial
    traffic: dict[str, int]
    cost: Cost
    weak_apps: list[App]
    """The app with the most failed requests, and the apps that caused them. If a proxy failed, only the proxy."""
    databases: dict[str, Database] = {}


class Verdict(NamedTuple):
    """The result of an attempt."""

    outcome: str
    trial: Trial
    cost: Cost
    start: Snapshot
    """The settled lab that the failure was played on."""


def set_up_match(before: Snapshot, repeats: list[RepeatableAction]) -> Match:
    """Set up a rematch for an outage's most damaging action. Raise Refused if no change to an app would help."""
    world = before.thaw().world
    by_target = {each.target: each for each in repeats[:CHAOS_NODES_MAX]}
    failures = (build_failure(world, each, target) for target, each in by_target.items())
    first = _run_worst_trial(before, _find_apps(world), failures)
    if not first.lost:
        weakness = next(iter(first.result.weaknesses), None)
        if len(by_target) > 1 or weakness is None:
            raise Refused("why-not-alone")
        raise Refused(weakness.key, **weakness.params)
    repeat, (victim, cell) = by_target[first.failure.id], first.worst_affected
    blamed_names = {each.params.get("app") for each in cell.causes} - {victim.name}
    weak_apps = [victim, *(each for each in first.apps if each.name in blamed_names)]
    if len(weak_apps) > 1 and any(each.key == "chaos-needs-proxy" for each in cell.causes):
        # Every app behind a proxy fails with it, so the busiest one is no weaker than the others.
        del weak_apps[0]
    # An attempt is tested against its worst target, so the unchanged lab has to be too.
    if other_targets := [e for e in list_targets(world, repeat, weak_apps) if e != repeat.target]:
        other = _run_worst_trial(
            before, first.apps, (build_failure(world, repeat, each) for each in other_targets)
        )
        if compare(first.lost, other) == WORSE:
            first = other
    traffic = {name: each.rps for name, each in world.traffic.state.routes.items()}
    return Match(
        repeat, first, traffic, _measure_cost(world), weak_apps, list_databases(world, first.apps)
    )


def judge_attempt(match: Match, changed: Snapshot) -> Verdict:
    """Let a lab settle, and repeat the failure. Raise Refused if an app doesn't work even before that."""
    runner = open_copy(changed)
    world = runner.lab.world
    traffic = dict.fromkeys(world.traffic.state.routes, 0) | match.traffic
    runner.run([rate_command(world, name, rps) for name, rps in traffic.items()])
    wait_until_steady(runner)
    apps = _find_apps(world)
    for each in match.first.apps:
        if not each.broken and (each.routes or each in match.weak_apps):
            _require_working(each, apps)
    databases = list_databases(world, apps)
    require_same_data(match.databases, databases)
    start = Snapshot.take_uncompressed(runner.lab)
    failures = (
        build_failure(world, match.repeat, e)
        for e in list_targets(world, match.repeat, match.weak_apps)
    )
    trial = _run_worst_trial(start, apps, failures)
    outcome = compare(match.first.lost, trial)
    if outcome == WON and match.repeat.kind != TRAFFIC:
        # The failure hit the weak app's pods, so a separate database must have served the requests.
        for each in match.weak_apps:
            if each.key in databases and databases[each.key].pods > 1:
                raise Refused("why-separate-data", app=each.name)
    if trial.data_loss and outcome != STUCK:
        if not match.first.data_loss:
            outcome = WORSE
        elif outcome == WON:
            outcome = BETTER
    return Verdict(outcome, trial, _measure_cost(world), start)


def _require_working(before: App, apps: list[App]) -> None:
    app = next((each for each in apps if each.key == before.key), None)
    if app is None or not app.ready or not set(before.routes) <= set(app.routes):
        raise Refused("why-down-before", app=before.name)
    if app.broken:
        raise Refused(app.broken.key, **app.broken.params)


def _find_apps(world: World) -> list[App]:
    notes: list[Reason] = []
    found = chaos_apps.find_apps(world, notes, only_serving_counts=True)
    return list(
        add_traits(world, add_needs(world, found, read_app_settings(world, found), False, notes))
    )


def _run_worst_trial(start: Snapshot, apps: list[App], failures: Iterable[Failure]) -> Trial:
    trials = []
    for failure in failures:
        result = run_failure(start, apps, failure)
        if error_reason := result.why_not_tested:
            raise Refused(error_reason.key, **error_reason.params)
        trials.append(Trial(apps, failure, result))
    return max(
        trials,
        key=lambda each: (each.is_stuck, each.lost, bool(each.data_loss), -each.lost_to_cluster),
    )


def compare(lost_before: int, trial: Trial) -> str:
    """Return a trial's outcome, compared with an earlier trial that lost `lost_before` requests."""
    if trial.is_stuck:
        return STUCK
    if not trial.lost:
        return WON
    if 100 * abs(trial.lost - lost_before) <= NOISE_PERCENT * lost_before:
        return SAME
    return BETTER if trial.lost < lost_before else WORSE


def _measure_cost(world: World) -> Cost:
    workloads = chaos_apps.tested_workloads(world)
    pods = [pod for each in workloads for pod in each.pods if chaos_apps.is_live(world, pod)]
    millicores = sum(requests_of(pod).get("cpu", 0) for pod in pods)
    return Cost(len(pods), millicores)
