"""Commands that set external load and external metrics."""

from typing import TYPE_CHECKING, Literal

from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.lab.commands.base import CommandRecord
from simulation.lab.limits import LOAD_MAX_RPS, LOAD_SECONDS_MAX, METRICS_MAX

if TYPE_CHECKING:
    from simulation.kube.world import World


DRAGGED = 2 * SECOND
"""Changes of a load that come so soon after one another are one."""


class Load(CommandRecord, frozen=True, tag="load", omit_defaults=True):
    """Set the requests per second that clients send to a route, either immediately or following a load curve."""

    route: str
    rps: int
    shape: Literal["", "ramp", "spike", "wave"] = ""
    over_s: int = 0
    """How long a ramp or a spike takes, and each wave."""
    keeps: bool = False
    """Whether they keep their connections."""

    def run(self, world: "World", id: str, actor: str) -> None:
        """Set the rate."""
        if not 0 <= self.rps <= LOAD_MAX_RPS:
            raise Refused("load-too-large", rps=self.rps, limit=LOAD_MAX_RPS)
        if self.shape and not 1 <= self.over_s <= LOAD_SECONDS_MAX:
            raise Refused("load-time-out-of-range", limit=LOAD_SECONDS_MAX)
        # Before it takes effect: what follows from it names it.
        self._tell(world)
        world.set_load(self.route, self.rps, self.shape, self.over_s * SECOND, self.keeps)
        if self.rps and not world.traffic.is_routed(world, self.route):
            world.story("load-unled", f"Route/{self.route}", route=self.route)

    def _tell(self, world: "World") -> None:
        """Write down what users ask for from now on, and what they asked for before."""
        old, subject = world.traffic.asked(self.route), f"Route/{self.route}"
        if self.rps == old and not self.shape:
            return
        key = "load-changes" if self.shape else "load-set"
        for entry in reversed(world.ledger.entries.values()):
            if entry.at < world.now - DRAGGED:
                break
            if entry.subject == subject and entry.reason.key == "load-set":
                # A slider on its way: what counts is where it began.
                old = int(entry.reason.params["old"])
                break
        world.story(key, subject, route=self.route, rps=self.rps, old=old)


class Metric(CommandRecord, frozen=True, tag="metric"):
    """Let something outside the cluster report a number, such as the length of a queue."""

    name: str
    value: int
    """In thousandths."""

    def run(self, world: "World", id: str, actor: str) -> None:
        """Note the number for the external metrics API."""
        numbers = world.traffic.state.numbers
        if self.name not in numbers and len(numbers) >= METRICS_MAX:
            raise Refused("too-many-metrics", limit=METRICS_MAX)
        numbers[self.name] = self.value
