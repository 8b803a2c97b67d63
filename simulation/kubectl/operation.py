"""The state of a running `helm` command. It's plain data in its session, and `simulation.helm` interprets it."""

from typing import Any

from simulation.kernel.records import Record, State
from simulation.kube.store.writes import Requester


class Step(Record, omit_defaults=True):
    """One thing that a command still has to do."""

    action: str
    args: list[Any] = []
    """The action's arguments, as JSON."""
    guarded: list[Step] | None = None
    """Steps to run instead. The action then only runs if one of them fails."""
    is_handler: bool = False
    """Whether the guarded steps are under way, so that this step is waiting for their error."""
    handles_interrupt: bool = False
    """Whether Ctrl-C counts as an error of the guarded steps."""


class Operation(State):
    """A command's remaining steps, and what it remembers between them."""

    steps: list[Step]
    namespace: str
    user: Requester | None
    error: str = ""
    """The error that the running handler has caught."""
    collected: list[str] = []
    """Errors that the command reports once it has tried the remaining objects."""
    created: list[list[str]] = []
    """The objects that it has created, for --cleanup-on-fail."""
    requests: int = 0
    """The number of writes so far. Only the response to the latest one counts."""
