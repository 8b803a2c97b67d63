"""Read-only container commands: ps, logs, port, top, diff and stats."""

from collections.abc import Callable
from typing import Any

from simulation.containers import engine
from simulation.containers.docker_container import command_of, engine_of, image_of, process_of
from simulation.containers.docker_networks import endpoints_of
from simulation.containers.infrastructure import Infrastructure
from simulation.docker import formatter
from simulation.docker.lookup import get_container, get_server, repo_tags, truncate_id
from simulation.docker.parser import DockerError, ParsedCommand
from simulation.machines.engine_state import (
    CREATED,
    EXITED,
    PAUSED,
    RESTARTING,
    Container,
    Image,
    LogLine,
)
from simulation.machines.machine import Machine
from simulation.shell.integers import is_unsigned_int

WILDCARD_ADDRESSES = ("0.0.0.0", "[::]")
"""A published port listens on all of its server's IPv4 and IPv6 addresses."""

TOP_COLUMN_WIDTH = 20
"""`docker top` uses a larger minimum column width than other commands."""


def ps(infra: Infrastructure, call: ParsedCommand) -> str:
    """List containers."""
    machine = get_server(infra, call)
    containers = [
        container
        for container in engine_of(machine).containers.values()
        if _should_list(machine, call, container)
    ]
    containers.sort(key=lambda each: (each.created, each.slot), reverse=True)
    if call.int_flag("last", -1) >= 0 or call.bool_flag("latest"):
        containers = containers[: 1 if call.bool_flag("latest") else call.int_flag("last", -1)]
    if call.bool_flag("quiet"):
        return "".join(f"{_id(call, container.id)}\n" for container in containers)
    rows = [_row(infra, machine, call, container) for container in containers]
    if call.flag("format") not in ("", "table"):
        return formatter.format_list(
            call.flag("format"), rows, HEADERS, "formatter.ContainerContext"
        )
    columns = ["ID", "Image", "Command", "RunningFor", "Status", "Ports", "Names"]
    if call.bool_flag("size"):
        columns.append("Size")
    return formatter.render_table([[row[name] for name in columns] for row in (HEADERS, *rows)])


HEADERS = {
    "ID": "CONTAINER ID", "Image": "IMAGE", "Command": "COMMAND", "RunningFor": "CREATED",
    "Status": "STATUS", "Ports": "PORTS", "Names": "NAMES", "Size": "SIZE", "State": "STATE",
    "CreatedAt": "CREATED AT", "Labels": "LABELS", "LocalVolumes": "LOCAL VOLUMES", "Mounts": "MOUNTS",
    "Networks": "NETWORKS", "Platform": "PLATFORM",
}  # fmt: skip


def _row(
    infra: Infrastructure, machine: Machine, call: ParsedCommand, container: Container
) -> dict[str, Any]:
    """Return the fields of a container in `docker ps`, under the names that `--format` uses."""
    image = image_of(machine, container)
    first, *args = command_of(infra, machine, container) or ("",)
    # daemon/list.go quotes arguments that contain a space, without escaping them.
    command = " ".join([first, *(f"'{word}'" if " " in word else word for word in args)])
    writable_size = sum(len(text or "") for text in container.files.values())
    no_trunc = call.bool_flag("no-trunc")
    return {
        "ID": _id(call, container.id),
        "Image": image_name(machine, container),
        "Command": f'"{command if no_trunc else formatter.ellipsize(command, 20)}"',
        "RunningFor": f"{formatter.human_duration(infra.now - container.created)} ago",
        "Status": format_status(infra, container),
        "Ports": format_ports(image, container),
        "Names": container.spec.name,
        "Size": f"{formatter.human_size(writable_size)} (virtual {formatter.human_size(image.size + writable_size)})",
        "State": container.state,
        "CreatedAt": formatter.format_date(infra.calendar, container.created),
        "Labels": ",".join(
            f"{key}={value}" for key, value in sorted(container.spec.labels.items())
        ),
        "Mounts": ",".join(name for name, _ in container.spec.volumes),
        "LocalVolumes": str(len(container.spec.volumes)),
        "Networks": ",".join(endpoints_of(machine, container)),
        "Platform": None,
    }


def format_status(infra: Infrastructure, container: Container) -> str:
    """Return a container's STATUS column, such as "Up 5 minutes"."""
    if container.state == CREATED:
        return "Created"
    if container.state in (EXITED, RESTARTING):
        exit_summary = f"({container.exit_code}) {formatter.human_duration(infra.now - container.finished)} ago"
        return f"{'Exited' if container.state == EXITED else 'Restarting'} {exit_summary}"
    uptime = f"Up {formatter.human_duration(infra.now - container.started)}"
    return f"{uptime} (Paused)" if container.state == PAUSED else uptime


def format_ports(image: Image, container: Container) -> str:
    """Return a container's PORTS column: the ports that are only exposed, then the published ones."""
    if not container.is_running:
        return ""
    published = {container_port for _, container_port in container.spec.ports}
    exposed = [f"{port}/tcp" for port in image.config.ports if port not in published]
    mappings = [
        f"{host}:{host_port}->{container_port}/tcp"
        for host_port, container_port in container.spec.ports
        for host in WILDCARD_ADDRESSES
    ]
    return ", ".join([*exposed, *mappings])


def image_name(machine: Machine, container: Container) -> str:
    """Return a container's image name as typed, or the image's ID if the tag has moved."""
    names = repo_tags(machine, image_of(machine, container))
    typed = container.spec.image
    return typed if typed in names or f"{typed}:latest" in names else truncate_id(container.image)


def _id(call: ParsedCommand, id: str) -> str:
    return id if call.bool_flag("no-trunc") else truncate_id(id)


