"""The shared health check: a task's apps finish their rollouts, and then stay ready without restarts.

In a lab that noted its opening, they also have to listen, and every route that worked then has to work now.
"""

from clusterlab.content.tasks.app_states import (
    AppState,
    Trouble,
    explain_restarts,
    is_deaf,
    list_listed_workloads,
    read_apps,
)
from clusterlab.content.tasks.experiments import find_opening
from clusterlab.content.tasks.routes import find_broken_route
from clusterlab.content.tasks.schema import Task
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.world import World
from simulation.lab.conditions.facts import key_of
from simulation.lab.lab import Lab
from simulation.scenarios.runner import Snapshot

READY_WITHIN: Duration = 10 * MINUTE
"""A Deployment's default progress deadline. It outlasts the longest back-off of a pod that was just fixed."""
STAYS_READY: Duration = 5 * MINUTE
LOOK_EVERY: Duration = 10 * SECOND
"""Restart counts and transition times reveal what happened in between."""


def find_trouble(task: Task, lab: Lab, start: Snapshot) -> Trouble | None:
    """Run a private copy of a lab, and return the first thing that goes wrong with its apps."""
    apps, is_compared = task.definition.healthy or [], find_opening(task, lab) is not None
    if not (apps or is_compared):
        return None
    found = _wait_until_ready(lab, apps) or watch_apps(lab, apps)
    if found is None:
        silent = _find_silent_app(lab.world, apps, start)
        return silent or (_compare_with_start(task, lab, start.thaw()) if is_compared else None)
    key, trouble = found
    return explain_restarts(lab.world, key, trouble.app) if trouble.key == "restarts" else trouble


def _compare_with_start(task: Task, lab: Lab, start: Lab) -> Trouble | None:
    apps = task.definition.healthy or []
    # A task may run a server's image as a tool, with another command.
    tools = {e.key for e in list_listed_workloads(start.world, apps) if is_deaf(start.world, e)}
    for each in list_listed_workloads(lab.world, apps):
        if each.key not in tools and is_deaf(lab.world, each):
            return Trouble("deaf", each.name)
    return find_broken_route(start.world, lab.world, task.definition.may_break)


def _wait_until_ready(lab: Lab, apps: list[str]) -> tuple[str, Trouble] | None:
    end = lab.now + READY_WITHIN
    while True:
        troubles = ((key, each.trouble) for key, each in read_apps(lab.world, apps) if each.trouble)
        found = next(troubles, None)
        if found is None or found[1].key == "gone" or lab.now >= end:
            return found
        lab.advance(lab.now + LOOK_EVERY)


def watch_apps(lab: Lab, apps: list[str]) -> tuple[str, Trouble] | None:
    """Let five minutes pass, and return the first ready app that doesn't stay ready, with its key."""
    states = dict(read_apps(lab.world, apps))
    for _ in range(STAYS_READY // LOOK_EVERY):
        moves = lab.world.moves
        lab.advance(lab.now + LOOK_EVERY)
        if lab.world.moves == moves:
            continue
        earlier, states = states, dict(read_apps(lab.world, apps))
        for key, before in earlier.items():
            if trouble := _compare(before, states.get(key, AppState(before.name))):
                return key, trouble
    return None


def _compare(before: AppState, now: AppState) -> Trouble | None:
    """Return what went wrong between two looks. An autoscaler may add and remove pods."""
    kept = [(each, now.ready[id]) for id, each in before.ready.items() if id in now.ready]
    if any(new.restarts > old.restarts for old, new in kept):
        return Trouble("restarts", now.name)
    needed = min(len(before.ready), now.wanted) if now.is_autoscaled else len(before.ready)
    if sum(old == new for old, new in kept) < needed:
        return now.trouble or Trouble("interrupted", now.name)
    return None


def _find_silent_app(world: World, apps: list[str], start: Snapshot) -> Trouble | None:
    """Find an app that is ready, but fails every request. Traffic that the learner added doesn't count."""
    routes = world.traffic.state.routes
    dead = [name for name, e in routes.items() if e.rates.failed and not e.rates.ok + e.rates.slow]
    original = start.thaw().world.traffic.state.routes if dead else {}
    for name in dead:
        if (route := original.get(name)) and route.rps and route.service in map(key_of, apps):
            return Trouble("silent", route.service.partition("/")[2], name)
    return None
