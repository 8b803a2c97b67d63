"""Machine inventory: adds, provisions and removes machines, and remembers removed ones.

This module changes only the machines and what every node runs. `faults/workers.py` and `kube/faults/membership.py`
decide whether a change is allowed and record it in the story.
"""

from typing import TYPE_CHECKING

from simulation.kernel.reasons import Reason
from simulation.kube.api.server import Reply
from simulation.kube.limits import MACHINES_REMEMBERED_MAX
from simulation.kube.objects.node import Node
from simulation.kube.store.writes import Write
from simulation.machines.machine import Machine

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster


def addresses_of_worker(number: int) -> tuple[str, str]:
    """Return the IP address and pod CIDR of the nth worker. They don't overlap with any other machine's."""
    host, network = 20 + number, 10 + number
    address, pod_cidr = f"10.0.0.{host}", f"10.244.{network}.0/24"
    if host > 250:
        block, last_octet = divmod(host - 251, 250)
        address = f"10.0.{2 + block}.{1 + last_octet}"
    if network > 255:
        # Skip 10.245, which added control plane nodes use, and the Service CIDR (10.96 to 10.111).
        block, third_octet = divmod(network - 256, 256)
        second_octet = 246 + block if block < 10 else 102 + block
        pod_cidr = f"10.{second_octet}.{third_octet}.0/24"
    return address, pod_cidr


def connect_machine(cluster: FaultsCluster, machine: Machine) -> None:
    """Connect a machine to the lab, with nothing running on it yet."""
    cluster.machines[machine.name] = machine
    cluster.removed.pop(machine.name, None)
    cluster.machines_changed()


def add_machine(cluster: FaultsCluster, machine: Machine) -> None:
    """Connect a machine, and give it a kubelet and a watch."""
    connect_machine(cluster, machine)
    cluster.kubelets.add(cluster, machine.name)
    cluster.watches.add(cluster, machine.name, machine.name)


def choose_zone(cluster: FaultsCluster, peers: list[str], number: int) -> str:
    """Pick a new machine's zone round-robin from its peers' zones, skipping zones without power."""
    zones = sorted({cluster.machines[name].zone for name in peers})
    zones = [each for each in zones if each not in cluster.zones_off] or zones
    return zones[(number - 1) % len(zones)]


def new_worker(cluster: FaultsCluster) -> Machine:
    """Create a worker that is connected but powered off."""
    # If no worker is left to copy, copy a control plane node.
    peers = cluster.workers() or cluster.control_plane()
    template = cluster.machines[peers[0]]
    cluster.workers_made += 1
    number = cluster.workers_made
    address, pod_cidr = addresses_of_worker(number)
    machine = Machine(
        name=f"worker-{number}",
        zone=choose_zone(cluster, peers, number),
        cpu=template.cpu,
        memory=template.memory,
        disk=template.disk,
        power="off",
        boots=0,
        since=cluster.now,
        address=address,
        pod_cidr=pod_cidr,
    )
    add_machine(cluster, machine)
    return machine


def forget_machine(cluster: FaultsCluster, name: str) -> None:
    """Remove a machine from the lab and delete its Node object, as an administrator would."""
    cluster.watches.remove(name)
    cluster.kubelets.remove(name)
    del cluster.machines[name]
    cluster.removed[name] = cluster.now
    if len(cluster.removed) > MACHINES_REMEMBERED_MAX:
        del cluster.removed[next(iter(cluster.removed))]
    cluster.machines_changed()
    node = cluster.store.get(Node, name)
    if node is not None:
        reason = Reason("node-deleted", {"node": name})
        reply = Reply("api/ignored", name)
        write = Write("delete", node, reason)
        cluster.api.send(cluster, "kubectl", "internet", (write,), reply, (cluster.last_fault,))
