"""Machine room: the clock, randomness, machines and links that every lab has, with or without Kubernetes."""

from typing import Protocol

from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.records import State
from simulation.kernel.timeline import Timeline
from simulation.kernel.units import Instant
from simulation.machines.engine_state import Image
from simulation.machines.links import Links
from simulation.machines.machine import Machine


class ExternalState(State):
    """Checkpointed state that belongs to no machine."""

    context: str = ""
    """The server that docker commands use by default."""
    files: dict[str, str] = {}
    """The files in the terminal's working directory, such as a Dockerfile."""
    pushed: dict[str, Image] = {}
    """Images that were pushed to registries, by full name."""
    balancer: dict[str, int] = {}
    """The load balancer's routes, each with the server port that it forwards to."""
    virtual_made: int = 0
    """The number of virtual machines created so far."""
    written: dict[str, str] = {}
    """The files on the file server, as /VOLUME/PATH."""


class Room(Protocol):
    """The actual state of the infrastructure, independent of what any cluster believes about it."""

    now: Instant
    dice: Dice
    calendar: Calendar
    timeline: Timeline
    machines: dict[str, Machine]
    links: Links
    outside: ExternalState

    def servers(self) -> list[str]:
        """Return the names of the machines that run containers without an orchestrator."""

    def virtual_on(self, host: str) -> list[Machine]:
        """Return the virtual machines that a server hosts."""

    def story(
        self, key: str, subject: str, /, causes: tuple[int, ...] = (), **params: str | int
    ) -> int:
        """Record an event in the ledger, and return its number."""

    def traffic_changed(self, cause: int = 0) -> None:
        """Report that something on the path of a request changed."""
