"""State of a running docker command: the steps that it still has to run.

The state is plain data, so a checkpoint can be taken in the middle of a build. The client only sends
requests: an engine finishes a request even if the client is interrupted.
"""

from collections.abc import Callable

from simulation.containers.docker_container import engine_of
from simulation.containers.docker_invocation import Invocation, Step
from simulation.containers.infrastructure import Infrastructure
from simulation.docker.lookup import get_container
from simulation.docker.parser import ParsedCommand
from simulation.kernel.units import Duration
from simulation.machines.engine_state import Container, EngineState, ImageOperation
from simulation.machines.machine import WORKSTATION, Machine
from simulation.shell.coreutils.exec_context import resolve_path
from simulation.shell.streams import STDERR, STDOUT

HOME = "/home/lab"
PROGRESS = "progress"
"""Progress output of a build or pull. Docker prints it to stderr, but it isn't an error."""


class Task:
    """The context for running an invocation's steps: the target server and the output so far."""

    def __init__(
        self, infra: Infrastructure, machine: Machine, invocation: Invocation, call: ParsedCommand
    ) -> None:
        self.infra, self.machine, self.invocation, self.call = infra, machine, invocation, call
        self.lines: list[tuple[str, str]] = []
        self.step: Step | None = None
        """The step that is running."""
        if machine.role == WORKSTATION:
            infra.outside.workstation = machine

    @property
    def engine(self) -> EngineState:
        """The target server's engine."""
        return engine_of(self.machine)

    def print(self, text: str, stream: str = STDOUT) -> None:
        """Print text to a stream."""
        self.lines.append((stream, text))

    def print_error(self, text: str, exit_code: int = 1) -> None:
        """Print an error and set the exit code."""
        self.print(text, STDERR)
        self.invocation.exit_code = exit_code

    def queue_next(self, *steps: Step) -> None:
        """Queue steps to run next, ahead of the remaining ones."""
        self.invocation.steps[:0] = steps

    def record_progress(self, kind: str, work: ImageOperation) -> None:
        """Record the progress of a build, pull or push in the invocation, and on the engine for the UI."""
        self.invocation.image_operation = None if work.is_done else work
        self.engine.operations[kind] = work

    def repeat_after(self, pause: Duration) -> Duration:
        """Queue the current step again, and return the pause before it runs."""
        assert self.step is not None, "no step is being taken"
        self.queue_next(self.step)
        return pause

    def home_relative(self, path: str) -> str:
        """Return a path relative to the home directory, which is how the lab stores files."""
        absolute = resolve_path(self.invocation.folder or HOME, path).rstrip("/")
        return "" if absolute == HOME else absolute.removeprefix(f"{HOME}/")

    def container(self, ref: str) -> Container:
        """Return a container by name or ID prefix. Raise DockerError if there is no match."""
        return get_container(self.machine, ref)


StepHandler = Callable[..., Duration]
"""Runs a step and returns how long to wait before the next one."""
