"""The interface through which the kubelet uses a container's files and programs.

The kubelet needs it to run entrypoint scripts, exec probes and hooks. The terminal package implements it,
because that package has the code for a container's file system and for programs such as curl.
"""

from collections.abc import Iterable
from typing import Protocol

from simulation.containers.scripts.host import Invocation
from simulation.kube.objects.pod import Pod
from simulation.shell.host import CommandResult
from simulation.shell.output import Output
from simulation.shell.streams import Input


class ContainerAccess(Protocol):
    """A container's files and programs, at one instant. See `ScriptHost`."""

    def list_paths(self) -> Iterable[str]:
        """Return the paths of all files and directories."""

    def file_type(self, path: str) -> str:
        """Return FILE, DIRECTORY or an empty string."""

    def read(self, path: str) -> str | None:
        """Return a file's content."""

    def write(self, path: str, text: str, append: bool) -> CommandResult:
        """Write a file, or add to its end if `append` is set."""

    def execute(self, command: Invocation, stdin: Input) -> Output:
        """Run a program."""


class CommandRunner[WorldT](Protocol):
    """Gives access to containers. It takes the world as a parameter to avoid a reference cycle."""

    def enter_container(
        self, world: WorldT, pod: Pod, name: str, allow_side_effects: bool
    ) -> ContainerAccess:
        """Enter a container. Commands only have side effects if `allow_side_effects` is set."""
