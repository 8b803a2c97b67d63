"""Power faults: power off, power on, graceful shutdown and reboot.

Each action is recorded in the ledger first, so its effects can cite it as their cause. An invalid fault is
rejected with a reason and changes nothing.
"""

from typing import TYPE_CHECKING

from simulation.containers import server_power, virtual_machines
from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Event, Phase
from simulation.kube.faults import control_plane, processes
from simulation.kube.kubelet import node_shutdown, outages
from simulation.kube.objects.node import Node
from simulation.kube.rules.zones import POOL_LABEL
from simulation.machines import machine as hardware

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster


ZONE_PREFIX = "zone/"
POOL_PREFIX = "pool/"
"""Prefixes that select a group of machines, as in `power-off zone/a` and `power-off pool/spot`."""


def power_off(cluster: FaultsCluster, name: str) -> None:
    """Cut the power of a machine, a zone or a pool. Processes stop without notifying the cluster."""
    if name.startswith((ZONE_PREFIX, POOL_PREFIX)):
        _power_off_group(cluster, name)
        return
    machine = cluster.machine(name)
    if machine.power == hardware.OFF:
        raise Refused("machine-already-off", node=name, since=machine.since)
    lose_power(cluster, name)


def _find_group(cluster: FaultsCluster, group: str) -> tuple[str, str, list[hardware.Machine]]:
    """Return the kind, name and machines of a zone or pool. Raise Refused if it doesn't exist.

    As in a cloud, a node label decides which pool a machine is in.
    """
    kind, _, name = group.partition("/")
    machines = [
        machine
        for _, machine in sorted(cluster.machines.items())
        if name == (machine.zone if kind == "zone" else _pool_of(cluster, machine))
    ]
    if not name or not (machines or _is_zone_off(cluster, kind, name)):
        raise Refused(f"{kind}-unknown", **{kind: name})
    return kind, name, machines


def _is_zone_off(cluster: FaultsCluster, kind: str, name: str) -> bool:
    """Return whether a group is a zone without power. The node autoscaler may have removed all its machines."""
    return kind == "zone" and name in cluster.zones_off


def _pool_of(cluster: FaultsCluster, machine: hardware.Machine) -> str:
    node = cluster.store.get(Node, machine.name)
    return node.metadata.labels.get(POOL_LABEL, "") if node is not None else ""


def _power_off_group(cluster: FaultsCluster, group: str) -> None:
    kind, name, machines = _find_group(cluster, group)
    running = [each for each in machines if each.power != hardware.OFF]
    if not running:
        raise Refused(f"{kind}-already-off", **{kind: name})
    cause = cluster.fault(f"{kind}-off", f"{kind.title()}/{name}", **{kind: name})
    if kind == "zone" and name not in cluster.zones_off:
        cluster.zones_off.append(name)
    for machine in running:
        _halt(cluster, machine)
    cluster.reality_changed(cause)


def _power_on_group(cluster: FaultsCluster, group: str) -> None:
    kind, name, machines = _find_group(cluster, group)
    powered_off = [each for each in machines if each.power == hardware.OFF]
    if _is_zone_off(cluster, kind, name):
        cluster.zones_off.remove(name)
    elif not powered_off:
        raise Refused(f"{kind}-already-on", **{kind: name})
    cluster.fault(f"{kind}-booting", f"{kind.title()}/{name}", **{kind: name})
    for machine in powered_off:
        _boot(cluster, machine)


def lose_power(cluster: FaultsCluster, name: str, reason: str = "machine-off") -> None:
    """Cut a machine's power, which stops everything on it immediately. The reason appears in the story."""
    # The Node and its pods stay as they are in the API. A dead machine can't report anything, so the cluster
    # only finds out when the node's lease expires.
    cause = cluster.fault(reason, f"Machine/{name}", node=name)
    cut_power(cluster, name, cause)


def cut_power(cluster: FaultsCluster, name: str, cause: int) -> None:
    """Cut a machine's power for a reason that is already in the ledger."""
    _halt(cluster, cluster.machines[name])
    cluster.reality_changed(cause)


def _halt(cluster: FaultsCluster, machine: hardware.Machine) -> None:
    """Stop everything on a machine. The caller calls `reality_changed` once for all affected machines."""
    name = machine.name
    cluster.marks.add(name)
    was_on = machine.is_on
    outages.on_power_off(cluster, name)
    hardware.switch_off(machine, cluster.now)
    server_power.handle_power_off(cluster, machine)
    if machine.role == hardware.CONTROL_PLANE and was_on:
        control_plane.on_power_lost(cluster, name)


