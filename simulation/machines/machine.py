"""Machines: their power state and the processes that actually run on them.

The cluster knows none of this until it is reported. A running container is a process on its machine,
whatever the API server believes about its pod. When the power fails, all processes stop without notice.
"""

import msgspec
from msgspec import UNSET, UnsetType

from simulation.kernel.dice import Dice
from simulation.kernel.records import Record, State
from simulation.kernel.units import GIB, MIB, Bytes, Duration, Instant, MilliCpu
from simulation.machines.engine_state import EngineState

ON = "on"
OFF = "off"
BOOTING = "booting"
CONTROL_PLANE = "control-plane"
WORKER = "worker"
SERVER = "server"
"""A standalone server. It runs containers and virtual machines without an orchestrator."""
VIRTUAL = "vm"
WORKSTATION = "workstation"
"""The learner's own computer. It isn't one of the lab's machines."""

SYSTEM_MEMORY: Bytes = 350 * MIB
"""The memory that the operating system and the kubelet use."""
SYSTEM_CPU: MilliCpu = 40
BOOT_JITTER_PERCENT = 15
"""How much boot times vary between machines."""
OTHER_PORTS = 0
"""A wildcard in an unknown program's port list. It means that the program may listen on any port."""


class Process(State):
    """The process of a running container."""

    owner: str = msgspec.field(name="pod_uid")
    """Identifies the containers that share an IP address, such as a pod's UID."""
    owner_name: str = msgspec.field(name="pod_key")
    """The owner's display name, such as namespace/name."""
    container: str
    image: str
    ip: str = msgspec.field(name="pod_ip")
    started: Instant
    serves_from: Instant
    """When the program starts responding to requests."""
    ports: tuple[int, ...] | None = None
    """The ports that it listens on. None means any port."""
    idle_cpu: MilliCpu = 1
    memory: Bytes = 24 * MIB
    stopping: bool = False
    loopback_ports: tuple[int, ...] | msgspec.UnsetType = msgspec.UNSET
    """Ports that only its own pod can reach."""
    opened_ports: tuple[int, ...] | msgspec.UnsetType = msgspec.UNSET
    """The subset of `ports` that a controller configured."""
    load_memory: Bytes | msgspec.UnsetType = msgspec.UNSET
    """The part of `memory` that it uses to serve requests."""


class Machine(State):
    """A physical or virtual machine."""

    name: str
    role: str = WORKER
    zone: str = ""
    cpu: MilliCpu = 2_000
    memory: Bytes = 4 * GIB
    disk: Bytes = 40 * GIB
    power: str = ON
    boots: int = 1
    since: Instant = 0
    """When the power last changed."""
    ready_at: Instant = 0
    """When the current boot finishes."""
    address: str = ""
    pod_cidr: str = ""
    last_ip_offset: int = msgspec.field(name="addresses_given", default=0)
    images: dict[str, Bytes] = {}
    """The sizes of the images on its disk, by name. They survive a power loss."""
    processes: dict[str, Process] = {}
    """The running processes, keyed by "pod UID/container name"."""
    filler_bytes: Bytes = msgspec.field(name="filled", default=0)
    """The disk space used by files that belong to no image or container."""
    written: dict[str, str] = {}
    """Files that containers wrote to host directories."""
    stopped: dict[str, Instant] = {}
    """The system services that are down, such as the kubelet, and when each one stopped."""
    host: str = ""
    """The server that hosts this virtual machine."""
    program: str = ""
    """The image that a virtual machine was created to run."""
    docker: EngineState | None = None
    """The container engine of a server without an orchestrator, or of the workstation."""
    digests: dict[str, str] | UnsetType = UNSET
    """The digest at pull time of each image that a learner pushed, by image name."""
    labels: dict[str, str] | UnsetType = UNSET
    """The kubelet's --node-labels."""
    taints: tuple[tuple[str, str, str], ...] | UnsetType = UNSET
    """The kubelet's --register-with-taints, as key, effect and value."""

    @property
    def is_on(self) -> bool:
        """Return whether the machine has power and has finished booting."""
        return self.power == ON


class Usage(Record):
    """The CPU and memory in use on a machine."""

    cpu: MilliCpu
    memory: Bytes


