"""Facts that conditions can read about servers without an orchestrator, named with Docker terms.

`status` is what an engine reports about a container. `running` is its actual state.
"""

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from simulation.containers import (
    docker_requests,
    packages,
    published_ports,
    virtual_machines,
)
from simulation.containers.docker_container import engine_of, process_of
from simulation.containers.languages.commands import analyze
from simulation.containers.languages.program import Context, Program
from simulation.docker.lookup import find_image
from simulation.kernel.units import MIB, SECOND
from simulation.lab.conditions.fields import Fact, Facts, Field
from simulation.machines import memory
from simulation.machines.engine_state import Container, EngineState, Image, ImageOperation
from simulation.machines.machine import Machine


class HostedContainer(NamedTuple):
    """A container and the server that it's on."""

    machine: Machine
    container: Container


def _servers(facts: Facts) -> list[Machine]:
    return [facts.world.machines[name] for name in facts.world.servers()]


def _engine(facts: Facts, name: str) -> EngineState | None:
    machine = facts.world.machines.get(name)
    return machine.docker if machine is not None else None


def _requests(facts: Facts, hosted_container: HostedContainer) -> int:
    """Return how many user requests per second a container gets."""
    key = f"{hosted_container.machine.name}/{hosted_container.container.spec.name}"
    routes = facts.world.traffic.state.routes.values()
    return sum(rate for each in routes for name, rate in each.rates.pods if name == key) // 1_000


