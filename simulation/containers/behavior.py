"""Process behavior: decides whether a container runs its image's default program or a script."""

from collections.abc import Callable

from msgspec.structs import replace

from simulation.containers import executables
from simulation.containers.images import installed_servers, programs
from simulation.containers.images.contents import MISQUOTED, VARIABLE, has_program
from simulation.containers.images.permissions import ENTRYPOINT_PROGRAMS
from simulation.containers.images.profiles import (
    DEFAULT_STARTUP_TIME,
    QUICK_EXIT_DELAY,
    QUICK_STOP,
    Profile,
)
from simulation.containers.languages.commands import is_source_program
from simulation.containers.logs import ScheduledLogLine
from simulation.containers.scripts.programs import (
    ALWAYS_INSTALLED,
    NETWORK_CLIENTS,
    SHELLS,
    is_daemon,
    is_server_command,
    is_utility,
    program_name,
)
from simulation.kernel.records import Record
from simulation.kernel.units import Bytes, Duration, MilliCpu

Words = tuple[str, ...]
START_ERROR_EXIT_CODE = 128
"""What containerd reports for a program that it couldn't start."""
START_ERROR_PREFIX = (
    "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc "
    "create failed: unable to start container process: error during container init: "
)
NEVER_SUBCOMMANDS = frozenset(
    (
        *SHELLS,
        *NETWORK_CLIENTS,
        "cat",
        "date",
        "echo",
        "env",
        "false",
        "ls",
        "sleep",
        "tail",
        "true",
    )
)
"""First arguments that count as programs even if the image's entrypoint is unknown."""


class Behavior(Record):
    """The simulated behavior of a container's process."""

    ready_after: Duration
    stops_after: Duration | None
    exits_after: Duration | None = None
    exit_code: int = 0
    ports: tuple[int, ...] | None = None
    """The ports that it listens on. If they're unknown, it accepts connections on any port."""
    log_schedule: tuple[ScheduledLogLine, ...] = ()
    memory: Bytes = 0
    """The memory that it allocates, or 0 to use the value from the image's profile."""
    cpu: MilliCpu = 0
    fails_after: Duration | None = None
    """How long after starting it begins to respond with 500."""
    script: Words = ()
    """The command for the script runner, or empty for the image's own program."""
    is_shell: bool = False
    """Whether it's an interactive shell that waits for input."""
    start_error: str = ""
    """The runtime's error, if it can't start the process."""


INSTALLED_SERVER = Behavior(DEFAULT_STARTUP_TIME, QUICK_STOP, ports=installed_servers.PORTS)


def behavior_of(profile: Profile, command: Words, args: Words) -> Behavior:
    """Return a container's behavior for an image, a command and arguments."""
    words = command_line(profile, command, args)
    # The runtime or the entrypoint script may fail before the program starts.
    executable = command or profile.entrypoint or (words if _is_entrypoint_known(profile) else ())
    if executable and is_executable_missing(profile, executable[0]):
        return _start_error_behavior(describe_missing_executable(executable[0]))
    if executable and profile.is_built:
        if error := executables.permission_error(profile, profile.workdir, executable[0]):
            return _start_error_behavior(error)
        if error := executables.exec_error(profile, profile.workdir, executable[0]):
            log = (ScheduledLogLine(0, error),)
            return Behavior(0, QUICK_STOP, QUICK_EXIT_DELAY, executables.EXEC_FAILED, (), log)
    argv = command + args if command else profile.entrypoint + (args or profile.command)
    if failure := entrypoint_error(
        profile, argv, lambda name: is_executable_missing(profile, name)
    ):
        exit_code, text = failure
        return Behavior(
            0, QUICK_STOP, QUICK_EXIT_DELAY, exit_code, (), (ScheduledLogLine(0, text),)
        )
    # The image's own program has a profile. The script runner takes every other command.
    if installed_servers.server_for(words, profile.entry.user, lambda: profile.files):
        return Behavior(0, None, ports=(), script=words)
    if _runs_own_program(profile, words, bool(command), bool(args)):
        default_behavior = default_program_behavior(profile, words[1:] if executable else words)
        if profile.server == "nginx" and command and "entrypoint" not in command[0]:
            # These lines come from the entrypoint script, which the command replaces.
            default_behavior = replace(default_behavior, log_schedule=())
        return replace(default_behavior, exit_code=0) if command or args else default_behavior
    return Behavior(0, None, ports=(), script=words)


def entrypoint_error(
    profile: Profile, words: Words, is_missing: Callable[[str], bool]
) -> tuple[int, str] | None:
    """Return the exit code and the error of nginx's entrypoint script, if it can't run its arguments."""
    script, program = (*words, "", "")[:2]
    has_script = script == "/docker-entrypoint.sh" and profile.entry.log.startswith(script)
    if not has_script or program in ("", "--") or _is_file(profile, script):
        return None
    is_flag, is_ash = program.startswith("-"), profile.entry.base == "alpine"
    prefix = f"{script}: exec: line 47:" if is_ash else f"{script}: 47: exec:"
    if is_flag and is_ash:
        return 2, f"{prefix} illegal option {program[:2]}"
    return (127, f"{prefix} {program}: not found") if is_flag or is_missing(program) else None


