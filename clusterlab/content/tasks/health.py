"""The shared health check: a task's apps finish their rollouts, and then stay ready without restarts.

In a lab that noted its opening, they also have to listen, and the rest of the cluster mustn't be damaged.
"""

from clusterlab.content.tasks.app_states import (
    OPTIONAL,
    AppState,
    Trouble,
    explain_restarts,
    is_deaf,
    list_listed_workloads,
    read_apps,
)
from clusterlab.content.tasks.damage.comparison import (
    Baseline,
    Comparison,
    read_scenario,
)
from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.content.tasks.damage.recreation import list_stale_pods
from clusterlab.content.tasks.damage.survey import Survey
from clusterlab.content.tasks.experiments import find_opening
from clusterlab.content.tasks.schema import INCIDENT, Task
from clusterlab.content.variants import fill
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.world import World
from simulation.lab.conditions.facts import key_of
from simulation.lab.lab import Lab
from simulation.scenarios.runner import Runner, Snapshot

READY_WITHIN: Duration = 10 * MINUTE
"""A Deployment's default progress deadline. It outlasts the longest back-off of a pod that was just fixed."""
STAYS_READY: Duration = 5 * MINUTE
LOOK_EVERY: Duration = 10 * SECOND
"""Restart counts and transition times reveal what happened in between."""
DESIGN_CHOICES = (
    "replicas",
    "protection|weakened requests.cpu|limits.memory|livenessProbe",
    "autoscaler",
    "budget",
    "undrainable",
    "downtime",
    "worker",
    "taint",
)
"""What a survival challenge leaves to the learner. Its own trials and rules judge these."""


def find_trouble(task: Task, lab: Lab, start: Snapshot) -> Damage | None:
    """Run a private copy of a lab, and return the first thing that goes wrong with its apps or the rest of it."""
    apps, opening = task.definition.healthy or [], find_opening(task, lab)
    if not (apps or opening):
        return None
    if found := _wait_until_ready(lab, apps) or watch_apps(lab, apps):
        key, trouble = found
        is_restart = trouble.key == "restarts"
        return _report(explain_restarts(lab.world, key, trouble.app) if is_restart else trouble)
    if silent := _find_silent_app(lab.world, apps, start):
        return _report(silent)
    if opening is None:
        return None
    opened = start.thaw()
    if deaf := _find_deaf_app(opened.world, lab.world, apps):
        return _report(deaf)
    return next(iter(find_damage(task, opened, lab)), None)


def find_damage(task: Task, opened: Lab, lab: Lab) -> list[Damage]:
    """Run a private copy of a lab, and return what it has lost since it opened."""
    # A stored attempt at an incident opens with its fault.
    # A repair may undo any part of that, and needn't undo all of it.
    is_incident = task.definition.kind == INCIDENT
    baseline = read_scenario(opened.genesis) if is_incident else Baseline(opened.world)
    comparison = Comparison(baseline, Runner(lab), list_exemptions(task), STAYS_READY)
    if is_incident:
        comparison.tolerate(Runner(opened))
    return (
        comparison.find_damage(lab.now + READY_WITHIN)
        or comparison.find_scheduled_damage()
        or comparison.find_latent_damage(list_stale_pods(Survey(opened.world), Survey(lab.world)))
    )


def list_exemptions(task: Task) -> list[str]:
    """Return the damage that a task allows."""
    definition = task.definition
    optional = (each for each in definition.healthy or () if each.endswith(OPTIONAL))
    return [
        *(fill(each, task.variables) for each in definition.may_break),
        *(
            each.removesuffix(OPTIONAL).replace("/", " ")
            for each in optional
            if definition.kind != INCIDENT
        ),
        *(DESIGN_CHOICES if definition.survival else ()),
    ]


def _report(trouble: Trouble) -> Damage:
    return Damage(trouble.key, {"app": trouble.app, "status": trouble.status})


def _find_deaf_app(start: World, world: World, apps: list[str]) -> Trouble | None:
    # A task may run a server's image as a tool, with another command.
    tools = {each.key for each in list_listed_workloads(start, apps) if is_deaf(start, each)}
    for each in list_listed_workloads(world, apps):
        if each.key not in tools and is_deaf(world, each):
            return Trouble("deaf", each.name)
    return None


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
    for _ in range(STAYS_READY // LOOK_EVERY if apps else 0):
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
