"""Setup of a lab without Kubernetes: its servers and their initial containers.

The initial containers are started by running docker commands in order, as a person would have typed them.
Images are pulled and apps have time to start before the lab opens.
"""

from typing import Any

from simulation.containers import virtual_machines
from simulation.docker import client
from simulation.formats import quantities
from simulation.kernel.units import SECOND, Duration
from simulation.kube.faults.inventory import plug_in
from simulation.kube.world import World
from simulation.kubectl.session import SessionsState
from simulation.machines.engine_state import EngineState
from simulation.machines.machine import SERVER, Machine
from simulation.terminal.pipelines import split_line
from simulation.terminal.sessions.manager import attach_terminal
from simulation.terminal.world import TerminalWorld

ADDRESS = "10.0.0."
TYPED_FOR: Duration = 90 * SECOND
"""So long it may take what was typed before: the rest of the time until the lab opens is quiet."""

SETTLED_IN: Duration = 25 * SECOND


def set_up_servers(world: TerminalWorld, scenario: dict[str, Any]) -> None:
    """Create a scenario's servers and run the commands that precede the lab's opening."""
    for number, given in enumerate(scenario["servers"], 1):
        merged = {**scenario.get("server", {}), **given}
        machine = Machine(
            name=str(merged.get("name", f"server-{number}")),
            role=SERVER,
            cpu=quantities.milli_value(merged.get("cpu", "4")),
            memory=quantities.int_value(merged.get("memory", "8Gi")),
            since=world.now,
            address=f"{ADDRESS}{30 + number}",
            docker=EngineState(),
        )
        plug_in(world, machine)
    world.outside.context = world.servers()[0]
    world.outside.balancer = {str(k): int(v) for k, v in scenario.get("balancer", {}).items()}
    for host, programs in scenario.get("vms", {}).items():
        for program in programs:
            virtual_machines.switch_on(
                world, virtual_machines.create(world, world.machines[host], program)
            )
    with attach_terminal(world, SessionsState()).repeats.acting():
        for line in scenario.get("runs", ()):
            _type(world, str(line))
    # Users come when the programs that were started last answer.
    world.now += SETTLED_IN


def _type(world: World, line: str) -> None:
    """Let a docker command do all that it has to do, as long as that takes."""
    invocation = client.create_invocation(tuple(split_line(line)))
    told = client.resume_invocation(world, invocation)
    while told.pause is not None:
        world.now += told.pause
        assert world.now <= TYPED_FOR, f"{line} takes too long for a scenario"
        told = client.resume_invocation(world, invocation)
    assert not invocation.exit_code, f"{line}: {told.lines}"