def command_line(profile: Profile, command: Words, args: Words) -> Words:
    """Return the effective command line, following Kubernetes' rules and the image's entrypoint script."""
    if command:
        return without_entrypoint(profile, command + args)
    if profile.is_tool and args and not _is_entrypoint_known(profile):
        is_program = program_name(args[0]) in (*NEVER_SUBCOMMANDS, *profile.entry.programs)
        return args if is_program else (*profile.entry.programs[-1:], *args)
    return without_entrypoint(profile, profile.entrypoint + (args or profile.command))


def without_entrypoint(profile: Profile, words: Words) -> Words:
    """Return the command that an official image's entrypoint script finally executes.

    These scripts execute their arguments, prepending the image's default program if they are options.
    """
    name = words[0].rpartition("/")[2] if words else ""
    is_official = bool(profile.entrypoint) and profile.entrypoint[0].rpartition("/")[2] == name
    if not is_official or not name.endswith("entrypoint.sh") or _is_file(profile, words[0]):
        return words
    rest = words[1:] or profile.command
    if rest and "node" in profile.entry.programs and _cannot_be_program(rest[0]):
        return ("node", *rest)
    if rest and _is_argument(profile, rest[0]):
        return profile.command[:1] + rest
    return rest


def _cannot_be_program(word: str) -> bool:
    return bool(" " in word or MISQUOTED.search(word) or VARIABLE.match(word))


def _is_argument(profile: Profile, word: str) -> bool:
    """Return whether an entrypoint script treats a word as an argument instead of a program."""
    if profile.entrypoint[0] == "/docker-entrypoint.sh" and "nginx" in profile.entry.programs:
        return False
    if word.startswith("-") or word.endswith((".conf", ".js")):
        return True
    if profile.entry.kind == "interpreter":
        return has_program(profile, word) is False and "/" not in word
    return profile.is_tool and not has_program(profile, word)


def is_own_server(profile: Profile, words: Words) -> bool:
    """Return whether a command starts the image's main server."""
    if _cannot_be_program(words[0]):
        return False
    names = (*profile.entrypoint[:1], *profile.command[:1], profile.program)
    server_names = {each.rpartition("/")[2] for each in names if each and not is_utility(each)}
    server_names |= {each for each in ENTRYPOINT_PROGRAMS if each in profile.entry.programs}
    if "httpd-foreground" in server_names:
        server_names |= {"httpd", "apachectl"}
    name = words[0].rpartition("/")[2]
    is_custom = _is_file(profile, words[0]) or is_source_program(words)
    is_custom = is_custom and not profile.entry.pages
    return (
        profile.exits_after is None
        and name in server_names
        and is_server_command(words)
        and not is_custom
    )


def default_program_behavior(profile: Profile, arguments: Words) -> Behavior:
    """Return the behavior of an image's default program."""
    log = tuple(ScheduledLogLine(0, line) for line in profile.log.splitlines())
    behavior = Behavior(
        profile.ready_after,
        profile.stops_after,
        profile.exits_after,
        profile.exit_code,
        profile.ports,
        log,
    )
    if not profile.program:
        return behavior
    overrides = programs.PROGRAMS[profile.program](arguments)
    return replace(
        behavior,
        exits_after=overrides.exits_after,
        ports=overrides.ports,
        memory=overrides.memory,
        cpu=overrides.cpu,
        fails_after=overrides.fails_after,
    )


def _runs_own_program(profile: Profile, words: Words, has_command: bool, has_args: bool) -> bool:
    if not words:
        return True
    if is_own_server(profile, words):
        return not is_daemon(words)
    if profile.exits_after is not None:
        return bool(profile.log) and not has_command and not has_args
    if _is_entrypoint_known(profile):
        return False
    if not has_command:
        return program_name(words[0]) not in NEVER_SUBCOMMANDS
    return not is_utility(words[0])


def _is_entrypoint_known(profile: Profile) -> bool:
    is_base = profile.exits_after is not None and not profile.is_tool
    return bool(profile.entrypoint or profile.command) or is_base


def _is_file(profile: Profile, program: str) -> bool:
    name = program.rpartition("/")[2]
    return any(text and path.endswith(f"/{name}") for path, text in profile.files.items())


def is_executable_missing(profile: Profile, program: str) -> bool:
    """Return whether an image is known to lack a program."""
    # The classic mistake is `command: ["sleep 3600"]`.
    if any(character.isspace() for character in program):
        return True
    is_debian = profile.entry.base in ("debian", "ubuntu")
    is_assumed_installed = is_debian and program in ALWAYS_INSTALLED
    return not is_assumed_installed and has_program(profile, program) is False


def _start_error_behavior(error: str) -> Behavior:
    start_error = f"{START_ERROR_PREFIX}{error}: unknown"
    return Behavior(
        0, QUICK_STOP, QUICK_EXIT_DELAY, START_ERROR_EXIT_CODE, (), start_error=start_error
    )


def describe_missing_executable(name: str) -> str:
    """Return runc's error for an executable that doesn't exist."""
    if "/" in name:
        return f'exec: "{name}": stat {name}: no such file or directory'
    return f'exec: "{name}": executable file not found in $PATH'
