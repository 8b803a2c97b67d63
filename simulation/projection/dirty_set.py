"""Dirty tracking: what may have changed since a lab was last read.

API objects have versions and machines have a change tracker, so the cost of a read depends on how much
happened, not on the size of the lab. Dirty rows are rebuilt, and only then compared with the old ones.
"""

from typing import Any

from simulation.kube.objects.pod import Pod
from simulation.kube.store.indexes import PODS_BY_NODE, PODS_BY_OWNER
from simulation.kube.store.store import Change
from simulation.kube.world import World
from simulation.lab.countdowns import is_monitoring_nodes

Names = dict[str, None]
"""An insertion-ordered set of names."""


class DirtySet:
    """The objects that may have changed since the last read."""

    def __init__(self, is_all: bool) -> None:
        self.is_all = is_all
        """Whether there's no earlier read to compare with, so everything must be read."""
        self.changes: list[Change] = []
        """The store's changes, oldest first. It's empty if `is_all` is set."""
        self.kinds: Names = {}
        """The kinds that have at least one changed object."""
        self.pods: Names = {}
        self.machines: Names = {}
        """Machines whose processes or resource usage may have changed."""
        self.nodes: Names = {}
        self.node_timers: Names = {}
        """Nodes whose lease or eviction timers may have changed, even if nothing else about them has."""

    def affects_kinds(self, *kinds: str) -> bool:
        """Return whether an object of one of these kinds may have changed."""
        return self.is_all or not self.kinds.keys().isdisjoint(kinds)


class DirtyTracker:
    """Compares a lab with its state at the previous read, to find what is dirty."""

    def __init__(self) -> None:
        # The store's version and the machines' change count at the last read, or -1 before the first.
        self._version = self._marks = -1
        self._load: dict[str, int] = {}
        self._silent: Names = {}
        self._evicting: Names = {}
        self._disconnected: Names = {}
        """Machines that are off, or disconnected from the API server."""
        self._monitoring: tuple[Any, ...] = ()
        """The state of node monitoring: which controller manager times the leases, and since when."""
        self._has_quorum = True
        self._faults: dict[str, str] = {}
        self._links: dict[str, Any] = {}

    def collect(
        self, world: World, links: dict[str, Any], faults: dict[str, str], is_detailed: bool = True
    ) -> DirtySet:
        """Return what may have changed since the previous call.

        `links` has the current rows of the `link` table, and `faults` has the lost nodes. With `is_detailed`, a
        change to a machine dirties all of its pods. Otherwise, it only does so where the machine and the API
        may disagree.
        """
        changes = world.store.changes_since(self._version) if self._version >= 0 else None
        # A Docker lab has no store to track, and is small enough to read in full.
        dirty = DirtySet(changes is None or bool(world.servers()))
        changed_machines = dict.fromkeys(world.marks.since(self._marks))
        self._version, self._marks = world.store.version, world.marks.count
        old_load, self._load = self._load, world.traffic.state.load
        was_silent, self._silent = self._silent, _silent_nodes(world)
        was_evicting, self._evicting = self._evicting, _evicting_nodes(world)
        monitoring, self._monitoring = self._monitoring, _monitoring_state(world)
        old_links, self._links = self._links, links
        had_quorum, self._has_quorum = self._has_quorum, world.has_quorum()
        if had_quorum != self._has_quorum:
            changed_machines |= self._disconnected
        old_faults, self._faults = self._faults, faults
        lost_nodes = old_faults | faults
        changed_machines |= {
            name: None for name in lost_nodes if old_faults.get(name) != faults.get(name)
        }
        if dirty.is_all:
            changed_machines = dict.fromkeys(world.machines)
        was_disconnected = self._disconnected
        unchanged = [name for name in was_disconnected if name not in changed_machines]
        now_disconnected = [name for name in changed_machines if not _is_connected(world, name)]
        self._disconnected = dict.fromkeys(unchanged + now_disconnected)
        if dirty.is_all:
            return dirty
        dirty.changes = changes or []
        for change in dirty.changes:
            _mark_change(world, dirty, change)
        dirty.machines |= changed_machines
        rebooted = (
            n for n in changed_machines if n in world.machines and world.machines[n].boots > 1
        )
        diverged_machines = {*was_disconnected, *self._disconnected, *lost_nodes, *rebooted}
        # Without an etcd leader, no machine can report its state to the API.
        reads_all = is_detailed or not world.consensus.leader()
        for name in changed_machines:
            if reads_all or name in diverged_machines:
                dirty.pods |= dict.fromkeys(key for key, _ in world.store.by(PODS_BY_NODE, name))
        if is_detailed and old_load is not self._load:
            _mark_load_changes(world, dirty, old_load)
        for key in {**old_links, **links}:
            if old_links.get(key) != links.get(key):
                dirty.machines |= dict.fromkeys(key.split("|"))
        dirty.nodes |= dirty.machines
        dirty.node_timers |= {**was_evicting, **self._evicting}
        if monitoring != self._monitoring or was_silent != self._silent:
            dirty.node_timers |= {**was_silent, **self._silent}
        return dirty


def _is_connected(world: World, name: str) -> bool:
    machine = world.machines.get(name)
    return machine is not None and machine.is_on and world.watches.is_connected(name)


def _silent_nodes(world: World) -> Names:
    """Return the nodes that aren't renewing their leases."""
    leases = world.heartbeats.state.leases
    return dict.fromkeys(name for name, lease in leases.items() if not lease.renewing)


def _evicting_nodes(world: World) -> Names:
    """Return the nodes in the taint eviction controller's queue."""
    queue = world.manager.state.queues.get("taint-eviction")
    return dict.fromkeys(queue.queued if queue is not None else ())


def _monitoring_state(world: World) -> tuple[Any, ...]:
    manager, heartbeats = world.manager.state, world.heartbeats.state
    return manager.term, manager.holder, heartbeats.monitor_started_at, is_monitoring_nodes(world)


def _mark_change(world: World, dirty: DirtySet, change: Change) -> None:
    dirty.kinds[change.kind] = None
    if change.kind == "Node":
        dirty.nodes[change.key] = None
    elif change.kind == "Pod":
        dirty.pods[change.key] = None
        for pod in (change.old, change.new):
            if isinstance(pod, Pod) and pod.spec.node_name:
                dirty.machines[pod.spec.node_name] = None
    elif change.kind == "ReplicaSet":
        before, after = (
            each and each.metadata.owner_references for each in (change.old, change.new)
        )
        if before != after:
            # Its pods now belong to a different workload.
            for key, owned_pod in world.store.by(PODS_BY_OWNER, change.new_or_old.metadata.uid):
                dirty.pods[key] = None
                if owned_pod.spec.node_name:
                    dirty.nodes[owned_pod.spec.node_name] = None


def _mark_load_changes(world: World, dirty: DirtySet, before: dict[str, int]) -> None:
    """Mark the pods whose CPU load from requests has changed, and their machines."""
    now = world.traffic.state.load
    for key in {**before, **now}:
        if before.get(key) != now.get(key):
            dirty.pods[key] = None
            pod = world.store.get(Pod, key)
            if pod is not None:
                dirty.machines[pod.spec.node_name] = None
