"""Machine room: the clock, randomness, machines and links that every lab has, with or without Kubernetes."""

from abc import ABC, abstractmethod

from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.records import State
from simulation.kernel.timeline import Timeline
from simulation.kernel.units import Instant
from simulation.machines.cables import Links
from simulation.machines.engine_state import Image
from simulation.machines.machine import SERVER, VIRTUAL, Machine


class ExternalState(State):
    """Checkpointed state that belongs to no machine."""

    context: str = ""
    """The server that a docker command means if it names none."""
    files: dict[str, str] = {}
    """The files where the terminal stands: a Dockerfile and what it copies."""
    pushed: dict[str, Image] = {}
    """What registries were given, by full name."""
    balancer: dict[str, int] = {}
    """What users ask for, to the port that serves it on whichever server answers there."""
    virtual_made: int = 0
    """Virtual machines so far."""
    written: dict[str, str] = {}
    """The files on the file server, as /VOLUME/PATH."""


class Room(ABC):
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
        return [name for name, each in self.machines.items() if each.role == SERVER]

    def virtual_on(self, host: str) -> list[Machine]:
        """Return the virtual machines that a server hosts."""
        return [
            each for each in self.machines.values() if each.role == VIRTUAL and each.host == host
        ]

    @abstractmethod
    def story(
        self, key: str, subject: str, /, causes: tuple[int, ...] = (), **params: str | int
    ) -> int:
        """Write down in the ledger that something happened, and return its number."""

    @abstractmethod
    def traffic_changed(self, cause: int = 0) -> None:
        """Something that requests meet on their way changed."""
