"""Converts a user's action into a chaos test failure, aimed at the nodes where it does the most damage."""

from collections import Counter
from shlex import quote

from simulation.chaos.apps import is_live, pods_of
from simulation.chaos.failures import DRAIN_FLAGS, RECOVERY, rate_command
from simulation.chaos.limits import CHAOS_NODES_MAX
from simulation.chaos.report import TRAFFIC, ZONE, App, Failure
from simulation.kube.faults.repeats import RepeatableAction
from simulation.kube.world import World

RAMP = " --ramp=5m"
"""A gradual traffic change is repeated with the chaos test's ramp, in both attempts."""
COMMANDS = {
    "machine-off": "power-off {}",
    "network-cut": "cut {}",
    "process-killed": "kill-process {} kubelet",
    "zone-off": "power-off zone/{}",
    "asked": "kubectl drain {} " + DRAIN_FLAGS,
}


def build_failure(world: World, repeat: RepeatableAction, target: str) -> Failure:
    """Return the failure that repeats an action on a node, a zone or a route."""
    key, params = repeat.action.reason.key, repeat.action.reason.params
    if repeat.kind == TRAFFIC:
        command = rate_command(world, target, int(params["rps"]))
        command += RAMP if key == "load-changes" else ""
    else:
        command = COMMANDS[key].format(quote(target))
    return Failure(target, repeat.kind, repeat.action.reason, (command, RECOVERY))


def list_targets(world: World, repeat: RepeatableAction, apps: list[App]) -> list[str]:
    """Return the nodes or zones that currently run these apps, so that just moving a pod doesn't win."""
    if repeat.kind == TRAFFIC:
        return [repeat.target]
    pods = (pod for app in apps for pod in pods_of(world, app.key) if is_live(world, pod))
    hosts = (world.machines[pod.spec.node_name] for pod in pods)
    counts = Counter(each.zone if repeat.kind == ZONE else each.name for each in hosts)
    names = sorted(counts, key=lambda name: (-counts[name], name != repeat.target, name))
    return names[:CHAOS_NODES_MAX]
