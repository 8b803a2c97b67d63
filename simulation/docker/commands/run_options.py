"""Options of `docker run` and `docker create`: validation and conversion to a container spec."""

import re

from msgspec import UNSET

from simulation.docker import formatter
from simulation.docker.commands import environment, network
from simulation.docker.invocation import Task
from simulation.docker.parser import DockerError, ParsedCommand, not_simulated_error
from simulation.kernel.messages import phrase
from simulation.kernel.units import MIB
from simulation.machines.engine_state import ContainerSpec, Image

NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]+")
MEMORY_MIN = 6 * MIB
"""The smallest memory limit (linuxMinMemory in daemon/daemon_unix.go)."""
FIRST_FREE_PORT = 32_768
LAST_PORT = 65_535
RESTART_POLICIES = ("no", "always", "on-failure", "unless-stopped")


def run_error(call: ParsedCommand, text: str, exit_code: int = 125) -> DockerError:
    """Return the client's error for a container that couldn't be created or started."""
    if call.verb != "run":
        return DockerError(text, 1)
    return DockerError(f"docker: {text}\n\nRun 'docker run --help' for more information", exit_code)


def validate_options(task: Task) -> None:
    """Raise DockerError if the options are invalid, before any image is pulled."""
    machine, call = task.machine, task.call
    network.refuse_unsupported_modes(call)
    try:
        environment.variables(task)
        network.requested_endpoints(machine, call)
        network.requested_hosts(call)
        network.requested_links(machine, call)
    except DockerError as error:
        raise run_error(call, error.text) from None
    policy, _, retries = call.flag("restart", "no").partition(":")
    if retries and (not retries.isdigit() or len(retries) > 6):
        raise run_error(
            call, "invalid restart policy format: maximum retry count must be an integer"
        )
    if call.bool_flag("rm") and policy != "no":
        raise run_error(call, "conflicting options: cannot specify both --restart and --rm")
    for text in call.flag_values("publish"):
        container_port, host_port = _parse_publish(text)
        for word, name in ((container_port, "containerPort"), (host_port or "1", "hostPort")):
            if not word.isdigit() or not 0 < int(word[:9]) <= LAST_PORT:
                raise run_error(call, f"invalid {name}: {word}")


def _parse_publish(text: str) -> tuple[str, str]:
    """Parse a --publish value into (container port, host port). The host port may be empty."""
    *before, container_port = text.partition("/")[0].split(":")
    return container_port, before[-1] if before else ""


def build_spec(task: Task, image: Image) -> ContainerSpec:
    """Build a container spec from the options. Raise DockerError if they are invalid."""
    call, engine = task.call, task.engine
    policy, _, retries = call.flag("restart", "no").partition(":")
    _validate_restart_policy(call, policy, retries)
    used_names = {container.spec.name for container in engine.containers.values()}
    name = call.flag("name").removeprefix("/")
    if name and not NAME.fullmatch(name):
        allowed = "only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed"
        raise run_error(
            call, f"Error response from daemon: Invalid container name ({name}), {allowed}"
        )
    if name in used_names:
        other = next(
            container for container in engine.containers.values() if container.spec.name == name
        )
        raise run_error(
            call,
            f'Error response from daemon: Conflict. The container name "/{name}" is already in use by '
            f'container "{other.id}". You have to remove (or rename) that container to be able to reuse '
            "that name.",
        )
    return ContainerSpec(
        name
        or formatter.random_name(
            task.infra.dice, used_names, task.machine.name, engine.containers_created
        ),
        call.args[0],
        call.args[1:],
        _entrypoint(call),
        environment.variables(task),
        call.flag("workdir"),
        _ports(task, image),
        tuple(_volume(task, each) for each in call.flag_values("volume")),
        _memory(call),
        _cpus(call),
        policy,
        int(retries or 0),
        call.bool_flag("rm"),
        call.flag("hostname"),
        {
            key: value
            for key, _, value in (each.partition("=") for each in call.flag_values("label"))
        },
        keeps_stdin_open=call.bool_flag("interactive") or UNSET,
        is_detached=call.bool_flag("detach") or call.verb == "create" or UNSET,
        user=call.flag("user") or UNSET,
        has_tty=call.bool_flag("tty") or UNSET,
        extra_hosts=network.requested_hosts(call) or UNSET,
        links=network.requested_links(task.machine, call) or UNSET,
        read_only=_read_only_paths(call) or UNSET,
    )


def _entrypoint(call: ParsedCommand) -> tuple[str, ...] | None:
    """Return the --entrypoint override, or None to keep the image's. An empty value clears it."""
    if "entrypoint" not in call.flags:
        return None
    entrypoint = call.flag("entrypoint")
    return (entrypoint,) if entrypoint else ()


def _read_only_paths(call: ParsedCommand) -> tuple[str, ...]:
    """Return the mount paths of the volumes that are given as NAME:PATH:ro."""
    paths = []
    for text in call.flag_values("volume"):
        match text.split(":"):
            case [_, path, options, *_] if "ro" in options.split(","):
                paths.append(path.rstrip("/"))
    return tuple(paths)


def _validate_restart_policy(call: ParsedCommand, policy: str, retries: str) -> None:
    if policy not in RESTART_POLICIES:
        raise run_error(
            call,
            f"Error response from daemon: invalid restart policy: unknown policy '{policy}'; use one of "
            "'no', 'always', 'on-failure', or 'unless-stopped'",
        )
    if retries and policy != "on-failure":
        why = "maximum retry count can only be used with 'on-failure'"
        raise run_error(call, f"Error response from daemon: invalid restart policy: {why}")


def _ports(task: Task, image: Image) -> tuple[tuple[int, int], ...]:
    port_mappings: list[tuple[int, int]] = []
    for text in task.call.flag_values("publish"):
        container_port, host_port = _parse_publish(text)
        port_mappings.append(
            (int(host_port) if host_port else _free_port(task, port_mappings), int(container_port))
        )
    return tuple(port_mappings)


def _free_port(task: Task, assigned: list[tuple[int, int]]) -> int:
    """Return the host port that the engine assigns if --publish only names a container port."""
    used = [
        host_port
        for container in task.engine.containers.values()
        for host_port, _ in container.spec.ports
    ]
    used += [host_port for host_port, _ in assigned]
    return next(port for port in range(FIRST_FREE_PORT, LAST_PORT) if port not in used)


def _volume(task: Task, text: str) -> tuple[str, str]:
    name, colon, path = text.partition(":")
    if not colon:
        # An anonymous volume is named with 64 hex digits.
        generated = formatter.anonymous_volume_name(
            task.infra.dice, task.machine.name, task.engine.containers_created, name
        )
        return generated, name.rstrip("/")
    if name.startswith(("/", ".", "~")):
        raise not_simulated_error(phrase("bind-mount"), "-v VOLUME_NAME:/PATH")
    path = path.partition(":")[0]
    if not path.startswith("/"):
        raise run_error(
            task.call,
            f"Error response from daemon: invalid volume specification: '{text}': invalid mount config "
            f"for type \"volume\": invalid mount path: '{path}' mount path must be absolute",
        )
    return name, path.rstrip("/")


def _memory(call: ParsedCommand) -> int:
    limit = formatter.parse_size(call.flag("memory")) if call.flag("memory") else 0
    if 0 < limit < MEMORY_MIN:
        raise run_error(call, "Error response from daemon: Minimum memory limit allowed is 6MB")
    return limit


def _cpus(call: ParsedCommand) -> int:
    whole, _, fraction = call.flag("cpus").partition(".")
    return int(whole or 0) * 1_000 + int((fraction + "000")[:3])
