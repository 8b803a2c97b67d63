"""Process model: classifies a Docker container's command and describes its behavior.

A command is the image's own program, a learner's Python or JavaScript app, a shell that waits for input, or a
script for `containers/scripts/` to run.
"""

from collections.abc import Mapping

from msgspec.structs import replace

from simulation.containers import executables
from simulation.containers.apps import source
from simulation.containers.behavior import (
    INSTALLED_SERVER,
    NEVER_SUBCOMMANDS,
    Behavior,
    command_line,
    default_program_behavior,
    describe_missing_executable,
    entrypoint_error,
    is_own_server,
    without_entrypoint,
)
from simulation.containers.docker_container import (
    base_profile_of,
    command_of,
    exec_context_of,
    image_of,
    profile_of,
    user_name,
)
from simulation.containers.image_view import find_program
from simulation.containers.images import contents, installed_servers
from simulation.containers.images.profiles import (
    MIN_SERVER_MEMORY,
    QUICK_EXIT_DELAY,
    QUICK_STOP,
    Profile,
)
from simulation.containers.infrastructure import Infrastructure
from simulation.containers.languages.commands import is_source_program
from simulation.containers.scripts.programs import SHELLS, is_daemon, program_name
from simulation.kernel.records import Record
from simulation.kernel.units import MIB, Bytes
from simulation.machines.engine_state import Container
from simulation.machines.machine import Machine

SHELL_MEMORY: Bytes = MIB
READERS = (*SHELLS, "cat", "irb", "jshell", "node", "python", "python3", "zsh")
"""Programs that read their standard input until it ends, if they get no operands."""
SHOP_V1_LOG = ("* Running on http://0.0.0.0:8080",)
Words = tuple[str, ...]


class ProcessModel(Record):
    """The simulated behavior of a container's process."""

    behavior: Behavior
    memory: Bytes = SHELL_MEMORY
    log: tuple[str, ...] = ()
    """The lines that it prints at startup."""
    start_error: str = ""
    """The runtime's error, if the process can't start."""
    server: str = ""
    """The entry of `apps.registry.SERVERS` that handles its requests."""
    words: Words = ()
    """The command line of the script or the server. It's empty for an image's default command."""
    is_script: bool = False
    is_assumed: bool = False
    """Whether the image is unknown, so that the behavior is assumed."""
    is_daemon: bool = False
    """Whether the server goes into the background, so that its command exits with code 0."""


def process_model_of(infra: Infrastructure, machine: Machine, container: Container) -> ProcessModel:
    """Return the model of a container's main process."""
    spec, profile = container.spec, _base_with_files(infra, machine, container)
    argv = command_of(infra, machine, container)
    is_default = bool(image_of(machine, container).config.program) and spec.entrypoint is None
    is_app = profile.entry.kind == "server"
    if is_default and not spec.command and (is_app or profile.log or not argv):
        return _own_program(infra, machine, container, (), {})
    if not argv:
        return _start_error("no command specified")
    # If the lab doesn't know an image's entrypoint, the command may be its arguments.
    is_guess = (
        is_default and (is_app or profile.is_tool) and not profile.entrypoint + profile.command
    )
    if is_guess and is_app and program_name(argv[0]) not in NEVER_SUBCOMMANDS:
        if profile.is_assumed and not (spec.is_detached or spec.ports):
            is_argument = contents.MISQUOTED.search(argv[0])
            return _script((spec.image.rpartition("/")[2], *argv) if is_argument else argv)
        return _own_program(infra, machine, container, spec.command, {})
    # Without an entrypoint, a flag after the image's name replaces the image's command.
    is_flag = argv[0].startswith("-") and not (is_default or profile.is_assumed)
    context = exec_context_of(infra, machine, container)
    if is_flag or (not is_guess and find_program(context, argv[0]) is False):
        return _start_error(describe_missing_executable(argv[0]))
    # The executable exists, but the kernel or the entrypoint script may still reject it.
    built_profile = profile_of(infra, machine, container)
    program = (built_profile, spec.workdir or built_profile.workdir, argv[0])
    if error := executables.permission_error(*program):
        return _start_error(error)
    if error := executables.exec_error(*program):
        return _exit(executables.EXEC_FAILED, error)
    if failure := entrypoint_error(
        profile, argv, lambda name: find_program(context, name) is False
    ):
        return _exit(*failure)
    words = command_line(profile, (), argv) if is_guess else without_entrypoint(profile, argv)
    words = words or argv
    # A shell without a script exits immediately, unless `-i` or `-t` keeps its input open.
    if reads_input(words):
        is_open = spec.keeps_stdin_open or spec.has_tty
        return ProcessModel(Behavior(0, None, ports=())) if is_open else _exit(0)
    return find_server(infra, machine, container, words, {}) or _script(words)


