"""The learner's workstation: its files, its programs and its access to the cluster.

The files belong to the lab, so everyone who types there shares them. Reads change nothing. Writes need a
session, which puts them in the journal.
"""

from collections.abc import Callable, Collection, Mapping, Sequence

import msgspec

from simulation.containers import exec_commands, executables
from simulation.helm.cli.commands import run_helm
from simulation.helm.cli.workspace import Workspace
from simulation.kernel.units import Duration, Instant
from simulation.kubectl.paths import (
    HOME_DIR,
    absolute_path,
    files_seen_from,
    home_relative,
    rewrite_file_args,
    uses_kustomize,
)
from simulation.shell import file_filters, filters
from simulation.shell.coreutils import date, fileops
from simulation.shell.coreutils.exec_context import ExecContext, MountPoint
from simulation.shell.coreutils.ls import all_paths, is_directory
from simulation.shell.errors import CommandError
from simulation.shell.host import DIRECTORY, FILE, CommandResult, WouldBlock, to_result
from simulation.shell.intervals import parse_interval
from simulation.shell.output import Output
from simulation.shell.streams import STDERR, Input
from simulation.terminal.limits import HOME_BYTES_MAX, HOME_FILES_MAX
from simulation.terminal.programs.openssl.command import openssl
from simulation.terminal.world import TerminalWorld

DEFAULT_ENV = {
    "HOME": HOME_DIR,
    "HOSTNAME": "lab",
    "LANG": "C.UTF-8",
    "PATH": "/usr/local/bin:/usr/bin:/bin",
    "PWD": HOME_DIR,
    "SHELL": "/bin/bash",
    "USER": "learner",
}
SYSTEM_FILES = {
    "/etc/hostname": "lab\n",
    "/etc/hosts": "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n",
    "/etc/os-release": 'PRETTY_NAME="Debian GNU/Linux"\nNAME="Debian GNU/Linux"\nID=debian\n',
    "/etc/passwd": f"root:x:0:0:root:/root:/bin/bash\nlearner:x:1000:1000::{HOME_DIR}:/bin/bash\n",
}
"""Files that every workstation has. The lab only stores one after it's changed."""
FILE_UTILITIES = ("ls", *fileops.PROGRAMS)
INFO_COMMANDS = ("date", "hostname", "whoami")
NON_FILTERS = (*FILE_UTILITIES, *INFO_COMMANDS, "chmod", "helm", "openssl", "sleep")
"""Programs that aren't filters."""
PROGRAMS = (*NON_FILTERS, *filters.NAMES)
"""Programs that only run in the shell, because they use its files and working directory."""
CLUSTER_PROGRAMS = ("curl", "docker", "etcdctl", "k", "kubectl", "trace", "watch")
FileChanges = Mapping[str, str | None]
"""New file contents by absolute path, with None for a deleted file."""
ProgramRunner = Callable[[TerminalWorld, list[str], int], Output]
"""Runs a program that the workstation doesn't implement, given its words and its position in the line."""


