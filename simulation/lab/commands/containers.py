"""Container fault commands, for pods and for containers on servers without an orchestrator."""

from typing import TYPE_CHECKING

from simulation.containers import engine
from simulation.docker.lookup import find_container
from simulation.kernel.reasons import Refused
from simulation.kube.faults import processes
from simulation.lab.commands.base import CommandRecord

if TYPE_CHECKING:
    from simulation.kube.world import World


class Leak(CommandRecord, frozen=True, tag="leak"):
    """Let the program of a pod take so many bytes of memory more."""

    pod: str
    memory: int

    def run(self, world: "World", id: str, actor: str) -> None:
        """Take it."""
        processes.leak_memory(world, self.pod, self.memory)


class KillContainer(CommandRecord, frozen=True, tag="kill-container"):
    """Kill a container's process; the pod stays and the kubelet restarts it.

    On servers without an orchestrator `pod` is the container, as server-a/web or web.
    """

    pod: str
    container: str = ""

    def run(self, world: "World", id: str, actor: str) -> None:
        """Kill."""
        if world.servers():
            _crash(world, self.pod)
        else:
            processes.kill_container(world, self.pod, self.container)


def _crash(world: "World", called: str) -> None:
    """End the process of a docker container: unlike `docker kill`, its restart policy sees to it."""
    server, _, name = called.rpartition("/")
    for host in world.servers() if server in ("", "default") else [server]:
        machine = world.machine(host)
        found = find_container(machine, name) if machine.docker is not None else None
        if found is not None and found.runs and machine.is_on:
            subject = f"Container/{host}/{name}"
            world.fault("program-crashed", subject, container=name, node=host)
            engine.handle_exit(world, machine, found, engine.SIGKILL_EXIT_CODE)
            return
    raise Refused("no-such-container", container=name)