def find_server(
    infra: Infrastructure,
    machine: Machine,
    container: Container,
    words: Words,
    variables: dict[str, str],
) -> ProcessModel | None:
    """Return the model of a command that starts the image's own server or a source program, or else None."""
    profile = _base_with_files(infra, machine, container)
    words = without_entrypoint(profile, words) or words

    def read_files() -> Mapping[str, str]:
        return exec_context_of(infra, machine, container).files

    user = user_name(container.spec.user or image_of(machine, container).config.user)
    installed_server = installed_servers.server_for(words, user, read_files)
    if installed_server or is_own_server(profile, words):
        config = "".join(text for path, text in read_files().items() if path.endswith(".conf"))
        model = (
            ProcessModel(INSTALLED_SERVER, MIN_SERVER_MEMORY, server=installed_server, words=words)
            if installed_server
            else _own_program(infra, machine, container, words, variables)
        )
        return replace(model, is_daemon=is_daemon(words, lambda: config))
    if not is_source_program(words):
        return None
    behavior = Behavior(source.STARTUP_TIME, QUICK_STOP, ports=None)
    return ProcessModel(behavior, source.WEB_APP_MEMORY, server=source.NAME, words=words)


def reads_input(words: Words) -> bool:
    """Return whether a command is a shell or an interpreter that waits for lines."""
    return program_name(words[0]) in READERS and set(words[1:]) <= {"-i", "-l", "--login"}


def _base_with_files(infra: Infrastructure, machine: Machine, container: Container) -> Profile:
    """Return the base image's profile, with the files that may replace its programs."""
    files = profile_of(infra, machine, container).files
    return replace(base_profile_of(infra, machine, container), files=files)


def _own_program(
    infra: Infrastructure,
    machine: Machine,
    container: Container,
    words: Words,
    variables: dict[str, str],
) -> ProcessModel:
    profile = base_profile_of(infra, machine, container)
    # A server checks its own settings.
    if profile.entry.requires and not profile.server:
        env = exec_context_of(infra, machine, container).env
        container_env = dict(entry.partition("=")[::2] for entry in env)
        unmet_requirement = profile.entry.violated_requirement(container_env | variables)
        if unmet_requirement is not None:
            return _exit(unmet_requirement.exit_code, *unmet_requirement.log.splitlines())
    behavior = default_program_behavior(
        profile, words[1:] if profile.entrypoint + profile.command else words
    )
    if behavior.ports is None:
        behavior = replace(behavior, ports=image_of(machine, container).config.ports or None)
    log = SHOP_V1_LOG if profile.server == "shop-v1" else tuple(profile.log.splitlines())
    return ProcessModel(
        behavior,
        profile.memory_under(container.spec.memory),
        log,
        server=profile.server,
        words=words,
        is_assumed=profile.is_assumed,
    )


def _script(words: Words) -> ProcessModel:
    return ProcessModel(Behavior(0, None, ports=()), words=words, is_script=True)


def _exit(exit_code: int, *log: str) -> ProcessModel:
    return ProcessModel(Behavior(0, QUICK_STOP, QUICK_EXIT_DELAY, exit_code, ports=()), log=log)


def _start_error(text: str) -> ProcessModel:
    return ProcessModel(Behavior(0, QUICK_STOP), start_error=text)
