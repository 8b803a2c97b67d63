"""Network fault commands: cut, delay, loss, hold, release and heal.

If `b` is omitted, a command applies to all links of `a`. With `one_way`, it applies only to traffic from
`a` to `b`.
"""

from typing import TYPE_CHECKING

from simulation.kernel.units import Duration
from simulation.kube.faults import links
from simulation.lab.commands.base import CommandRecord

if TYPE_CHECKING:
    from simulation.kube.world import World


class Cut(CommandRecord, frozen=True, tag="cut"):
    """Cut the cable between two machines, or all cables of one."""

    a: str
    b: str = ""
    one_way: bool = False

    def run(self, world: "World", id: str, actor: str) -> None:
        """Cut."""
        links.cut_link(world, self.a, self.b, self.one_way)


class Delay(CommandRecord, frozen=True, tag="delay"):
    """Let everything between two machines, or from and to one, take so many ms longer."""

    a: str
    b: str = ""
    ms: Duration = 0
    one_way: bool = False

    def run(self, world: "World", id: str, actor: str) -> None:
        """Slow down."""
        links.delay_link(world, self.a, self.b, self.ms, self.one_way)


class Loss(CommandRecord, frozen=True, tag="loss"):
    """Let so many packets of a hundred get lost between two machines, or from and to one."""

    a: str
    b: str = ""
    percent: int = 0
    one_way: bool = False

    def run(self, world: "World", id: str, actor: str) -> None:
        """Lose them."""
        links.set_packet_loss(world, self.a, self.b, self.percent, self.one_way)


class Hold(CommandRecord, frozen=True, tag="hold"):
    """Let everything between two machines, or from and to one, wait until it is released."""

    a: str
    b: str = ""
    one_way: bool = False

    def run(self, world: "World", id: str, actor: str) -> None:
        """Hold."""
        links.hold_link(world, self.a, self.b, self.one_way)


class Release(CommandRecord, frozen=True, tag="release"):
    """Release the held traffic between two machines, or to and from one machine."""

    a: str
    b: str = ""

    def run(self, world: "World", id: str, actor: str) -> None:
        """Release."""
        links.release_link(world, self.a, self.b)


class Heal(CommandRecord, frozen=True, tag="heal"):
    """Repair the link between two machines, or all network and disk faults of one machine."""

    a: str
    b: str = ""

    def run(self, world: "World", id: str, actor: str) -> None:
        """Remove the faults."""
        links.heal(world, self.a, self.b)