class Workstation:
    """A read-only view of the workstation. Anything that would change it raises WouldBlock."""

    name = "bash"

    def __init__(
        self,
        world: TerminalWorld,
        run_external_program: ProgramRunner,
        attached_files: Mapping[str, str] = {},
    ) -> None:
        """Open the workstation.

        `run_external_program` runs programs such as kubectl. `attached_files` were sent with the line, and
        take precedence over stored files.
        """
        self.world = world
        self.run_external_program = run_external_program
        self.attached_files = attached_files
        self.programs_started = 0
        self.folder = current_directory(world)
        """The working directory."""

    def run(
        self, words: tuple[str, ...], stdin: Input, env: Mapping[str, str], is_direct: bool
    ) -> CommandResult:
        """Run a program."""
        name = words[0].removeprefix("/usr/bin/").removeprefix("/bin/")
        words = (name, *words[1:])
        self.world.sessions.on_command(words, {**self.attached_files, "-": stdin.text})
        if name == "sleep":
            return self.sleep(parse_sleep(words))
        if name == "chmod":
            return self.chmod(words)
        if name in INFO_COMMANDS:
            return to_result(self.run_info_command(list(words), env))
        if name in filters.NAMES:
            return self.apply_writes(file_filters.run_on_files(self.context(), words, stdin.rest()))
        if name in FILE_UTILITIES:
            result = exec_commands.run(self.context(), words)
            assert result is not None, f"{name} isn't a file utility"
            if result.written and self.world.outside.executables:
                self._copy_modes(result.written)
            return self.apply_writes(
                Output(result.stdout, result.stderr, result.exit_code, written=result.written)
            )
        self.programs_started += 1
        is_outside_home = self.folder != HOME_DIR and name not in ("docker", "helm")
        resolved = (
            rewrite_file_args(words, self.folder, self.list_paths) if is_outside_home else words
        )
        if name == "openssl":
            output = openssl(
                self.world, resolved, self.texts(), stdin.rest(), self.programs_started
            )
            written = {absolute_path(path): text for path, text in output.written.items()}
            return self.apply_writes(msgspec.structs.replace(output, written=written))
        if name == "helm":
            output = run_helm(self.world, words, Workspace(self.texts(), self.folder, stdin.text))
        else:
            with self.world.sessions.attach_files({**self.attached_files, "-": stdin.text}):
                output = self.run_external_program(
                    self.world, list(resolved), self.programs_started
                )
        if output.waits:
            return self.run_in_child_session(words, stdin, is_direct)
        written = {absolute_path(path, self.folder): text for path, text in output.written.items()}
        return self.apply_writes(msgspec.structs.replace(output, written=written))

    def has_program(self, name: str) -> bool:
        """Return whether a program is installed."""
        return name in PROGRAMS or name in CLUSTER_PROGRAMS

    def apply_writes(self, output: Output) -> CommandResult:
        """Save the files that a program wrote, and return its result."""
        if output.written:
            self.save_files(output.written)
        return to_result(output)

    def run_info_command(self, words: list[str], env: Mapping[str, str]) -> Output:
        """Run `date`, `hostname` or `whoami`."""
        name, *rest = words
        if name == "date":
            return Output(date.date(self.world.calendar, self.world.now, rest, env.get("TZ", "")))
        if name == "whoami":
            return Output(f"{env.get('USER', '')}\n")
        return Output("lab\n")

    # --- files and directories

    def chmod(self, words: tuple[str, ...]) -> CommandResult:
        """Set or clear the execute bit. It only affects image builds, because the terminal runs any script."""
        is_executable, paths = executables.parse_chmod(words, self.folder, self.context().files)
        if is_executable is not None:
            self._set_modes({home_relative(path): is_executable for path in paths})
        operands = [word for word in words[1:] if not word.startswith("-")][1:]
        missing = [each for each in operands if not self.file_type(each)]
        errors = (f"chmod: cannot access '{each}': {fileops.NO_SUCH_FILE}\n" for each in missing)
        return to_result(Output("", "".join(errors), int(bool(missing))))

    def _copy_modes(self, written: FileChanges) -> None:
        """Set the execute bit on copies of executable files, and clear it for deleted files."""
        outside = self.world.outside
        texts = {outside.files.get(name) for name in outside.executables or ()} - {None}
        self._set_modes({home_relative(path): text in texts for path, text in written.items()})

    def _set_modes(self, modes: Mapping[str, bool]) -> None:
        self.save_files({})
        merged = {**dict.fromkeys(self.world.outside.executables or (), True), **modes}
        self.world.outside.executables = [name for name in merged if merged[name]] or msgspec.UNSET

    def enter(self, folder: str) -> None:
        """Change to an existing directory."""
        self.folder = folder

    def child_arguments(self, words: tuple[str, ...]) -> tuple[tuple[str, ...], dict[str, str]]:
        """Return the argv and the files for a command that runs as a child session.

        A session resolves paths only against the home directory. Files are therefore keyed by the names in
        its arguments, which its messages may repeat.
        """
        attached_files = dict(self.attached_files)
        if is_edit_command(words) or words[0] == "docker":
            return words, attached_files
        if self.folder == HOME_DIR or words[0] == "helm":
            return words, {**self.world.outside.files, **attached_files}
        if uses_kustomize(words) or "cp" in words[1:2]:
            return rewrite_file_args(words, self.folder, self.list_paths), dict(self.texts())
        downloads = {name: text for name, text in attached_files.items() if "://" in name}
        return words, files_seen_from(words, self.folder, self.context().files) | downloads

    def texts(self) -> Mapping[str, str]:
        """Return the content of all files, by home-relative name."""
        return {
            **SYSTEM_FILES,
            **self.world.outside.files,
            **{name: text for name, text in self.attached_files.items() if name != "-"},
        }

    def read(self, path: str) -> str | None:
        """Return a file's content, or None if it doesn't exist."""
        return self.texts().get(home_relative(path, self.folder))

    def file_type(self, path: str) -> str:
        """Return FILE, DIRECTORY, or "" if nothing is there."""
        if is_directory(self.context(), path):
            return DIRECTORY
        return "" if self.read(path) is None else FILE

    def create_temp_file(self, path: str, text: str) -> None:
        """Create a temporary file that lasts until the line ends, for process substitution."""
        self.attached_files = {**self.attached_files, path: text}

    def context(self) -> ExecContext:
        """Return the execution context for file utilities and filters."""
        directories = {f"{each}/": "" for each in self.folders()}
        lab_start = self.world.calendar.date_of(0)
        return ExecContext(
            "lab",
            "debian",
            {absolute_path(name): text for name, text in self.texts().items()} | directories,
            env=(f"LANG={DEFAULT_ENV['LANG']}",),
            workdir=self.folder,
            user="learner",
            group="learner",
            mounts=(MountPoint(HOME_DIR),),
            modified_time=f"{lab_start:%b %e %H:%M}",
        )

    def list_paths(self) -> Collection[str]:
        """Return the absolute paths of all files and directories. Directories end with a slash."""
        return all_paths(self.context())

    def folders(self) -> list[str]:
        """Return the absolute paths of explicitly created directories, which may be empty."""
        home = self.world.sessions.state.home
        return home.folders if home is not None else []

    def stdin(self) -> str:
        """Return the standard input that was sent with the line."""
        return self.attached_files.get("-", "")

    def write(self, path: str, text: str, append: bool) -> CommandResult:
        """Write a file, or append to it if `adds` is true."""
        error = fileops.write_error(self.context(), path)
        if error:
            return CommandResult(((STDERR, f"bash: {path}: {error}\n"),), 1)
        before = (self.read(path) or "") if append else ""
        self.save_files({absolute_path(path, self.folder): before + text})
        return CommandResult()

    def save_files(self, written: FileChanges) -> None:
        """Save a command's file changes. A path with a trailing slash is a directory."""
        raise WouldBlock

    # --- operations that take lab time

    def sleep(self, span: Duration) -> CommandResult:
        """Wait for a duration of lab time."""
        raise WouldBlock

    def current_time(self) -> Instant:
        """Return the current lab time."""
        return self.world.now

    def end_at(self, at: Instant, is_killed: bool = False) -> None:
        """Stop the running program at a deadline."""
        raise WouldBlock

    def run_in_child_session(
        self, words: tuple[str, ...], stdin: Input, is_direct: bool
    ) -> CommandResult:
        """Run a program that changes something or takes lab time."""
        raise WouldBlock

    def start(self, words: tuple[str, ...]) -> CommandResult:
        """Start a program in the background."""
        raise WouldBlock

    def defaults(self) -> Mapping[str, str]:
        """Return the default environment variables."""
        return DEFAULT_ENV


