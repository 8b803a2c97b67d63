"""Commands that kill or start a single process on a machine."""

from typing import TYPE_CHECKING

from simulation.kube.faults import processes
from simulation.lab.commands.base import CommandRecord

if TYPE_CHECKING:
    from simulation.kube.world import World


class KillProcess(CommandRecord, frozen=True, tag="kill-process"):
    """Kill one process on a machine. The machine and its other processes keep running."""

    node: str
    process: str

    def run(self, world: "World", id: str, actor: str) -> None:
        """Kill."""
        processes.kill_process(world, self.node, self.process)


class StartProcess(CommandRecord, frozen=True, tag="start-process"):
    """Start a process that was killed."""

    node: str
    process: str

    def run(self, world: "World", id: str, actor: str) -> None:
        """Start."""
        processes.start_process(world, self.node, self.process)
