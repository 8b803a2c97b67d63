"""Whatever the action, a trace shows causes before their effects, and counts only what a row says."""

import random
from functools import cache

import pytest

from simulation.kube.objects.pod import Pod
from simulation.lab import commands
from simulation.scenarios.runner import Runner
from simulation.terminal.steps import summarize_effects
from simulation.trace.diagram import COMPONENTS, trace_action
from simulation.trace.replay import JournalItem, Replay
from tests.support.cases import soak_after
from tests.support.engine.snapshots import lab

pytestmark = pytest.mark.slow
ACTIONS = (
    "kubectl scale deployment {app} --replicas={count}",
    "kubectl delete pod {pod}",
    "kubectl delete pods -l app={app}",
    "kubectl delete deployment {app}",
    "kubectl set image deployment/{app} {app}=shop.local/{app}:{tag}",
    "kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --force",
    "kubectl cordon {node}",
    "kubectl label pod {pod} app=other --overwrite",
    "kubectl label pods -l app={app} app-",
    "power-off {machine}",
    "power-on {node}",
)
SEEDS = 2 * len(ACTIONS)
POD_LIFE = ("replicaset-creates", "pod-scheduled", "kubelet-starts", "kubelet-pod-ready")
start_lab = cache(lab)


def roll_action(seed):
    """Return a lab, an action for it, and a component to stop. Every second round stops one."""
    dice, runner = random.Random(seed), Runner(start_lab().thaw())
    pods = [e.metadata for e in runner.lab.world.store.list(Pod)]
    node = f"worker-{dice.randint(1, 4)}"
    words = {
        "app": dice.choice(["web", "cart", "pay"]),
        "count": dice.choice([0, 2, 3, 9, 30]),
        "pod": dice.choice([each.name for each in pods if each.namespace == "default"]),
        "tag": dice.choice(["1.5", "1.5", "9.9"]),
        "node": node,
        "machine": dice.choice([node, node, node, "cp-1", "cp-2"]),
    }
    words = ACTIONS[seed % len(ACTIONS)].format_map(words).split()
    before = dice.choice([[], ["kubectl scale deployment cart --replicas=12", "wait 1m"]])
    if words[0] == "power-on":
        before = [*before, f"power-off {node}", f"wait {dice.choice([20, 90, 400])}s"]
    if words[0] == "kubectl":
        action = {"do": "kubectl", "argv": words}
    else:
        action = {"do": words[0], "node": words[1]}
    without = dice.choice(COMPONENTS) if seed // len(ACTIONS) % 2 else ""
    return start_lab(*before), commands.parse(action), without


def ancestors(effects, entry):
    found, waiting = {}, list(entry.causes)
    while waiting:
        if (number := waiting.pop()) in effects.entries and number not in found:
            found[number] = effects.entries[number]
            waiting += found[number].causes
    return found.values()


@pytest.mark.parametrize("seed", soak_after(len(ACTIONS), range(SEEDS)))
def test_causes_come_first_and_rows_are_true(seed):
    start, command, without = roll_action(seed)
    world = start.thaw().world
    action = JournalItem(world.now, command, "action", "me")
    replay = Replay(start, 0 if without else world.ledger.next_id)
    if without:
        replay.repeat_without(without, action)
    else:
        replay.follow([action], world.now)
    steps = summarize_effects(replay.effects) if replay.effects else []
    row_of = {e.id: n for n, s in enumerate(steps) for e in (s.entry, *s.repeats, *s.similar)}
    for row, step in enumerate(steps):
        assert all(each.reason == step.entry.reason for each in step.repeats)
        for cause in ancestors(replay.effects, step.entry):
            assert row_of.get(cause.id, 0) <= row, f"{step.entry} comes before {cause}"
    life = [each.entry.reason.key for each in steps if each.entry.reason.key in POD_LIFE]
    if ACTIONS[seed % len(ACTIONS)] != "power-on {node}":  # Old pods start before new ones exist.
        assert life == sorted(life, key=POD_LIFE.index)

    rows = trace_action(start, [action], world.ledger.next_id, world.now, without)["steps"]
    assert [each["times"] for each in rows if "times" in each] == [each.times for each in steps]
    times = [each["ms"] for each in rows if "ms" in each]
    assert times == sorted(times)
    assert all(each.get("wait_ms", 0) <= each.get("ms", 0) for each in rows)
    assert "nodes are available" not in str([(e.get("text"), e.get("reason")) for e in rows])