def is_edit_command(words: Sequence[str]) -> bool:
    """Return whether a command reads the result of the page's editor and no other files."""
    return "edit" in words[1:2] or tuple(words[1:3]) == ("apply", "edit-last-applied")


def cwd_of(variables: Mapping[str, str]) -> str:
    """Return the working directory that these variables specify."""
    path = variables.get("PWD", HOME_DIR)
    return path if path.startswith("/") else HOME_DIR


def current_directory(world: TerminalWorld) -> str:
    """Return the terminal's working directory."""
    home = world.sessions.state.home
    return cwd_of(home.env.variables) if home is not None else HOME_DIR


def list_home(world: TerminalWorld) -> dict[str, str]:
    """Return all files by their home-relative names, plus created directories, which end with a slash."""
    home = world.sessions.state.home
    folders = {f"{home_relative(each)}/": "" for each in home.folders} if home is not None else {}
    return {**world.outside.files, **folders}


def prompt_fields(world: TerminalWorld) -> dict[str, str]:
    """Return the working directory as the prompt shows it, or nothing in the home directory."""
    folder = current_directory(world)
    return {} if folder == HOME_DIR else {"folder": folder.replace(f"{HOME_DIR}/", "~/", 1)}


def apply_file_changes(files: Mapping[str, str], written: FileChanges) -> dict[str, str]:
    """Return the files after a command's writes; raise CommandError if they are too many or too large."""
    updated = dict(files)
    for path, text in written.items():
        if text is None:
            updated.pop(home_relative(path), None)
        else:
            updated[home_relative(path)] = text
    if (
        len(updated) > HOME_FILES_MAX
        or sum(len(text.encode()) for text in updated.values()) > HOME_BYTES_MAX
    ):
        raise CommandError(
            f"bash: {home_relative(next(iter(written)))}: No space left on device", 1
        )
    return updated


def parse_sleep(words: tuple[str, ...]) -> Duration:
    """Return how long `sleep` lasts; raise CommandError if its arguments are invalid."""
    hint = "Try 'sleep --help' for more information."
    if len(words) < 2:
        raise CommandError(f"sleep: missing operand\n{hint}", 1)
    total = 0
    for word in words[1:]:
        duration = parse_interval(word)
        if duration is None:
            raise CommandError(f"sleep: invalid time interval '{word}'\n{hint}", 1)
        total += duration
    return total
