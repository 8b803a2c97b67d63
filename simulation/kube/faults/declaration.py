"""Fault declarations: metadata for the parser, help, tab completion, timeline, docs and fuzzers.

Each declaration is on its command record in `simulation/lab/commands/`. The lab hands them all to its world,
so the layers below it can read them too.
"""

from typing import Literal

import msgspec
from msgspec.structs import replace

from simulation.kernel.records import Record

GOOD, BAD, INFO = "good", "bad", "info"
"""Severity levels, which set an event's color in the story (the lab's event timeline)."""

Group = Literal["power", "nodes", "servers", "network", "resources", "processes", "traffic"]
"""The category that `help` lists a fault under. Its label is the message `help-GROUP`."""


class FaultEvent(Record):
    """A timeline event that a fault records, with its message template and severity."""

    sentence: str
    severity: str
    stops_heartbeats: bool = msgspec.field(name="silences", default=False)
    """Whether the event stops the heartbeats of the node in its `node` parameter.

    If so, the UI starts its three node failure timers.
    """
    notable: bool = True
    """Whether stepping through the simulation pauses at this event."""


class FaultDeclaration(Record):
    """A fault command's syntax, help text and messages."""

    usage: str
    """The command syntax: the verb, then a placeholder or flag per field. Brackets mark optional parts."""
    group: Group
    description: str
    stories: dict[str, FaultEvent] = {}
    """Timeline events by reason key. An event that several faults share is declared only once."""
    refusals: dict[str, str] = {}
    """Error messages by reason key. Errors that several commands share are in `kube/reasons.py`."""
    labs: tuple[Literal["kubernetes", "docker"], ...] = ("kubernetes",)
    """The lab types that offer this command in help and tab completion."""
    aliases: tuple[str, ...] = ()

    @property
    def verbs(self) -> tuple[str, ...]:
        """The verb and its aliases."""
        return self.usage.split()[0], *self.aliases

    def for_verb(self, verb: str) -> FaultDeclaration:
        """Return the declaration with one of its verbs in the usage line."""
        return replace(self, usage=verb + self.usage.removeprefix(self.verbs[0]))
