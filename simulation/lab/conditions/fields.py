"""Field access for conditions, which see each object of a lab as a small map.

The tables in `facts` and `scaling_facts` define the objects and their fields.
"""

from collections.abc import Callable, Mapping
from typing import Any

from simulation.kernel.units import Instant
from simulation.lab.conditions.totals import TotalsSnapshot
from simulation.terminal.world import TerminalWorld

Fact = dict[str, Any]
Field = tuple[Any, Callable[["Facts", Any], Any]]
"""A field's value for a missing object, and the function that reads it from an existing one."""


class Facts:
    """A read-only view of a lab for evaluating conditions."""

    __slots__ = ("at", "descriptions", "marks", "names", "whole", "world")

    def __init__(self, world: TerminalWorld, marks: dict[str, TotalsSnapshot]) -> None:
        self.world = world
        self.marks = marks
        self.at: Instant = world.now
        self.names: frozenset[str] = frozenset()
        """The words and strings in the current condition, which include the fields that it reads."""
        self.whole: frozenset[str] = frozenset()
        """The names that it uses other than to select a field from them."""
        self.descriptions: dict[tuple[object, ...], tuple[object, Fact]] = {}
        """Cache of (object version, encoded fields), keyed by UID, `names` and `whole`."""

    def read_fields(self, fields: Mapping[str, Field], obj: Any, name: str = "") -> Fact:
        """Return the requested fields of an object, or their defaults if the named object doesn't exist."""
        requested_fields = [each for each in fields if each in self.names] or fields
        fact: Fact = {}
        for field in requested_fields:
            default, read = fields[field]
            if obj is not None:
                fact[field] = read(self, obj)
            else:
                fact[field] = name if field == "name" else default
        return fact
