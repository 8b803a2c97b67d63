"""What a figure declares, and queries that several figures share."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from simulation.projection.deltas import Tables


@dataclass(frozen=True)
class Figure:
    """The declaration of a figure."""

    shows: Callable[[Tables, Sequence[str]], Iterable[str]]
    """Given a frame and the arguments, returns the names that the figure shows, as `light` writes them."""
    required: tuple[str, ...] = ()
    """What each of the first arguments is, such as DEPLOYMENT."""
    options: tuple[str, ...] = ()
    """Words that may follow the required arguments."""
    takes_names: bool = False
    """Any other words may follow too. They name the objects to show."""
    topics: tuple[str, ...] = ()
    """The optional tables that `shows` reads."""
    counts_failures: bool = False
    """It has a counter of failed requests, which has to agree with a step's text."""


def machine_names(tables: Tables, role: str) -> list[str]:
    """Return the names of the machines with a role."""
    return [name for name, row in tables["machine"].items() if row["role"] == role]


def app_names(tables: Tables) -> set[str]:
    """Return the names of the workloads that have pods, outside the system namespaces."""
    return {row["app"] for row in tables.get("pod", {}).values() if not row["system"]}


def service_names(tables: Tables) -> set[str]:
    """Return the names of the Services outside the system namespaces."""
    return {row["name"] for row in tables.get("service", {}).values() if not row["system"]}
