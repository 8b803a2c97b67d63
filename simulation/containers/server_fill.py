"""The `fill` action: starts containers on a server one by one while there is memory for another.

An engine would start more, because Linux overcommits memory and then kills a process to reclaim some. This
action checks the free memory first.
"""

from simulation.containers import engine
from simulation.containers.docker_container import engine_of
from simulation.containers.images.profiles import parse_reference
from simulation.containers.infrastructure import Infrastructure
from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import Duration
from simulation.machines import memory
from simulation.machines.engine_state import ContainerSpec, FillProgress
from simulation.machines.limits import CONTAINERS_MAX
from simulation.machines.machine import Machine

FILL_INTERVAL: Duration = 400


def start_fill(infra: Infrastructure, machine: Machine, image: str) -> None:
    """Start filling a server with containers of an image that it already has."""
    if machine.docker is None:
        raise Refused("not-a-server", node=machine.name)
    if not machine.is_on:
        raise Refused("host-off", node=machine.name)
    reference = parse_reference(image)
    if reference is None or reference.name not in machine.docker.tags:
        raise Refused("image-not-on-server", image=image, node=machine.name)
    machine.docker.filling = FillProgress(image)
    _schedule_next(infra, machine)


def _schedule_next(infra: Infrastructure, machine: Machine) -> None:
    filling = engine_of(machine).filling
    assert filling is not None, f"{machine.name} isn't being filled"
    data = (filling.image, filling.number)
    infra.timeline.at(infra.now + FILL_INTERVAL, "docker/fills", machine.name, data, Phase.REALITY)


def fill_next(infra: Infrastructure, event: Event) -> None:
    """Start the next container, or finish if the server has no memory left for it."""
    machine = infra.machines.get(event.subject)
    filling = machine.docker.filling if machine is not None and machine.docker is not None else None
    if (
        machine is None
        or filling is None
        or filling.is_full
        or event.data != (filling.image, filling.number)
    ):
        return
    containers = engine_of(machine).containers
    needed_bytes = infra.images.profile(filling.image).memory
    free_bytes = memory.free_bytes(machine)
    if free_bytes < needed_bytes or len(containers) >= CONTAINERS_MAX:
        engine_of(machine).filling = FillProgress(filling.image, filling.number, True)
        infra.add_to_ledger(
            "server-full", f"Machine/{machine.name}", (),
            node=machine.name, image=filling.image, needed_bytes=needed_bytes, free_bytes=max(0, free_bytes),
        )  # fmt: skip
        return
    state = engine_of(machine)
    reference = parse_reference(filling.image)
    assert reference is not None, f"{filling.image} isn't a valid image name"
    base_name = reference.path.rpartition("/")[2]
    used_names = {container.spec.name for container in containers.values()}
    candidates = (f"{base_name}-{number}" for number in range(1, 1_000))
    name = next(candidate for candidate in candidates if candidate not in used_names)
    image = state.images[state.tags[reference.name]]
    container = engine.create(infra, machine, ContainerSpec(name, filling.image), image)
    engine.start(infra, machine, container)
    state.filling = FillProgress(filling.image, filling.number + 1)
    _schedule_next(infra, machine)


HANDLERS = {"docker/fills": fill_next}
