"""Container runtime, modeled on containerd: pulls images, and starts and stops containers.

It knows nothing about pods. The client, such as a kubelet, says what to run and keeps track of time. The
runtime either changes the machine immediately or returns a duration, after which the client calls again.
Restarting containers is the client's job.
"""

from simulation.containers.behavior import Behavior
from simulation.containers.images.catalog import ImageCatalog
from simulation.containers.images.profiles import Reference, parse_reference
from simulation.containers.images.programs import ALLOCATION_DELAY
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Bytes, Duration, Instant, MilliCpu
from simulation.machines.machine import Machine, Process, process_key

SIGKILL_EXIT_CODE = 137
"""The exit code of a process that SIGKILL ended: 128 + 9."""


class ContainerConfig(Record):
    """The container that a client wants to run."""

    owner: str
    """The ID of the group of containers that share an IP address, such as a pod's UID."""
    owner_name: str
    """The owner's display name."""
    name: str
    image: str
    ip: str
    memory_limit: Bytes | None = None


class PendingExit(Record):
    """When a stopping container will exit, and with which code."""

    after: Duration
    exit_code: int
    was_running: bool
    """Whether the container had a process to stop."""


# --- images


def has_image(machine: Machine, reference: Reference) -> bool:
    """Return whether an image is on a machine's disk."""
    return reference.name in machine.images


def pull_time(
    machine: Machine, image: str, lookup: Duration, bandwidth: int, images: ImageCatalog
) -> Duration:
    """Return how long a pull takes: the registry lookup, plus the download if the machine lacks the image."""
    reference = _reference(image)
    if has_image(machine, reference) or not images.is_available(reference):
        return lookup
    return lookup + images.profile(image).size * SECOND // bandwidth


def pull(machine: Machine, image: str, is_online: bool, images: ImageCatalog) -> str:
    """Pull an image to a machine's disk. Return the error if that fails, or else an empty string."""
    reference = _reference(image)
    if not is_online:
        return (
            f'rpc error: code = Unknown desc = failed to pull and unpack image "{reference.name}": '
            f'failed to resolve reference "{reference.name}": '
            f"dial tcp: lookup {reference.registry}: i/o timeout"
        )
    if not images.is_available(reference):
        return images.pull_error(reference)
    load_image(machine, image, images)
    return ""


def load_image(machine: Machine, image: str, images: ImageCatalog) -> Bytes:
    """Put an image on a machine's disk without using a registry, and return its size."""
    size = images.profile(image).size
    machine.images[_reference(image).name] = size
    images.remember_pull(_reference(image))
    return size


def _reference(image: str) -> Reference:
    reference = parse_reference(image)
    assert reference is not None, f"{image} isn't a valid image name"
    return reference


# --- containers


def start(
    machine: Machine,
    container: ContainerConfig,
    program: Behavior,
    now: Instant,
    images: ImageCatalog,
    cpu: MilliCpu = 0,
) -> Process:
    """Start a container's process.

    cpu: its idle CPU usage, if that differs from the image's profile.
    """
    profile = images.profile(container.image)
    process = Process(
        owner=container.owner,
        owner_name=container.owner_name,
        container=container.name,
        image=container.image,
        ip=container.ip,
        started=now,
        serves_from=now + program.ready_after,
        ports=program.ports,
        idle_cpu=cpu or profile.idle_cpu,
        memory=profile.memory_under(container.memory_limit),
    )
    machine.processes[process_key(container.owner, container.name)] = process
    return process


def upcoming_events(
    program: Behavior, started: Instant, now: Instant
) -> list[tuple[str, Duration]]:
    """Return the events that a running program will cause, each with its delay."""
    events = []
    ready_in = max(0, started + program.ready_after - now)
    if ready_in:
        events.append(("serves", ready_in))
    if program.exits_after is not None:
        events.append(("process-ends", max(0, started + program.exits_after - now)))
    if program.memory:
        events.append(("takes-memory", ALLOCATION_DELAY))
    return events


def allocate_memory(machine: Machine, owner: str, name: str, program: Behavior) -> bool:
    """Allocate a program's memory. Return whether the program is still running."""
    process = machine.processes.get(process_key(owner, name))
    if process is None:
        return False
    wanted = program.memory + (process.load_memory or 0)
    process.memory = max(process.memory, min(wanted, machine.memory))
    return True


def stop(
    machine: Machine, owner: str, name: str, program: Behavior, hook: Duration, grace: Duration
) -> PendingExit:
    """Stop a container: run its preStop hook, send SIGTERM, and send SIGKILL after the grace period."""
    shutdown_time = grace if program.stops_after is None else hook + program.stops_after
    process = machine.processes.get(process_key(owner, name))
    if process is not None:
        process.stopping = True
    return PendingExit(
        min(shutdown_time, grace),
        SIGKILL_EXIT_CODE if shutdown_time >= grace else 0,
        process is not None,
    )


def remove_process(machine: Machine, owner: str, name: str) -> None:
    """Remove a container's process from its machine."""
    machine.processes.pop(process_key(owner, name), None)
