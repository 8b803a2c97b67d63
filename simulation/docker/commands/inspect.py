"""`docker inspect`: containers, images and networks in the format of the Engine API."""

import json
from typing import Any

from simulation.containers.docker_container import command_of, image_of
from simulation.containers.infrastructure import Infrastructure
from simulation.docker.commands.network import endpoints_json, find_network, network_json
from simulation.docker.lookup import find_container, find_image, get_server, repo_tags
from simulation.docker.parser import DockerError, ParsedCommand
from simulation.docker.templates import compact_json, render_each
from simulation.kernel.units import Instant
from simulation.machines.engine_state import Container, Image
from simulation.machines.machine import Machine

ZERO_TIME = "0001-01-01T00:00:00Z"


def inspect(infra: Infrastructure, call: ParsedCommand) -> str:
    """Print containers, images or networks as JSON. Raise DockerError if one doesn't exist."""
    machine = get_server(infra, call)
    objects, missing_refs = [], []
    object_type = call.flag("type") or call.typed_name.removesuffix("inspect").rstrip()
    for ref in call.args:
        container = find_container(machine, ref) if object_type in ("", "container") else None
        image = (
            find_image(machine, ref) if container is None and object_type in ("", "image") else None
        )
        network = find_network(machine, ref) if object_type in ("", "network") else None
        if container is not None:
            objects.append(container_json(infra, machine, container))
        elif image is not None:
            objects.append(image_json(infra, machine, image))
        elif network is not None:
            objects.append(network_json(infra, machine, network))
        else:
            missing_refs.append(ref)
    template = call.flag("format")
    if template:
        output = "".join(f"{line}\n" for line in _render(template, objects)) or "\n"
    else:
        output = f"{json.dumps(objects, indent=4, ensure_ascii=False)}\n"
    if missing_refs and object_type == "network":
        raise DockerError(
            f"{output}Error response from daemon: network {missing_refs[0]} not found"
        )
    if missing_refs:
        prefix = (
            "Error: No such object"
            if not object_type
            else f"Error response from daemon: No such {object_type}"
        )
        raise DockerError(f"{output}{prefix}: {missing_refs[0]}")
    return output


def _render(template: str, objects: list[dict[str, Any]]) -> list[str]:
    return [compact_json(objects)] if template == "json" else render_each(template, objects)


def _date(infra: Infrastructure, instant: Instant) -> str:
    return f"{infra.calendar.rfc3339(instant)[:-1]}.{instant % 1000:03}Z"


def container_json(infra: Infrastructure, machine: Machine, container: Container) -> dict[str, Any]:
    """Return a container in the format of the Engine API."""
    command = command_of(infra, machine, container)
    image, spec = image_of(machine, container), container.spec
    entrypoint = image.config.entrypoint if spec.entrypoint is None else spec.entrypoint
    bindings = {
        f"{container_port}/tcp": [{"HostIp": "", "HostPort": str(host_port)}]
        for host_port, container_port in spec.ports
    }
    published = {
        f"{container_port}/tcp": [
            {"HostIp": host, "HostPort": str(host_port)} for host in ("0.0.0.0", "::")
        ]
        for host_port, container_port in spec.ports
    }
    networks = endpoints_json(machine, container)
    address = {key: networks.get("bridge", {}).get(key, "") for key in ("IPAddress", "Gateway")}
    return {
        "Id": container.id,
        "Created": _date(infra, container.created),
        "Path": command[0] if command else "",
        "Args": list(command[1:]),
        "State": {
            "Status": container.state,
            "Running": container.is_running,
            "Paused": container.state == "paused",
            "Restarting": container.state == "restarting",
            "OOMKilled": container.out_of_memory,
            "Dead": False,
            "Pid": 1_000 + infra.dice.below(60_000, "process id", container.id, container.attempt)
            if container.is_running
            else 0,
            "ExitCode": container.exit_code,
            "Error": container.start_error,
            "StartedAt": _date(infra, container.started) if container.started else ZERO_TIME,
            "FinishedAt": _date(infra, container.finished) if container.finished else ZERO_TIME,
        },
        "Image": f"sha256:{container.image}",
        "Name": f"/{spec.name}",
        "RestartCount": container.restarts,
        "HostConfig": {
            "NetworkMode": next(iter(container.networks or ()), "bridge"),
            "PortBindings": bindings,
            "RestartPolicy": {"Name": spec.restart, "MaximumRetryCount": spec.retries},
            "AutoRemove": spec.auto_remove,
            "Memory": spec.memory,
            "NanoCpus": spec.cpus * 1_000_000,
        },
        "Mounts": [
            {"Type": "volume", "Name": name, "Destination": path} for name, path in spec.volumes
        ],
        "Config": {
            "Hostname": spec.hostname or container.id[:12],
            "Tty": bool(spec.has_tty),
            "OpenStdin": bool(spec.keeps_stdin_open),
            "Env": [*spec.env, *image.config.env],
            "Cmd": list(spec.command or image.config.cmd),
            "Image": spec.image,
            "WorkingDir": spec.workdir or image.config.workdir,
            "Entrypoint": list(entrypoint) or None,
            "Labels": spec.labels,
        },
        "NetworkSettings": {
            "Ports": published if container.is_running else {},
            **address,
            "Networks": networks,
        },
    }


def image_json(infra: Infrastructure, machine: Machine, image: Image) -> dict[str, Any]:
    """Return an image in the format of the Engine API."""
    names = repo_tags(machine, image)
    config = image.config
    return {
        "Id": f"sha256:{image.id}",
        "RepoTags": names,
        "RepoDigests": sorted(
            {f"{name.rpartition(':')[0]}@sha256:{image.digest}" for name in names}
        ),
        "Created": _date(infra, image.created),
        "Config": {
            "ExposedPorts": {f"{port}/tcp": {} for port in config.ports},
            "Env": list(config.env),
            "Cmd": list(config.cmd) or None,
            "WorkingDir": config.workdir,
            "Entrypoint": list(config.entrypoint) or None,
            "Labels": config.labels or None,
        },
        "Architecture": "amd64",
        "Os": "linux",
        "Size": image.size,
        "RootFS": {"Type": "layers", "Layers": [f"sha256:{layer.id}" for layer in image.layers]},
    }