CONTAINER: dict[str, Field] = {
    "name": ("", lambda facts, hosted: hosted.container.spec.name),
    "exists": (False, lambda facts, hosted: True),
    "server": ("", lambda facts, hosted: hosted.machine.name),
    "status": ("", lambda facts, hosted: hosted.container.state),
    "running": (False, lambda facts, hosted: process_of(*hosted) is not None),
    "serves": (
        False,
        lambda facts, hosted: published_ports.is_container_serving(facts.world, *hosted),
    ),
    "exit_code": (0, lambda facts, hosted: hosted.container.exit_code),
    "image": ("", lambda facts, hosted: hosted.container.spec.image),
    "restarts": (0, lambda facts, hosted: hosted.container.restarts),
    "restart_policy": ("", lambda facts, hosted: hosted.container.spec.restart),
    "oom": (False, lambda facts, hosted: hosted.container.out_of_memory),
    "age": (0, lambda facts, hosted: (facts.at - hosted.container.created) // SECOND),
    "ports": ([], lambda facts, hosted: [outer for outer, _ in hosted.container.spec.ports]),
    "files": ([], lambda facts, hosted: sorted(hosted.container.files)),
    "answer": ("", lambda facts, hosted: docker_requests.home_page(facts.world, *hosted)),
    "requests": (0, _requests),
}
"""ports: the published ports on the server.
files: the paths in the container's writable layer.
answer: the page that it serves.
age: in seconds.
requests: user requests per second.
"""


def _containers(facts: Facts, server: str) -> Iterator[HostedContainer]:
    for machine in _servers(facts):
        if server in ("", machine.name):
            for each in engine_of(machine).containers.values():
                yield HostedContainer(machine, each)


def container(facts: Facts, name: str) -> Fact:
    """Return a container by name: "server-a/web", or "web" to search every server."""
    server, _, container_name = name.rpartition("/")
    matches = (
        hosted_container
        for hosted_container in _containers(facts, server)
        if hosted_container.container.spec.name == container_name
    )
    return facts.read_fields(CONTAINER, next(matches, None), container_name)


def containers(facts: Facts, server: str) -> list[Fact]:
    """Return a server's containers, or those of all servers if `server` is empty."""
    return [
        facts.read_fields(CONTAINER, hosted_container)
        for hosted_container in _containers(facts, server)
    ]


IMAGE: dict[str, Field] = {
    "name": ("", lambda facts, image: image.config.program),
    "exists": (False, lambda facts, image: True),
    "id": ("", lambda facts, image: image.id[:12]),
    "size": (0, lambda facts, image: image.size // 1_000_000),
    "layers": (0, lambda facts, image: len(image.layers)),
}
"""size: in MB."""


def image(facts: Facts, name: str) -> Fact:
    """Return an image on a server, named as in "server-a/shop:2"."""
    server, _, reference = name.partition("/")
    machine = facts.world.machines.get(server)
    docker_image: Image | None = None
    if machine is not None and machine.docker is not None:
        docker_image = find_image(machine, reference)
    return facts.read_fields(IMAGE, docker_image, name)


def _oom_kills(facts: Facts, machine: Machine) -> int:
    """Count OOM kills in the ledger, which keeps them after the container or virtual machine is removed."""
    server_params = {"container-out-of-memory": "node", "virtual-out-of-memory": "host"}
    reasons = (each.reason for each in facts.world.ledger.entries.values())
    return sum(
        each.params[server_params[each.key]] == machine.name
        for each in reasons
        if each.key in server_params
    )


def _count_running_containers(facts: Facts, machine: Machine) -> int:
    assert machine.docker is not None, f"{machine.name} has no container engine"
    return sum(process_of(machine, each) is not None for each in machine.docker.containers.values())


def _serving_vms(facts: Facts, machine: Machine) -> list[Machine]:
    vms = facts.world.virtual_on(machine.name)
    return [vm for vm in vms if virtual_machines.is_serving(facts.world, vm)]


SERVER: dict[str, Field] = {
    "name": ("", lambda facts, host: host.name),
    "exists": (False, lambda facts, host: True),
    "on": (False, lambda facts, host: host.is_on),
    "containers": (0, _count_running_containers),
    "vms": (0, lambda facts, host: sum(vm.is_on for vm in facts.world.virtual_on(host.name))),
    "serving_vms": (0, lambda facts, host: len(_serving_vms(facts, host))),
    "vm_images": ([], lambda facts, host: [vm.program for vm in _serving_vms(facts, host)]),
    "free": (0, lambda facts, host: max(0, memory.free_bytes(host)) // MIB),
    "full": (
        False,
        lambda facts, host: host.docker.filling is not None and host.docker.filling.is_full,
    ),
    "oom_kills": (0, _oom_kills),
}
"""containers, vms: how many are running.
serving_vms, vm_images: the number of virtual machines whose app responds, and their images.
free: free memory, in MiB.
full: the `fill` command ran until no more containers fit.
oom_kills: the containers and virtual machines that the kernel recently killed for lack of memory.
"""


def server(facts: Facts, name: str) -> Fact:
    """Return a server."""
    has_docker = _engine(facts, name) is not None
    return facts.read_fields(SERVER, facts.world.machines[name] if has_docker else None, name)


def _transferred_mb(facts: Facts, work: ImageOperation) -> int:
    return work.size("done", "moving") // 1_000_000


WORK: dict[str, Field] = {
    "exists": (False, lambda facts, work: True),
    "done": (False, lambda facts, work: work.is_done),
    "failed": (False, lambda facts, work: work.has_failed),
    "image": ("", lambda facts, work: work.image),
    "moved": (0, _transferred_mb),
    "layers": (0, lambda facts, work: work.count("done", "moving")),
    "cached": (0, lambda facts, work: work.count("exists", "cached")),
    "age": (0, lambda facts, work: (facts.at - work.since) // SECOND),
}
"""moved, layers: the size in MB and the number of the layers that had to be transferred or built.
cached: the number of layers that already existed.
age: the seconds since the operation started.
"""


def work(facts: Facts, name: str) -> Fact:
    """Return a server's latest build, pull or push, named as in "server-a/build"."""
    server_name, _, kind = name.partition("/")
    docker = _engine(facts, server_name)
    return facts.read_fields(
        WORK, docker.operations.get(kind) if docker is not None else None, name
    )


def home_page(facts: Facts, name: str, port: int) -> str:
    """Return the page that a Flask app in a terminal file would serve at `/` on a public port, or else ""."""
    source = facts.world.outside.files.get(name, "")
    files = {f"/{name}": source, packages.python_package_path("flask"): ""}
    return page_of(("python", name), Context(files, {}, "/", "", has_all_files=True), port)


def page_of(command: tuple[str, ...], context: Context, port: int) -> str:
    """Return the page that a command would serve at `/` on a public port, or else ""."""
    program = analyze(command, context, Program())
    if program is None or not program.listens or (program.host, program.port) != ("0.0.0.0", port):
        return ""
    response = next((route.respond() for route in program.routes if route.path == "/"), None)
    return response.body if response is not None and response.code == 200 else ""


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "container": container,
    "containers": containers,
    "home_page": home_page,
    "image": image,
    "server": server,
    "work": work,
}
FIELDS = frozenset({*CONTAINER, *IMAGE, *SERVER, *WORK})
