"""Clears the remains of a learner's experiments from the grader's copy of a lab.

A learner who tries out a solution leaves machines off, traffic raised and restarts counted. None of that is part of
the answer. Faults that the task itself caused stay, because repairing them may be the answer.
"""

from collections.abc import Iterator
from contextlib import suppress

from msgspec import UNSET

from clusterlab.content.tasks.schema import Task
from simulation.chaos.failures import load_command
from simulation.kube.faults.disks import is_disk_slow
from simulation.kube.kubelet.status.status_manager import sync_pod_status
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.kubectl.session import TaskBaseline
from simulation.lab.lab import Lab
from simulation.machines.machine import OFF, processes_of
from simulation.scenarios.runner import Runner
from simulation.scenarios.script import ScriptError


def note_opening(lab: Lab) -> None:
    """Record in a task's new lab what `undo_faults` may restore."""
    world = lab.world
    machines = sorted(name for name in world.machines if not any(_list_repairs(world, name)))
    routes = world.traffic.state.routes.items()
    traffic = {
        name: None if each.load_pattern or each.keep_alive else each.rps for name, each in routes
    }
    lab.sessions.state.baseline = TaskBaseline(
        machines,
        _is_network_sound(world),
        traffic,
        routes_allowing_404=[name for name, each in routes if each.allows_404] or UNSET,
    )


def find_opening(task: Task, lab: Lab) -> TaskBaseline | None:
    """Return how a lab opened, or None if its attempt is graded as the learner left it."""
    opening = lab.sessions.state.baseline
    return opening if task.notes_opening and opening is not UNSET else None


def undo_faults(sandbox: Runner, opening: TaskBaseline) -> bool:
    """Undo the faults and the traffic that the learner added. Return whether there were any."""
    world = sandbox.lab.world
    lines = [line for name in opening.machines for line in _list_repairs(world, name)]
    if opening.is_network_healthy and not _is_network_sound(world):
        lines.append("heal")
    for name, route in world.traffic.state.routes.items():
        rps = opening.traffic.get(name, 0)
        allows_404 = name in (opening.routes_allowing_404 or ())
        has_new_rate = rps is not None and (route.rps != rps or route.load_pattern)
        if has_new_rate or route.allows_404 != allows_404:
            lines.append(load_command(name, route.rps if rps is None else rps, allows_404))
    had_leaks = _undo_leaks(world)
    for line in lines:
        # Powering a machine on also starts its processes, so a later repair may have nothing to do.
        with suppress(ScriptError):
            sandbox.run([line])
    return had_leaks or bool(lines)


def _list_repairs(world: World, name: str) -> Iterator[str]:
    if (machine := world.machines.get(name)) is None:
        return
    if machine.power == OFF:
        yield f"power-on {name}"
    yield from (f"start-process {name} {each}" for each in machine.stopped)
    if machine.filler_bytes:
        yield f"fill-disk {name} 0%"


def _is_network_sound(world: World) -> bool:
    return world.links.are_healthy() and not any(is_disk_slow(world, e) for e in world.machines)


def _undo_leaks(world: World) -> bool:
    """The ledger only has the learner's leaks, because the setup's commands are concealed."""
    leaks = [each for each in world.ledger.entries.values() if each.reason.key == "memory-leaks"]
    for leak in leaks:
        pod, size = (
            world.store.get(Pod, str(leak.reason.params["pod"])),
            leak.reason.params["bytes"],
        )
        machine = world.machines.get(pod.spec.node_name) if pod else None
        for process in processes_of(machine, pod.metadata.uid)[:1] if pod and machine else ():
            if process.started <= leak.at and process.memory > int(size):
                process.memory -= int(size)
    return bool(leaks)


def forget_restarts(world: World, pods: list[Pod]) -> None:
    """Have the kubelets report some pods as if their containers had never restarted."""
    for run in filter(None, map(world.kubelets.run_of, pods)):
        for container in run.all_containers():
            container.restarts, container.previous_exit, container.crash_delay = 0, None, 0
        sync_pod_status(world, world.kubelets.get(run.pod.spec.node_name), run)