def switch_off(machine: Machine, now: Instant) -> list[Process]:
    """Cut the power, which kills every process immediately. Return those processes."""
    killed_processes = [machine.processes[key] for key in sorted(machine.processes)]
    machine.power = OFF
    machine.since = now
    machine.processes = {}
    return killed_processes


def switch_on(machine: Machine, now: Instant, boot_duration: Duration, dice: Dice) -> Instant:
    """Power on a machine, and return when it will finish booting."""
    jitter = boot_duration * BOOT_JITTER_PERCENT // 100
    shift = dice.between(-jitter, jitter, "boot", machine.name, machine.boots)
    machine.power = BOOTING
    machine.since = now
    machine.ready_at = now + boot_duration + shift
    return machine.ready_at


def finish_boot(machine: Machine, now: Instant) -> None:
    """Finish booting a machine, which starts all of its system services."""
    machine.power = ON
    machine.since = now
    machine.boots += 1
    machine.ready_at = now
    machine.stopped = {}


def process_key(owner: str, container: str) -> str:
    """Return the key of a container's process."""
    return f"{owner}/{container}"


def processes_of(machine: Machine, owner: str) -> list[Process]:
    """Return a pod's processes, sorted by container name."""
    prefix = f"{owner}/"
    keys = [key for key in machine.processes if key.startswith(prefix)]
    return [machine.processes[key] for key in sorted(keys)]


def rename_owner(machine: Machine, old: str, new: str) -> None:
    """Move a pod's processes to a new UID."""
    for process in processes_of(machine, old):
        del machine.processes[process_key(old, process.container)]
        process.owner = new
        machine.processes[process_key(new, process.container)] = process


def process_of(machine: Machine, container: str) -> Process | None:
    """Return the process of the container with this name, or None if it isn't running."""
    processes = (machine.processes[key] for key in sorted(machine.processes))
    return next((process for process in processes if process.container == container), None)


def process_pod_ip(machine: Machine, owner: str) -> str:
    """Return a pod's actual IP address, as its processes see it."""
    processes = processes_of(machine, owner)
    return processes[0].ip if processes else ""


def listens_on(ports: tuple[int, ...] | None, port: int) -> bool:
    """Return whether a program with these ports is known or assumed to listen on a port."""
    return ports is None or port in ports or OTHER_PORTS in ports


def is_serving(
    machine: Machine, owner: str, now: Instant, port: int | None = None, is_loopback: bool = False
) -> bool:
    """Return whether any of a pod's processes is serving, on `port` if one is given."""
    for process in machine.processes.values() if machine.is_on else ():
        if process.owner == owner and process.serves_from <= now:
            if port is None or listens_on(process.ports, port):
                return True
            if is_loopback and port in (process.loopback_ports or ()):
                return True
    return False


def find_listener(machine: Machine, ip: str, port: int, now: Instant) -> str:
    """Return the pod known to listen on a machine's address and port, or an empty string."""
    for key in sorted(machine.processes):
        process = machine.processes[key]
        if process.ip == ip and port in (process.ports or ()) and process.serves_from <= now:
            return process.owner_name
    return ""


def resource_usage(machine: Machine, load: dict[str, MilliCpu]) -> Usage:
    """Return a machine's usage: every process's idle usage, plus each pod's CPU `load` by UID."""
    if not machine.is_on:
        return Usage(0, 0)
    cpu, memory = SYSTEM_CPU, SYSTEM_MEMORY
    counted_pods: list[str] = []
    for key in sorted(machine.processes):
        process = machine.processes[key]
        cpu += process.idle_cpu
        memory += process.memory
        if process.owner not in counted_pods:
            counted_pods.append(process.owner)
            cpu += load.get(process.owner, 0)
    return Usage(min(cpu, machine.cpu), min(memory, machine.memory))


def next_pod_ip(machine: Machine) -> str:
    """Allocate the next free IP address in a machine's pod CIDR, wrapping around at the end."""
    network, _, _ = (machine.pod_cidr or "10.244.0.0/24").partition("/")
    prefix = network.rsplit(".", 1)[0]
    used_ips = [process.ip for process in machine.processes.values()]
    for _ in range(253):
        machine.last_ip_offset = machine.last_ip_offset % 253 + 1
        address = f"{prefix}.{machine.last_ip_offset + 1}"
        if address not in used_ips:
            return address
    raise AssertionError(f"{machine.name} has no free address among 253")