def shut_down(cluster: FaultsCluster, name: str) -> None:
    """Shut a machine down. Its kubelet stops the pods first if graceful shutdown is enabled."""
    machine = cluster.machine(name)
    if machine.power == hardware.OFF:
        raise Refused("machine-already-off", node=name, since=machine.since)
    if not _start_graceful_shutdown(cluster, name, reboots=False):
        cluster.fault("machine-shutting-down", f"Machine/{name}", node=name)
        lose_power(cluster, name)


def _start_graceful_shutdown(cluster: FaultsCluster, name: str, reboots: bool) -> bool:
    """Have a node's kubelet stop its pods. Return False if it can't, or isn't configured to."""
    kubelet = cluster.kubelets.state.kubelets.get(name)
    if kubelet is None:
        return False
    if kubelet.is_shutting_down:
        raise Refused("machine-shutting-down-already", node=name)
    if not cluster.settings.shutdown_grace or not cluster.kubelets.can_manage_containers(
        cluster, name
    ):
        return False
    cluster.fault("machine-shutting-down", f"Machine/{name}", node=name)
    kubelet.reboots = reboots
    node_shutdown.start_shutdown(cluster, kubelet)
    return True


def finish_shutdown(cluster: FaultsCluster, name: str) -> None:
    """Power off or reboot a node whose kubelet has stopped its pods."""
    if cluster.kubelets.get(name).reboots:
        _power_cycle(cluster, name)
    else:
        lose_power(cluster, name)


def power_on(cluster: FaultsCluster, name: str) -> None:
    """Power on a machine, a zone or a pool. Each machine's services start once it has booted."""
    if name.startswith((ZONE_PREFIX, POOL_PREFIX)):
        _power_on_group(cluster, name)
        return
    machine = cluster.machine(name)
    if machine.power != hardware.OFF:
        raise Refused("machine-already-on", node=name)
    if machine.role == hardware.VIRTUAL:
        virtual_machines.require_host_capacity(cluster, machine)
    cluster.fault("machine-booting", f"Machine/{name}", node=name)
    _boot(cluster, machine)


def reboot(cluster: FaultsCluster, name: str) -> None:
    """Shut a running machine down, and boot it again."""
    machine = cluster.machine(name)
    if machine.power == hardware.OFF:
        raise Refused("reboot-while-off", node=name)
    if machine.power == hardware.BOOTING:
        raise Refused("reboot-while-booting", node=name)
    if not _start_graceful_shutdown(cluster, name, reboots=True):
        _power_cycle(cluster, name)


def _power_cycle(cluster: FaultsCluster, name: str) -> None:
    lose_power(cluster, name, "machine-rebooting")
    _boot(cluster, cluster.machines[name])


def _boot(cluster: FaultsCluster, machine: hardware.Machine) -> None:
    cluster.marks.add(machine.name)
    if machine.zone in cluster.zones_off:
        # Powering on any of a zone's machines ends the zone's outage.
        cluster.zones_off.remove(machine.zone)
    if machine.role == hardware.VIRTUAL:
        virtual_machines.switch_on(cluster, machine)
        return
    due = hardware.switch_on(machine, cluster.now, cluster.settings.boot_duration, cluster.dice)
    cluster.timeline.at(due, "machine/booted", machine.name, (machine.boots,), Phase.REALITY)


def on_boot_finished(cluster: FaultsCluster, event: Event) -> None:
    """Start the services of a machine that has finished booting."""
    machine = cluster.machines.get(event.subject)
    if machine is None or machine.power != hardware.BOOTING or event.data != (machine.boots,):
        return
    if cluster.now < machine.ready_at:
        # This event belongs to an earlier boot that lost power.
        return
    reason = "machine-back" if machine.boots else "machine-started"
    hardware.finish_boot(machine, cluster.now)
    cause = cluster.fault(reason, f"Machine/{machine.name}", node=machine.name)
    processes.fail_on_bad_config(cluster, machine, (cause,))
    control_plane.on_booted(cluster, machine.name)
    outages.on_boot(cluster, machine.name)
    server_power.handle_boot(cluster, machine)
    cluster.reality_changed(cause, before_ticks=True)


HANDLERS = {"machine/booted": on_boot_finished}
