"""Fault declarations: what the parser, help, tab completion, story, docs and fuzzers know about a fault.

Each declaration is on its command record in `simulation/lab/commands/`. The lab hands them all to its world,
so the layers below it can read them too.
"""

from typing import Literal

from msgspec.structs import replace

from simulation.kernel.records import Record

GOOD, BAD, INFO = "good", "bad", "info"
"""Severities, which color an event in the story."""

Group = Literal["power", "nodes", "servers", "network", "resources", "processes", "traffic"]
"""A row of `help`. Its label is the message `help-GROUP`."""


class Story(Record):
    """An event that a fault adds to the story."""

    sentence: str
    severity: str
    silences: bool = False
    """Whether the node in its `node` parameter stops sending heartbeats. This starts the page's three clocks."""
    notable: bool = True
    """Whether stepping stops at it."""


class Declaration(Record):
    """Everything about a fault except its effect."""

    usage: str
    """The verb, then one placeholder or flag for each field of the record. Brackets mark what is optional."""
    group: Group
    description: str
    stories: dict[str, Story] = {}
    """By reason key. If several faults record the same event, one of them declares it."""
    refusals: dict[str, str] = {}
    """Sentences by reason key. Refusals that several commands share are in `kube/reasons.py`."""
    labs: tuple[Literal["kubernetes", "docker"], ...] = ("kubernetes",)
    """The labs whose help and tab completion offer it."""
    aliases: tuple[str, ...] = ()

    @property
    def verbs(self) -> tuple[str, ...]:
        """The verb and its aliases."""
        return self.usage.split()[0], *self.aliases

    def for_verb(self, verb: str) -> "Declaration":
        """Return the declaration with one of its verbs in the usage line."""
        return replace(self, usage=verb + self.usage.removeprefix(self.verbs[0]))
