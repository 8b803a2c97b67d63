"""Commands for servers without an orchestrator, other than docker commands."""

from typing import TYPE_CHECKING

from simulation.containers import server_fill, virtual_machines
from simulation.kernel.reasons import Refused
from simulation.lab.commands.base import CommandRecord
from simulation.machines.machine import SERVER, VIRTUAL

if TYPE_CHECKING:
    from simulation.kube.world import World


class AddVirtual(CommandRecord, frozen=True, tag="add-vm"):
    """Make a virtual machine for a program on a server, and switch it on."""

    host: str
    program: str

    def run(self, world: "World", id: str, actor: str) -> None:
        """Make it."""
        host = world.machine(self.host)
        if host.role != SERVER:
            raise Refused("not-a-server", node=self.host)
        made = virtual_machines.create(world, host, self.program)
        world.fault("machine-booting", f"Machine/{made.name}", node=made.name)
        virtual_machines.switch_on(world, made)


class RemoveVirtual(CommandRecord, frozen=True, tag="remove-vm"):
    """Take a virtual machine away, with all that is on it."""

    node: str

    def run(self, world: "World", id: str, actor: str) -> None:
        """Remove it."""
        machine = world.machine(self.node)
        if machine.role != VIRTUAL:
            raise Refused("not-virtual", node=self.node)
        world.fault("virtual-removed", f"Machine/{self.node}", node=self.node)
        virtual_machines.remove(world, machine)


class Fill(CommandRecord, frozen=True, tag="fill"):
    """Start one container after the other on a server, until the next has no room."""

    node: str
    image: str

    def run(self, world: "World", id: str, actor: str) -> None:
        """Begin."""
        server_fill.start_fill(world, world.machine(self.node), self.image)
