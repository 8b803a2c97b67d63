"""Brings a copy of the learner's lab to rest, so that a verdict doesn't depend on what they tried or how long they waited."""

import re

from clusterlab.content.tasks.app_states import list_listed_workloads, read_apps
from clusterlab.content.tasks.experiments import find_opening, forget_restarts, undo_faults
from clusterlab.content.tasks.health import LOOK_EVERY, READY_WITHIN, watch_apps
from clusterlab.content.tasks.memo import NO_MEMO, Memo
from clusterlab.content.tasks.patience import is_finishing
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.survival import Survival, rules_of
from simulation.kernel.units import SECOND, Duration
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_active
from simulation.kube.world import World
from simulation.lab.lab import Lab
from simulation.scenarios.runner import Runner, Snapshot

STARTING = re.compile(r"PodInitializing|Init:\d+/\d+")
"""A pod that stays in ContainerCreating waits for a volume, which isn't a slow start."""
CREATION_TIME: Duration = 30 * SECOND


def bring_to_rest(task: Task, sandbox: Runner) -> Runner:
    """Return a settled lab. Extra time only passes if it lets the apps finish starting and stay healthy."""
    opening, apps = find_opening(task, sandbox.lab), task.definition.healthy or []
    _recover(task, sandbox)
    sandbox.settle()
    world = sandbox.lab.world
    _let_pods_finish(sandbox.lab, apps if opening else [])
    if not opening or not (_is_starting(world, apps) or _list_restarted(world, apps)):
        return sandbox
    later = open_sandbox(Snapshot.take_uncompressed(sandbox.lab), task.files)
    if not _finishes_starting(later.lab, apps):
        return sandbox
    if _list_restarted(later.lab.world, apps):
        # Restarts that are the solution's fault happen again.
        if watch_apps(later.lab, apps):
            return sandbox
        forget_restarts(later.lab.world, _list_restarted(later.lab.world, apps))
    _let_pods_finish(later.lab, apps)
    later.settle()
    return later


def _let_pods_finish(lab: Lab, apps: list[str]) -> None:
    world, end = lab.world, lab.now + READY_WITHIN
    while lab.now < end and any(is_finishing(world, e) for e in list_listed_workloads(world, apps)):
        lab.advance(lab.now + LOOK_EVERY)


def open_chaos_test(
    task: Task, final: Snapshot, records_setup: bool = False, memo: Memo = NO_MEMO
) -> Survival:
    """Return a task's chaos test. It does its own settling, so it doesn't start from the lab that's at rest."""
    rules = rules_of(task.definition)
    if task.notes_opening and rules and _recover(task, sandbox := open_sandbox(final, {})):
        final = Snapshot.take_uncompressed(sandbox.lab)
    return Survival(rules, final, records_setup, task.definition.checks, task.disasters, memo)


def _recover(task: Task, sandbox: Runner) -> bool:
    """Undo the learner's faults, and wait for the machines to boot. Return whether there were any."""
    lab, opening = sandbox.lab, find_opening(task, sandbox.lab)
    if not (opening and undo_faults(sandbox, opening)):
        return False
    lab.advance(max([lab.now, *(each.ready_at for each in lab.world.machines.values())]))
    return True


def _is_starting(world: World, apps: list[str]) -> bool:
    """Return whether some apps aren't ready, and time alone may fix all of them."""
    troubles = [state.trouble for _, state in read_apps(world, apps) if state.trouble]
    pods = (pod for each in list_listed_workloads(world, apps) for pod in each.pods)
    has_new_pod = any(
        world.now - (e.metadata.creation_timestamp or 0) < CREATION_TIME for e in pods
    )
    return bool(troubles) and all(
        (each.status == "ContainerCreating" and has_new_pod)
        or each.key in ("rollout", "too-few", "unready")
        or STARTING.fullmatch(each.status)
        for each in troubles
    )


def _finishes_starting(lab: Lab, apps: list[str]) -> bool:
    end = lab.now + READY_WITHIN
    while _is_starting(lab.world, apps) and lab.now < end:
        lab.advance(lab.now + LOOK_EVERY)
    return not any(state.trouble for _, state in read_apps(lab.world, apps))


def _list_restarted(world: World, apps: list[str]) -> list[Pod]:
    pods = (pod for each in list_listed_workloads(world, apps) for pod in each.pods)
    return [
        pod
        for pod in pods
        if is_active(pod) and any(each.restart_count for each in pod.status.all_containers)
    ]
