"""Base class for remote hosts: containers and nodes.

They use the same shell as the workstation, but it lasts for only one line. Nothing keeps running afterward, and
`sleep` takes no time.
"""

from abc import abstractmethod
from collections.abc import Collection, Mapping

import msgspec

from simulation.containers import exec_commands
from simulation.kernel.messages import phrase
from simulation.kernel.units import Duration, Instant
from simulation.shell import file_filters, filters
from simulation.shell.builtins.registry import BUILTINS, WORKSTATION_ONLY
from simulation.shell.coreutils import fileops
from simulation.shell.coreutils.exec_context import ExecContext
from simulation.shell.coreutils.ls import all_paths
from simulation.shell.errors import CommandError, NotSimulatedError, not_simulated_error
from simulation.shell.host import CommandResult, WouldBlock, to_result
from simulation.shell.interpreter import Builtin, Env, Interpreter
from simulation.shell.output import Output
from simulation.shell.stepper import DONE, PAUSE, ScriptState, resume_script
from simulation.shell.streams import STDERR, Input, Streams
from simulation.terminal.limits import SHELL_ROUNDS_AT_ONCE_MAX
from simulation.terminal.programs import network
from simulation.terminal.world import TerminalWorld


class NeedsSession(Exception):
    """The line changes something, which only a session is allowed to do."""


class RemoteHost:
    """A container or node that the learner has opened a shell on."""

    name = "sh"
    where = "in-container"
    """The message key that says where a command runs."""

    def __init__(self, world: TerminalWorld, place: ExecContext) -> None:
        """Look around; place: its files, its processes, and the folder in which one stands."""
        self.world, self.place = world, place

    def run(
        self, words: tuple[str, ...], stdin: Input, env: Mapping[str, str], is_direct: bool
    ) -> CommandResult:
        """Run a program."""
        return to_result(self.program(words, stdin))

    @abstractmethod
    def program(self, words: tuple[str, ...], stdin: Input) -> Output:
        """Return what a program prints; raise CommandError if there is none."""

    @abstractmethod
    def put(self, path: str, text: str | None) -> str:
        """Write or remove a file; return what a shell says if that cannot be done."""

    def refusal(self, path: str) -> str:
        """Return what a shell says of a file that nobody may change; empty if somebody may."""
        return ""

    def has_program(self, name: str) -> bool:
        """Return True for any name, because the lab doesn't know all programs of an image or a node."""
        return True

    def start(self, words: tuple[str, ...]) -> CommandResult:
        """Refuse a program that nobody waits for."""
        raise not_simulated_error(
            phrase(self.where, command=f"{words[0]} &"),
            phrase("without", command=words[0], option="&"),
        )

    def changed(self, output: Output) -> Output:
        """Write what a program leaves behind; return what it says, with what could not be done."""
        # A move that cannot be written must not take its source away.
        trouble = "".join(map(self.refusal, output.written))
        if not trouble:
            trouble = "".join(self.put(path, text) for path, text in output.written.items())
        return msgspec.structs.replace(
            output,
            stderr=output.stderr + trouble,
            exit_code=output.exit_code or int(bool(trouble)),
            written={},
        )

    def filtered(self, words: tuple[str, ...], stdin: Input) -> Output:
        """Run a filter on files that lie here, or on what comes through a pipe."""
        try:
            return self.changed(file_filters.run_on_files(self.place, words, stdin.rest()))
        except NotSimulatedError:
            raise
        except CommandError as problem:
            return Output("", f"{problem.text}\n", problem.exit_code)

    def read(self, path: str) -> str | None:
        """Return what a file holds."""
        return self.place.files.get(self.whole(path))

    def write(self, path: str, text: str, adds: bool) -> CommandResult:
        """Write a file."""
        why = fileops.write_error(self.place, path)
        if why:
            why = "nonexistent directory" if why == fileops.NO_SUCH_FILE else why
            return CommandResult(((STDERR, f"sh: can't create {path}: {why}\n"),), 1)
        trouble = self.put(self.whole(path), (self.read(path) or "" if adds else "") + text)
        return CommandResult(((STDERR, trouble),), 1) if trouble else CommandResult()

    def lend(self, path: str, text: str) -> None:
        """Let programs find a file that lasts no longer than the line."""
        self.place = msgspec.structs.replace(self.place, files={**self.place.files, path: text})

    def whole(self, path: str) -> str:
        """Return the whole path of a file."""
        return self.place.whole(path)

    def names(self) -> Collection[str]:
        """Return the whole paths of all files, and of all folders with a slash at their end."""
        return all_paths(self.place)

    @property
    def folder(self) -> str:
        """Where the shell stands."""
        return self.place.workdir

    @folder.setter
    def folder(self, path: str) -> None:
        self.enter(path)

    def enter(self, folder: str) -> None:
        """Go to a folder that is there."""
        self.place = msgspec.structs.replace(self.place, workdir=folder)

    def stdin(self) -> str:
        """Return what came with the line."""
        return ""

    def sleep(self, span: Duration) -> CommandResult:
        """Let no time pass."""
        return CommandResult()

    def moment(self) -> Instant:
        """Return what time it is."""
        return self.world.now

    def end_at(self, at: Instant) -> None:
        """Raise Waiting: nothing takes time here."""
        raise WouldBlock

    def defaults(self) -> Mapping[str, str]:
        """Return the variables that nobody here had to set."""
        known = dict(each.partition("=")[::2] for each in self.place.env)
        return {"HOSTNAME": self.place.hostname, **known}


def run_line(host: RemoteHost, line: str, own: Mapping[str, Builtin]) -> Output:
    """Run a line in a new shell on the host and return its output."""
    said = {"stdout": "", "stderr": ""}

    def say(stream: str, text: str) -> None:
        said[stream] += text

    progress = ScriptState(line, Env())
    came = resume_script(progress, host, say, own)
    while came == PAUSE and progress.round < SHELL_ROUNDS_AT_ONCE_MAX:
        came = resume_script(progress, host, say, own)
    if came != DONE:
        raise not_simulated_error(
            phrase(host.where, command=phrase("long-running-line")), phrase("container-command")
        )
    return Output(said["stdout"], said["stderr"], progress.status)


def _trap(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Take a handler for a signal; when one comes is known from the script's text."""
    return 0


def _which(shell: Interpreter, words: list[str], streams: Streams) -> int:
    known = (*shell.builtins, *network.NETWORK_PROGRAMS, *filters.NAMES, *exec_commands.PROGRAMS)
    found = [word for word in words if word in known]
    streams.out.write("".join(f"/usr/bin/{word}\n" for word in found))
    return int(len(found) < len(words))


_ANYWHERE = {name: run for name, run in BUILTINS.items() if name not in WORKSTATION_ONLY}
REMOTE_BUILTINS: dict[str, Builtin] = {
    **_ANYWHERE, "trap": _trap, "which": _which,
}  # fmt: skip
"""What a shell does there by itself."""
