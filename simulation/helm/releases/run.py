"""Runs a command's steps.

A command that changes a release takes lab time, so it has to survive a checkpoint at any point. It's therefore a list
of steps, which are plain data. A step's action changes nothing in the lab: it returns more steps, a request or WAIT.
`guard` is the equivalent of try and except.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any, Concatenate, NamedTuple

from msgspec.structs import replace

from simulation.formats.durations import duration_ms
from simulation.helm.charts.chart import Chart
from simulation.helm.errors import HelmError
from simulation.helm.releases.client import Client, Ref
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Duration
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.operation import Operation, Step
from simulation.kubectl.session import Session

WAIT = None
"""Makes a step run again a moment later."""


class Request(NamedTuple):
    """A write to send."""

    method: str
    ref: Ref
    body: Json
    force: bool = False


@dataclass(frozen=True)
class Run:
    """What an action can see."""

    client: Client
    call: ParsedCommand
    session: Session
    operation: Operation
    load: Callable[[str], tuple[Chart, Json]]
    """Returns the chart that an argument names, and the command's values."""

    @property
    def error(self) -> str:
        """The error that a handler has caught."""
        return self.operation.error

    @property
    def timestamp(self) -> str:
        """The current time as Helm stores it."""
        date = self.client.world.calendar.date_of(self.client.world.now)
        return f"{date:%Y-%m-%dT%H:%M:%S.%f}".rstrip("0").rstrip(".") + "Z"

    @property
    def dry_run(self) -> str:
        """The dry-run strategy: "client", "server", or "" for a real run."""
        mode = self.call.flag("dry-run", "none")
        if mode not in ("none", "false", "unset", "true", "client", "server"):
            raise HelmError(
                f'invalid dry-run value ("{mode}"). Must be "none", "server", or "client"'
            )
        return "" if mode in ("none", "false") else mode if mode == "server" else "client"

    @property
    def rolls_back(self) -> bool:
        """Whether a failure undoes the command."""
        return self.call.bool_flag("rollback-on-failure") or self.call.bool_flag("atomic")

    @property
    def waits(self) -> bool:
        """Whether the command waits for the release's objects, and not only for hooks."""
        return self.rolls_back or self.call.flag("wait", "false") not in ("false", "hookOnly")

    def is_out_of_time(self) -> bool:
        """Return whether the current step has waited for --timeout. Each wait gets the whole timeout."""
        return self.has_waited(duration_ms(self.call.flag("timeout", "5m")) or 30 * SECOND)

    def has_waited(self, duration: Duration) -> bool:
        """Return whether a duration has passed since the current step first asked."""
        now = self.client.world.now
        if self.session.deadline is None:
            self.session.deadline = now + duration
        return now >= self.session.deadline


Outcome = list[Step] | Request | None
ACTIONS: dict[str, Callable[..., Outcome]] = {}
"""Checkpoints hold these names and the order of each action's arguments, so neither may change."""


def action[**P](name: str) -> Callable[[Callable[Concatenate[Run, P], Outcome]], Callable[P, Step]]:
    """Register an action. Calling it then returns a step that runs it later."""

    def register(function: Callable[Concatenate[Run, P], Outcome]) -> Callable[P, Step]:
        def plan(*args: Any, **keywords: Any) -> Step:
            assert not keywords, "a step stores its arguments by position"
            return Step(name, list(args))

        ACTIONS[name] = function
        return plan

    return register


def guard(steps: Iterable[Step], handler: Step, handles_interrupt: bool = False) -> Step:
    """Return a step that runs some steps. If one fails, the handler runs instead of the rest."""
    return replace(handler, guarded=list(steps), handles_interrupt=handles_interrupt)


def next_step(operation: Operation) -> Step | None:
    """Return the next step with something to do, which stays first in the list. Return None at the end."""
    steps = operation.steps
    while steps and (steps[0].guarded is not None or steps[0].is_handler):
        step = steps.pop(0)
        if step.guarded is not None:
            steps[:0] = [*step.guarded, replace(step, guarded=None, is_handler=True)]
    return steps[0] if steps else None


def catch(operation: Operation, error: str, is_interrupt: bool = False) -> bool:
    """Skip to the innermost handler. Return False if there is none."""
    for index, step in enumerate(operation.steps):
        if step.is_handler and (step.handles_interrupt or not is_interrupt):
            operation.steps[: index + 1] = [replace(step, is_handler=False)]
            operation.error = error
            return True
    return False
