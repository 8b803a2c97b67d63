"""Lookup of the server, container or image that a docker command names."""

from simulation.containers.docker_container import engine_of
from simulation.containers.images.profiles import (
    Reference,
    invalid_reference_message,
    parse_reference,
)
from simulation.containers.infrastructure import Infrastructure
from simulation.containers.registry import familiar_name
from simulation.docker import workstation
from simulation.docker.parser import DockerError, ParsedCommand
from simulation.machines.engine_state import SHORT_ID_LENGTH, Container, Image
from simulation.machines.machine import Machine


def get_server(infra: Infrastructure, call: ParsedCommand) -> Machine:
    """Return the server that a command targets. Raise DockerError if its engine is unreachable."""
    if not infra.servers():
        return workstation.get_workstation(infra, call)
    name = call.context or infra.outside.context
    machine = infra.machines.get(name)
    if machine is None or machine.docker is None:
        text = f'unable to resolve docker endpoint: context "{name}": context not found'
        raise DockerError(f"Failed to initialize: {text}")
    if not machine.is_on or not infra.links.can_connect("internet", name):
        raise DockerError(_connection_error(infra, machine), 1)
    return machine


def _connection_error(infra: Infrastructure, machine: Machine) -> str:
    """Return the client's error message for an engine that it can't reach."""
    return (
        'error during connect: Get "http://docker.example.com/v1.50/containers/json": command [ssh -o '
        f"ConnectTimeout=30 -T -- {machine.name} docker system dial-stdio] has exited with exit status 255, "
        "make sure the URL is valid, and Docker 18.09 or later is installed on the remote host: "
        f"stderr=ssh: connect to host {machine.name} port 22: No route to host"
    )


def get_container(machine: Machine, ref: str) -> Container:
    """Return a container by name or ID prefix. Raise DockerError if there is no match."""
    container = find_container(machine, ref)
    if container is None:
        raise DockerError(f"Error response from daemon: No such container: {ref}")
    return container


def find_container(machine: Machine, ref: str) -> Container | None:
    """Return a container by name or ID prefix, or None."""
    containers = engine_of(machine).containers
    name = ref.removeprefix("/")
    named = next(
        (container for container in containers.values() if container.spec.name == name), None
    )
    if named is not None or not name:
        return named
    matches = [container for container in containers.values() if container.id.startswith(name)]
    return matches[0] if len(matches) == 1 else None


def require_reference(text: str) -> Reference:
    """Parse an image reference. Raise DockerError if it is invalid."""
    reference = parse_reference(text)
    if reference is None:
        raise DockerError(invalid_reference_message(text))
    return reference


def find_image(machine: Machine, ref: str) -> Image | None:
    """Return an image by name or ID prefix, or None."""
    store = engine_of(machine)
    parsed = parse_reference(ref)
    if parsed is not None and parsed.name in store.tags:
        return store.images[store.tags[parsed.name]]
    if parsed is not None and parsed.digest:
        return next(
            (image for image in store.images.values() if image.digest == parsed.digest[7:]), None
        )
    prefix = ref.removeprefix("sha256:")
    matches = [
        each for key, each in store.images.items() if len(prefix) >= 4 and key.startswith(prefix)
    ]
    return matches[0] if len(matches) == 1 else None


def get_image(machine: Machine, ref: str) -> Image:
    """Return an image by name or ID prefix. Raise DockerError if there is no match."""
    image = find_image(machine, ref)
    if image is None:
        name = familiar_name(require_reference(ref)) if parse_reference(ref) else ref
        raise DockerError(f"Error response from daemon: No such image: {name}")
    return image


def repo_tags(machine: Machine, image: Image) -> list[str]:
    """Return an image's names in their short form, such as nginx:latest."""
    tags = engine_of(machine).tags
    parsed = [parse_reference(name) for name, key in sorted(tags.items()) if key == image.id]
    return [familiar_name(each) for each in parsed if each is not None]


def truncate_id(id: str) -> str:
    """Return the short form of an ID, as shown in listings."""
    return id[:SHORT_ID_LENGTH]
