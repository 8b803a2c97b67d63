"""Adds and removes worker nodes in a running lab."""

from typing import TYPE_CHECKING

from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Phase
from simulation.kernel.units import Duration
from simulation.kube.faults import impact, inventory, power
from simulation.kube.limits import WORKERS_MAX
from simulation.machines.machine import OFF, WORKER, Machine, switch_on

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster


def add_worker(cluster: FaultsCluster) -> None:
    """Add a worker, which boots and then registers its Node."""
    workers = [each for each in cluster.machines.values() if each.role == WORKER]
    if len(workers) >= WORKERS_MAX:
        raise Refused("too-many-workers", limit=WORKERS_MAX)
    machine = inventory.new_worker(cluster)
    cluster.fault("worker-added", f"Machine/{machine.name}", node=machine.name)
    _boot(cluster, machine, cluster.settings.boot_duration)


def provision_worker(cluster: FaultsCluster, template: Machine) -> None:
    """Create a worker like the template, as a cloud provider does for the node autoscaler."""
    machine = inventory.new_worker(cluster)
    machine.zone, machine.cpu, machine.memory = template.zone, template.cpu, template.memory
    machine.labels, machine.taints = template.labels, template.taints
    cluster.marks.add(machine.name)
    _boot(cluster, machine, cluster.settings.node_provision_duration)


def terminate_worker(cluster: FaultsCluster, name: str, cause: int) -> None:
    """Delete a worker and its Node, as a cloud provider does for the node autoscaler."""
    cluster.last_fault = cause
    power.cut_power(cluster, name, cause)
    impact.clear_impact(cluster, name)
    inventory.forget_machine(cluster, name)


def _boot(cluster: FaultsCluster, machine: Machine, duration: Duration) -> None:
    if machine.zone in cluster.zones_off:
        return
    due = switch_on(machine, cluster.now, duration, cluster.dice)
    cluster.timeline.at(due, "machine/booted", machine.name, (machine.boots,), Phase.REALITY)


def remove_worker(cluster: FaultsCluster, name: str) -> None:
    """Remove a worker permanently: power it off and delete its Node object."""
    machine = cluster.machine(name)
    if machine.role != WORKER:
        raise Refused("not-a-worker", node=name)
    if machine.power == OFF:
        cluster.fault("worker-removed", f"Machine/{name}", node=name)
    else:
        power.lose_power(cluster, name, "worker-removed")
    impact.clear_impact(cluster, name)
    inventory.forget_machine(cluster, name)
