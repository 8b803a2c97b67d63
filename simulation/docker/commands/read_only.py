"""Table of read-only docker commands, and the commands that describe the engine itself.

The container and image commands are implemented in separate modules.
"""

from collections.abc import Callable

from simulation.containers.docker_container import engine_of
from simulation.containers.infrastructure import Infrastructure
from simulation.docker import formatter, usage
from simulation.docker.commands import inspect, network
from simulation.docker.commands.container_info import diff, logs, port, ps, stats, top
from simulation.docker.commands.image_info import image_history, list_images
from simulation.docker.lookup import get_server
from simulation.docker.parser import BUILD, VERSION, DockerError, ParsedCommand
from simulation.machines.engine_state import PAUSED

ReadHandler = Callable[[Infrastructure, ParsedCommand], str]


def list_contexts(infra: Infrastructure, call: ParsedCommand) -> str:
    """List the contexts, one for each server."""
    names = sorted(infra.servers()) or [get_server(infra, call).name]
    if call.bool_flag("quiet"):
        return "".join(f"{name}\n" for name in names)
    rows = [["NAME", "DESCRIPTION", "DOCKER ENDPOINT", "ERROR"]]
    for name in names:
        mark = " *" if name == infra.outside.context else ""
        rows.append([f"{name}{mark}", "", f"ssh://{name}", ""])
    return formatter.render_table(rows)


CLIENT_VERSION = f"""Client: Docker Engine - Community
 Version:           {VERSION}
 API version:       1.50
 Go version:        go1.24.3
 Git commit:        {BUILD}
 Built:             Fri May 30 12:07:27 2025
 OS/Arch:           linux/amd64
 Context:           """

ENGINE_VERSION = f"""
Server: Docker Engine - Community
 Engine:
  Version:          {VERSION}
  API version:      1.50 (minimum version 1.24)
  Go version:       go1.24.3
  Git commit:       45873be
  Built:            Fri May 30 12:07:27 2025
  OS/Arch:          linux/amd64
  Experimental:     false
 containerd:
  Version:          1.7.27
  GitCommit:        05044ec0a9a75232cad458027ca83437aae3f4da
 runc:
  Version:          1.2.5
  GitCommit:        v1.2.5-0-g59923ef
 docker-init:
  Version:          0.19.0
  GitCommit:        de40ad0
"""


def version(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print the client and engine versions, or only the client's if the engine is unreachable."""
    client = f"{CLIENT_VERSION}{call.context or infra.outside.context}\n"
    try:
        get_server(infra, call)
    except DockerError as error:
        raise DockerError(f"{client}{error.text}", error.exit_code) from None
    return client + ENGINE_VERSION


def info(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print a summary of the engine and its server."""
    machine = get_server(infra, call)
    store = engine_of(machine)
    states = [container.state for container in store.containers.values()]
    running = sum(container.is_running for container in store.containers.values())
    lines = [
        "Client: Docker Engine - Community", f" Version:    {VERSION}",
        f" Context:    {call.context or infra.outside.context}", " Debug Mode: false", "", "Server:",
        f" Containers: {len(states)}", f"  Running: {running - states.count(PAUSED)}", f"  Paused: {states.count(PAUSED)}",
        f"  Stopped: {len(states) - running}", f" Images: {len(store.images)}", f" Server Version: {VERSION}",
        " Storage Driver: overlay2", " Operating System: Debian GNU/Linux 13 (trixie)", " OSType: linux",
        " Architecture: x86_64", f" CPUs: {machine.cpu // 1000}", f" Total Memory: {formatter.binary_size(machine.memory)}",
        f" Name: {machine.name}",
    ]  # fmt: skip
    return "".join(f"{line}\n" for line in lines)


def list_volumes(infra: Infrastructure, call: ParsedCommand) -> str:
    """List volumes."""
    names = sorted(engine_of(get_server(infra, call)).volumes)
    if call.bool_flag("quiet"):
        return "".join(f"{name}\n" for name in names)
    return formatter.render_table([["DRIVER", "VOLUME NAME"], *(["local", name] for name in names)])


def disk_usage(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print Docker's disk usage. A shared layer counts once."""
    machine = get_server(infra, call)
    store = engine_of(machine)
    layers = {layer.id: layer.size for image in store.images.values() for layer in image.layers}
    used_images = {container.image for container in store.containers.values()}
    used_layers = {layer.id for key in used_images for layer in store.images[key].layers}
    reclaimable = sum(size for key, size in layers.items() if key not in used_layers)
    writable_size = sum(
        len(text or "")
        for container in store.containers.values()
        for text in container.files.values()
    )
    total = sum(layers.values())
    running = sum(container.is_running for container in store.containers.values())
    reclaimable_text = (
        f"{formatter.human_size(reclaimable)} ({reclaimable * 100 // total if total else 0}%)"
    )
    rows = [["TYPE", "TOTAL", "ACTIVE", "SIZE", "RECLAIMABLE"]]
    rows.append(
        [
            "Images",
            str(len(store.images)),
            str(len(used_images)),
            formatter.human_size(total),
            reclaimable_text,
        ]
    )
    rows.append(
        [
            "Containers",
            str(len(store.containers)),
            str(running),
            formatter.human_size(writable_size),
            "0B",
        ]
    )
    rows.append(["Local Volumes", str(len(store.volumes)), "0", "0B", "0B"])
    rows.append(["Build Cache", str(len(store.cache)), "0", "0B", "0B"])
    return formatter.render_table(rows)


READ_ONLY_COMMANDS: dict[str, ReadHandler] = {
    "--version": lambda infra, call: f"Docker version {VERSION}, build {BUILD}\n",
    "context ls": list_contexts,
    "context show": lambda infra, call: f"{infra.outside.context}\n",
    "diff": diff,
    "help": lambda infra, call: usage.render_help(call.typed_name, *call.args),
    "history": image_history,
    "images": list_images,
    "info": info,
    "inspect": inspect.inspect,
    "logs": logs,
    "network inspect": inspect.inspect,
    "network ls": network.list_networks,
    "port": port,
    "ps": ps,
    "stats": stats,
    "system df": disk_usage,
    "top": top,
    "version": version,
    "volume ls": list_volumes,
}
"""Commands that return immediately."""


def needs_invocation(call: ParsedCommand) -> bool:
    """Return whether a command takes lab time or changes something."""
    if call.verb == "logs":
        return call.bool_flag("follow")
    if call.verb == "stats":
        return not call.bool_flag("no-stream")
    return call.verb not in READ_ONLY_COMMANDS
