"""The terminal's view of the world: a cluster and the sessions that run against it."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Any, Protocol

from simulation.kernel.units import Duration
from simulation.kube.api.rest.outbox import Outbox
from simulation.kubectl.session import Session
from simulation.kubectl.terminal import KubectlWorld, Terminal
from simulation.terminal.repeats import RepeatCounter


class Sessions(Terminal["TerminalWorld"], Protocol):
    """The session manager's interface for programs and running sessions."""

    repeats: RepeatCounter
    attached_files: dict[str, str]
    """The files that were sent with the current line."""
    on_command: Callable[[Sequence[str], Mapping[str, str]], None]
    """A hook that receives each command's arguments, files and stdin. It may be called repeatedly for one command."""

    def attach_files(self, files: Mapping[str, str]) -> AbstractContextManager[None]:
        """Make a command's attached files available within the block. Its stdin is the file "-"."""

    def start(
        self,
        world: TerminalWorld,
        id: str,
        argv: tuple[str, ...],
        files: dict[str, str],
        parent: str = "",
        folder: str = "",
        is_protected: bool = False,
    ) -> None:
        """Start a command. Raise Refused if too many are running."""

    def schedule_poll(self, world: TerminalWorld, session: Session, pause: Duration) -> None:
        """Poll a session again after a pause."""

    def cancel(self, world: TerminalWorld, id: str) -> None:
        """Interrupt a session, as Ctrl-C does."""

    def end(self, world: TerminalWorld, session: Session, exit_code: int) -> None:
        """End a session and resume the line that was waiting for it."""

    def output_since(self, id: str, n: int) -> dict[str, Any]:
        """Return a session's status and its output from line n on."""


class TerminalWorld(KubectlWorld):
    """The concrete world type of a lab, which sets `sessions` and `outbox` after creating it."""

    sessions: Sessions
    outbox: Outbox
