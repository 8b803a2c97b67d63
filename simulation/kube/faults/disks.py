"""Disk faults: a full disk, and slow fsyncs for etcd."""

from typing import TYPE_CHECKING

from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import Duration
from simulation.kube.controllers.framework import leader_election
from simulation.kube.faults import runaway_logs
from simulation.kube.limits import FSYNC_MAX
from simulation.machines.machine import CONTROL_PLANE

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

MIN_LEASE_WRITE_INTERVAL: Duration = 50
"""The shortest interval between lease writes. Writes that are closer together share an fsync."""


def fill_disk(cluster: FaultsCluster, name: str, percent: int) -> None:
    """Fill a percentage of a machine's disk with logs."""
    machine = cluster.machine(name)
    if not 0 <= percent <= 100:
        raise Refused("fill-out-of-range", node=name)
    if not machine.is_on:
        raise Refused("process-on-machine-off", node=name)
    cluster.fault("disk-filled", f"Machine/{name}", node=name, percent=percent)
    runaway_logs.replace_logs(machine, machine.disk * percent // 100)
    cluster.on_usage_increased(name)


def slow_disk(cluster: FaultsCluster, name: str, ms: Duration) -> None:
    """Make each fsync on a control plane node take `ms`. A value of 0 ends the fault."""
    machine = cluster.machine(name)
    instance = cluster.consensus.state.instances.get(name)
    if machine.role != CONTROL_PLANE or instance is None:
        raise Refused("not-a-control-plane-node", node=name)
    if not 0 <= ms <= FSYNC_MAX:
        raise Refused("fsync-out-of-range", limit=FSYNC_MAX)
    if ms == instance.fsync == 0:
        raise Refused("disk-not-slow", node=name)
    if ms:
        cause = cluster.fault("disk-slow", f"Machine/{name}", node=name, ms=ms)
    else:
        cause = cluster.fault("disk-healthy", f"Machine/{name}", node=name)
    cluster.consensus.set_fsync_time(name, ms, cluster.now)
    cluster.reality_changed(cause)
    _schedule_lease_write(cluster)


def is_disk_slow(cluster: FaultsCluster, name: str) -> bool:
    """Return whether a machine's disk slows down its etcd member."""
    instance = cluster.consensus.state.instances.get(name)
    return instance is not None and instance.fsync > 0


def _schedule_lease_write(cluster: FaultsCluster) -> None:
    """Schedule the next lease write. Renewals are normally computed, but they add load to a slow disk."""
    instances = cluster.consensus.state.instances.values()
    if not any(instance.fsync for instance in instances):
        return
    settings = cluster.settings
    node_interval = settings.lease_renew_interval // max(1, len(cluster.heartbeats.state.leases))
    # Combine the node leases and the leader election leases into one evenly spaced stream of writes.
    leader_interval = settings.leader_retry_period // len(leader_election.ELECTED_COMPONENTS)
    due = cluster.now + max(
        MIN_LEASE_WRITE_INTERVAL,
        node_interval * leader_interval // (node_interval + leader_interval),
    )
    cluster.consensus.state.lease_due = due
    cluster.timeline.at(due, "disk/lease", "", (due,), Phase.API)


def on_lease_write_due(cluster: FaultsCluster, event: Event) -> None:
    """Write one lease renewal to etcd, and schedule the next."""
    if event.data == (cluster.consensus.state.lease_due,):
        cluster.consensus.write_lease(cluster.now)
        _schedule_lease_write(cluster)


HANDLERS = {"disk/lease": on_lease_write_due}
