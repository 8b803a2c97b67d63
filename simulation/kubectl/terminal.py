"""The interface between kubectl and the terminal that it runs in.

`exec`, `cp` and `attach` run programs in containers and read the workstation's files. The terminal simulates
both, and it implements these protocols.
"""

from collections.abc import Mapping
from typing import Protocol, Self

from simulation.kube.objects.pod import Pod
from simulation.kube.store.writes import Requester
from simulation.kube.world import World
from simulation.kubectl.session import SessionsState
from simulation.shell.coreutils.exec_context import ExecContext
from simulation.shell.output import Output


class ContainerShell(Protocol):
    """A running container that a command has entered."""

    context: ExecContext

    def exec(
        self, words: tuple[str, ...], may_write: bool, stdin: str = "", has_tty: bool = False
    ) -> Output:
        """Run a command. If it needs to write and `may_write` is false, return an output that requests a session."""

    def unknown_path(self, path: str) -> Exception:
        """Return the error for a path that exists or may exist, but whose content isn't simulated."""

    def put(self, path: str, text: str | None) -> str:
        """Buffer a write or a removal. Return the shell's error message, or "" if it succeeded."""

    def commit_writes(self) -> None:
        """Apply the buffered writes."""


class LocalFiles(Protocol):
    """The workstation's files."""

    def texts(self) -> Mapping[str, str]:
        """Return all files by their home-relative names."""

    def stdin(self) -> str:
        """Return the command's standard input."""

    def context(self) -> ExecContext:
        """Return the files and directories as programs see them."""


class Terminal[WorldT](Protocol):
    """The terminal's state and programs. Methods take the world as an argument to avoid a reference cycle."""

    state: SessionsState

    @property
    def is_acting(self) -> bool:
        """Return whether the current command runs in a session, and so may change state."""

    def forwarded_ports(self) -> dict[tuple[int, int], str]:
        """Return the pod behind each forwarded (local port, pod port)."""

    def proxies(self) -> dict[int, Requester]:
        """Return the user that `kubectl proxy` acts as on each local port."""

    def workstation(self, world: WorldT) -> LocalFiles:
        """Return the workstation's files, including those attached to the current command."""

    def enter_container(
        self, world: WorldT, pod: Pod, name: str, mounted: Mapping[str, str]
    ) -> ContainerShell:
        """Enter a container. `mounted` holds its ServiceAccount's files."""


class KubectlWorld(World):
    """A world with a terminal that kubectl runs in."""

    sessions: Terminal[Self]

    @property
    def is_on_call(self) -> bool:
        """Whether the lab is in On call mode, where commands show only what a real cluster would."""
        return self.sessions.state.is_on_call is True