def _should_list(machine: Machine, call: ParsedCommand, container: Container) -> bool:
    filters = [text.partition("=")[::2] for text in call.flag_values("filter")]
    filters_state = any(name in ("status", "exited") for name, _ in filters)
    includes_stopped = (
        call.bool_flag("all") or filters_state or call.bool_flag("latest") or "last" in call.flags
    )
    if not (container.is_running or container.state == RESTARTING or includes_stopped):
        return False
    by_name: dict[str, list[str]] = {}
    for name, value in filters:
        by_name.setdefault(name, []).append(value)
    return all(
        any(_matches_filter(machine, name, value, container) for value in values)
        for name, values in by_name.items()
    )


def _matches_filter(machine: Machine, name: str, value: str, container: Container) -> bool:
    checks: dict[str, Callable[[], bool]] = {
        "ancestor": lambda: (
            value
            in (container.spec.image, image_name(machine, container), truncate_id(container.image))
        ),
        "exited": lambda: container.state == EXITED and str(container.exit_code) == value,
        "id": lambda: container.id.startswith(value),
        "label": lambda: any(
            value in (key, f"{key}={text}") for key, text in container.spec.labels.items()
        ),
        "name": lambda: value.strip("^$/") in container.spec.name,
        "network": lambda: value in endpoints_of(machine, container),
        "publish": lambda: any(
            str(host_port) == value.partition("/")[0] for host_port, _ in container.spec.ports
        ),
        "status": lambda: container.state == value,
        "volume": lambda: any(value in mount for mount in container.spec.volumes),
    }
    if name not in checks:
        raise DockerError(f"Error response from daemon: invalid filter '{name}'")
    return checks[name]()


def logs(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print a container's logs."""
    machine = get_server(infra, call)
    lines = engine.read_logs(infra, machine, get_container(machine, call.args[0]))
    return format_logs(infra, call, last_lines(call, lines))


def last_lines(call: ParsedCommand, lines: list[LogLine]) -> list[LogLine]:
    """Return the lines that --tail selects."""
    tail = call.flag("tail", "all")
    return lines[max(0, len(lines) - int(tail)) :] if is_unsigned_int(tail) else lines


def format_logs(infra: Infrastructure, call: ParsedCommand, lines: list[LogLine]) -> str:
    """Format log lines, with timestamps if the command asks for them."""
    if call.bool_flag("timestamps"):
        return "".join(f"{infra.calendar.rfc3339(line.at)} {line.text}\n" for line in lines)
    return "".join(f"{line.text}\n" for line in lines)


def port(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print a container's port mappings."""
    machine = get_server(infra, call)
    container = get_container(machine, call.args[0])
    typed = call.args[1] if len(call.args) > 1 else ""
    requested = typed.partition("/")[0]
    mappings = [
        (container_port, host_port)
        for host_port, container_port in container.spec.ports
        if container.is_running
    ]
    if not requested:
        return "".join(
            f"{container_port}/tcp -> {host}:{host_port}\n"
            for container_port, host_port in mappings
            for host in WILDCARD_ADDRESSES
        )
    host_ports = [
        host_port for container_port, host_port in mappings if str(container_port) == requested
    ]
    if not host_ports:
        raise DockerError(f"Error: No public port '{typed}' published for {call.args[0]}")
    return "".join(
        f"{host}:{host_port}\n" for host_port in host_ports for host in WILDCARD_ADDRESSES
    )


def top(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print a container's processes, with their PIDs on the server."""
    machine = get_server(infra, call)
    container = get_container(machine, call.args[0])
    if not container.is_running:
        raise DockerError(f"Error response from daemon: container {container.id} is not running")
    command = " ".join(command_of(infra, machine, container))
    pid = 1_000 + infra.dice.below(60_000, "process id", container.id, container.attempt)
    start_time = f"{infra.calendar.date_of(container.started):%H:%M}"
    rows = [["UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD"]]
    rows.append(["root", str(pid), str(pid - 22), "0", start_time, "?", "00:00:00", command])
    return formatter.render_table(rows, TOP_COLUMN_WIDTH)


def diff(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print the changes in a container's writable layer."""
    machine = get_server(infra, call)
    container = get_container(machine, call.args[0])
    image_files = image_of(machine, container).files
    changes = {}
    for path, text in container.files.items():
        if text is None:
            changes[path] = "D"
        else:
            changes[path] = "C" if path in image_files else "A"
    return "".join(f"{changes[path]} {path.rstrip('/')}\n" for path in sorted(changes))


def stats(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print the current resource usage of containers."""
    machine = get_server(infra, call)
    store = engine_of(machine)
    containers = [get_container(machine, ref) for ref in call.args] or list(
        store.containers.values()
    )
    rows = [
        [
            "CONTAINER ID",
            "NAME",
            "CPU %",
            "MEM USAGE / LIMIT",
            "MEM %",
            "NET I/O",
            "BLOCK I/O",
            "PIDS",
        ]
    ]
    for each in sorted(containers, key=lambda each: each.created, reverse=True):
        process = process_of(machine, each)
        if process is None and not (call.args or call.bool_flag("all")):
            continue
        memory_used = process.memory if process else 0
        limit = each.spec.memory or machine.memory
        memory_percent = f"{memory_used * 100 / limit:.2f}%"
        cpu = f"{(process.idle_cpu if process else 0) / 10:.2f}%"
        memory_usage = f"{formatter.binary_size(memory_used)} / {formatter.binary_size(limit if process else 0)}"
        pid_count = "1" if process else "0"
        rows.append(
            [
                _id(call, each.id),
                each.spec.name,
                cpu,
                memory_usage,
                memory_percent,
                "0B / 0B",
                "0B / 0B",
                pid_count,
            ]
        )
    return formatter.render_table(rows)
