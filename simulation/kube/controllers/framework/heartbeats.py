"""Node heartbeats.

A kubelet renews its node's Lease every ten seconds, and the node controller checks every five. Neither has
any effect in a healthy cluster, so they are computed on read instead of being simulated as events. The
state only records when a node started renewing or last renewed. Events are scheduled only where they have
an effect: the first check that finds an expired lease, the first check that finds a silent node renewing
again, the check after a node's condition changes, and each waiting node's turn to get a NoExecute taint.
"""

from collections.abc import Iterator, Mapping
from typing import Protocol

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.records import State
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration, Instant, ceil_div
from simulation.kube.api.watches import Watches
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.node import Node
from simulation.kube.rules import zones
from simulation.kube.rules.eviction_rates import explain_rate_changes
from simulation.kube.rules.pods import get_condition
from simulation.kube.rules.taints import NO_EXECUTE, NOT_READY, UNREACHABLE
from simulation.kube.rules.zones import NodeMonitorState, ObservedNode
from simulation.kube.store.store import Change

RENEWAL_WATCH_DELAY: Duration = 20
"""Delay between a kubelet's renewal and its arrival in the controller's informer."""

DRIFT: Duration = 1
"""A real controller sleeps for a full period after each check, so ten 5 s periods take just over 50 s."""

CONTROLLER = "node-lifecycle"
PROCESS = "kube-controller-manager"


class NodeLease(State):
    """The lease of one node."""

    renewing: bool
    since: Instant
    """When the node started or stopped renewing. Renewals follow at fixed intervals from the start."""
    last_renewal: Instant = msgspec.field(name="last")
    """The last renewal that reached the store. Valid only while the node isn't renewing."""
    epoch: int = 0
    """Incremented when `renewing` changes, which invalidates the checks scheduled earlier."""
    cause: int = 0
    """The ledger entry that stopped or restarted the renewals."""
    ready_change: int = msgspec.field(name="judged", default=0)
    """The last change to the node's Ready status that the controller has seen."""
    was_ever_renewed: bool = msgspec.field(name="leased", default=True)
    """Whether the lease was ever renewed. A manually created Node has no kubelet to renew it."""


class HeartbeatsState(State):
    """Checkpointed state of the node leases and the node monitor."""

    leases: dict[str, NodeLease] = msgspec.field(name="hearts", default_factory=dict)
    monitor_started_at: Instant = msgspec.field(name="looks_from", default=0)
    """When the current leader started. Its health checks follow at fixed intervals from this time."""
    monitor: NodeMonitorState = msgspec.field(name="memory", default_factory=NodeMonitorState)
    """The current leader's zone states and eviction queues."""
    full_check_at: Instant = msgspec.field(name="pass_at", default=-1)
    """When the next check of all nodes is scheduled, or -1."""
    drifts_after: Instant = 0
    """The time after which DRIFT applies. Earlier checks ran on an engine version without it."""


class HeartbeatsCluster(CoreCluster, Protocol):
    """The cluster interface for node heartbeats."""

    watches: Watches

    def can_renew_lease(self, node: str) -> bool:
        """Return whether a node's kubelet can renew its lease."""

    def controller_manager(self) -> str:
        """Return the node that runs the elected controller manager, or an empty string."""

    def queue_node(self, node: str, causes: tuple[int, ...]) -> None:
        """Add a node to the node lifecycle controller's work queue."""


class ProbeTimestamps(Mapping[str, Instant]):
    """Maps each node to when the controller last saw a renewal. Values are computed on access."""

    def __init__(self, heartbeats: Heartbeats, cluster: CoreCluster) -> None:
        self._heartbeats, self._cluster = heartbeats, cluster

    def __getitem__(self, node: str) -> Instant:
        if node not in self._heartbeats.state.leases:
            raise KeyError(node)
        return self._heartbeats.probe_timestamp(self._cluster, node)

    def __iter__(self) -> Iterator[str]:
        return iter(sorted(self._heartbeats.state.leases))

    def __len__(self) -> int:
        return len(self._heartbeats.state.leases)


class Heartbeats:
    """Tracks all node leases, and schedules the health checks that have an effect."""

    def __init__(self, state: HeartbeatsState | None = None) -> None:
        self.state = state or HeartbeatsState()

    def add(self, cluster: CoreCluster, node: str, last: Instant) -> None:
        """Start tracking a node that registered or was created manually."""
        phase = cluster.dice.below(cluster.settings.lease_renew_interval, "lease phase", node)
        lease = NodeLease(renewing=True, since=last - phase, last_renewal=last)
        self.state.leases[node] = lease
        if node not in cluster.machines or not cluster.machines[node].is_on:
            lease.renewing = lease.was_ever_renewed = False
            lease.since = last
            self._schedule_node_check(cluster, node, lease)

    def remove(self, node: str) -> None:
        """Stop tracking a deleted node."""
        self.state.leases.pop(node, None)

    def last_renewal(self, cluster: CoreCluster, node: str) -> Instant:
        """Return when a node's lease was last renewed."""
        lease = self.state.leases[node]
        if not lease.renewing:
            return lease.last_renewal
        interval = cluster.settings.lease_renew_interval
        return lease.since + (cluster.now - lease.since) // interval * interval

    def is_renewing(self, node: str) -> bool:
        """Return whether a node is currently renewing its lease."""
        lease = self.state.leases.get(node)
        return lease is not None and lease.renewing

    def recheck_leases(self, cluster: HeartbeatsCluster, cause: int = 0) -> None:
        """Recheck which nodes can renew their leases, after a fault or a repair."""
        for node in sorted(self.state.leases):
            self.recheck_lease(cluster, node, cause)

    def recheck_lease(self, cluster: HeartbeatsCluster, node: str, cause: int = 0) -> None:
        """Recheck whether one node can renew its lease, and schedule a health check if that changed."""
        lease = self.state.leases.get(node)
        can_renew = cluster.can_renew_lease(node)
        if lease is None or can_renew == lease.renewing:
            return
        # Read this before `renewing` changes, because a healthy node's last renewal is computed, not stored.
        last = self.last_renewal(cluster, node)
        lease.renewing = can_renew
        # A check that's already scheduled carries the old epoch, so it will do nothing.
        lease.epoch += 1
        lease.since = cluster.now
        lease.was_ever_renewed = lease.was_ever_renewed or can_renew
        lease.last_renewal = cluster.now if can_renew else last
        lease.cause = cause or cluster.last_fault
        self._schedule_node_check(cluster, node, lease)

    def reset_monitor(self, cluster: CoreCluster, holder: str) -> None:
        """Reset the monitor for a newly elected controller manager, which gives every node a full grace period."""
        self.state.monitor_started_at = cluster.now
        self.state.monitor = NodeMonitorState()
        self.state.full_check_at = -1
        self._schedule_full_check(cluster, cluster.now + cluster.settings.controller_latency)
        for node in sorted(self.state.leases):
            if not self.state.leases[node].renewing:
                self._schedule_node_check(cluster, node, self.state.leases[node])

    def _schedule_node_check(self, cluster: CoreCluster, node: str, lease: NodeLease) -> None:
        due = self.next_transition_at(cluster, node)
        data = (lease.epoch, self.state.monitor_started_at)
        cluster.timeline.at(due, "heartbeats/look", node, data)

    def next_transition_at(self, cluster: CoreCluster, node: str) -> Instant:
        """Return the time of the check that will find a node's lease expired, or renewed again."""
        lease = self.state.leases[node]
        if lease.renewing:
            return self._next_check(cluster, lease.last_renewal + RENEWAL_WATCH_DELAY)
        expiry = self.probe_timestamp(cluster, node) + self._grace_period(cluster, node)
        return self._next_check(
            cluster, expiry if self._with_drift(expiry) > expiry else expiry + 1
        )

    def _with_drift(self, check: Instant) -> Instant:
        """Return a check's effective time for grace period comparisons, including DRIFT if it applies."""
        return check + DRIFT if check > self.state.drifts_after else check

    def enable_drift(self, cluster: CoreCluster, after: Instant) -> None:
        """Enable DRIFT for the checks after a time, and reschedule the pending checks that it affects."""
        check_times = {
            node: self.next_transition_at(cluster, node) for node in sorted(self.state.leases)
        }
        self.state.drifts_after = after
        for node, due in check_times.items():
            if self.next_transition_at(cluster, node) != due:
                self._schedule_node_check(cluster, node, self.state.leases[node])

    def _grace_period(self, cluster: CoreCluster, name: str) -> Duration:
        lease, settings = self.state.leases[name], cluster.settings
        is_new = not lease.was_ever_renewed and self._has_never_posted_status(cluster, name)
        return settings.node_startup_grace if is_new else settings.node_monitor_grace

    def _has_never_posted_status(self, cluster: CoreCluster, name: str) -> bool:
        """Return whether a node has never posted its status."""
        node = cluster.store.get(Node, name)
        return node is not None and get_condition(node, "Ready") is None

    def probe_timestamp(self, cluster: CoreCluster, node: str) -> Instant:
        """Return the time of the last check that saw a renewal (probeTimestamp)."""
        lease = self.state.leases[node]
        if lease.renewing:
            return cluster.now
        if not lease.was_ever_renewed:
            # The node never had a lease. If it never posted its status either, the grace period runs from its
            # creation, and a new leader doesn't reset it.
            is_new = self._has_never_posted_status(cluster, node)
            return (
                lease.last_renewal
                if is_new
                else max(lease.last_renewal, self.state.monitor_started_at)
            )
        seen_at = self._next_check(cluster, lease.last_renewal + RENEWAL_WATCH_DELAY)
        return max(seen_at, self.state.monitor.grace_reset_at)

    def last_check(self, cluster: CoreCluster) -> Instant:
        """Return the time of the latest health check. The controller notices nothing between checks."""
        start, period = self.state.monitor_started_at, cluster.settings.node_monitor_period
        return self._with_drift(start + max(0, cluster.now - start) // period * period)

    def _next_check(self, cluster: CoreCluster, instant: Instant) -> Instant:
        """Return the time of the first health check at or after an instant."""
        period, start = cluster.settings.node_monitor_period, self.state.monitor_started_at
        if instant <= start:
            return start
        periods = ceil_div(instant - start, period)
        return start + periods * period

    def probe_timestamps(self, cluster: CoreCluster) -> ProbeTimestamps:
        """Return when the controller last saw each node's renewal."""
        return ProbeTimestamps(self, cluster)

    def check_node(self, cluster: HeartbeatsCluster, event: Event) -> None:
        """Run a scheduled health check for one node, and queue the node for a sync."""
        lease = self.state.leases.get(event.subject)
        if lease is None or event.data != (lease.epoch, self.state.monitor_started_at):
            return
        cause = self._record_expiry(cluster, event.subject, lease) or lease.cause
        cluster.queue_node(event.subject, (cause,))
        self._schedule_full_check(cluster, cluster.now)

    def _record_expiry(self, cluster: CoreCluster, name: str, lease: NodeLease) -> int:
        """Record in the ledger that a check found the lease expired. Return the entry's ID, or 0 if none was added.

        Missed renewals aren't events, so they're recorded only now, when they first have an effect.
        """
        node, probe_time = cluster.store.get(Node, name), self.probe_timestamp(cluster, name)
        ready = get_condition(node, "Ready") if node is not None else None
        grace = self._grace_period(cluster, name)
        is_already_unknown = ready is not None and ready.status == "Unknown"
        if (
            lease.renewing
            or is_already_unknown
            or self._with_drift(cluster.now) <= probe_time + grace
        ):
            return 0
        subject, cause = f"Node/{name}", lease.cause
        if lease.was_ever_renewed:
            missed_renewal = Reason(
                "lease-not-renewed", {"node": name, "since": lease.last_renewal}
            )
            cause = cluster.ledger.add(lease.since, missed_renewal, subject, (cause,))
        seconds, limit = (cluster.now - probe_time) // SECOND, grace // SECOND
        period = cluster.settings.node_monitor_period // SECOND
        params: dict[str, str | int] = {
            "node": name,
            "seconds": seconds,
            "limit": limit,
            "period": period,
        }
        return cluster.ledger.add(
            cluster.now, Reason("node-found-silent", params), subject, (cause,)
        )

    # --- zone health and rate-limited tainting

    def on_watch_events(self, cluster: CoreCluster, changes: list[Change]) -> None:
        """Schedule a check of all nodes if a node's readiness, NoExecute taint or zone changed."""
        relevant_changes = [
            each
            for each in changes
            if each.kind == "Node" and _health_inputs(each.old) != _health_inputs(each.new)
        ]
        for each in relevant_changes:
            if each.key not in self.state.leases:
                continue
            # The Ready status comes first. A node that doesn't exist has no inputs.
            old_ready, new_ready = _health_inputs(each.old)[:1], _health_inputs(each.new)[:1]
            if old_ready != new_ready:
                self.state.leases[each.key].ready_change = each.id
        # Skip the controller's own taints, or tainting thousands of nodes would trigger as many full checks.
        external_changes = [
            each for each in relevant_changes if not self._consume_taint_order(each)
        ]
        if external_changes:
            self._schedule_full_check(cluster, self._next_check(cluster, cluster.now + 1))

    def _consume_taint_order(self, change: Change) -> bool:
        """Return whether a change only applies a taint that the monitor ordered. If so, clear the order."""
        old, new, orders = change.old, change.new, self.state.monitor.desired_taints
        if not isinstance(old, Node) or not isinstance(new, Node) or change.key not in orders:
            return False
        old_ready, _, *old_zone = _health_inputs(old)
        new_ready, _, *new_zone = _health_inputs(new)
        if old_ready != new_ready or old_zone != new_zone:
            return False
        if no_execute_taint_key(new) != orders[change.key]:
            return False
        del orders[change.key]
        return True

    def _schedule_full_check(self, cluster: CoreCluster, due: Instant) -> None:
        if cluster.now <= self.state.full_check_at <= due:
            return
        self.state.full_check_at = due
        data = (self.state.monitor_started_at,)
        cluster.timeline.at(due, "heartbeats/pass", "", data, Phase.TRAFFIC)

    def check_all_nodes(self, cluster: HeartbeatsCluster, event: Event) -> None:
        """Update each zone's health, and queue the nodes whose taints must change (monitorNodeHealth)."""
        if event.data != (self.state.monitor_started_at,) or not self._is_watching(cluster):
            return
        self.state.full_check_at = -1
        monitor = self.state.monitor
        nodes = cluster.watches.view(cluster, PROCESS).list(Node)
        observed = [self._observe(cluster, node) for node in nodes]
        intervals = {name: zone.interval for name, zone in monitor.zones.items()}
        if zones.monitor_node_health(monitor, observed, cluster.now, cluster.settings):
            for name in sorted(self.state.leases):
                if not self.state.leases[name].renewing:
                    self._schedule_node_check(cluster, name, self.state.leases[name])
        for name in sorted(monitor.desired_taints):
            self._queue_node(cluster, name)
        for zone in sorted(monitor.zones):
            self._schedule_taint(cluster, zone)
        normal_interval = cluster.settings.node_eviction_interval
        for reason, affected in explain_rate_changes(
            intervals, monitor.zones, observed, normal_interval
        ):
            self._record_rate_change(cluster, reason, affected)

    def _record_rate_change(
        self, cluster: CoreCluster, reason: Reason, nodes: list[ObservedNode]
    ) -> None:
        """Record an eviction rate change in the ledger, caused by the latest change to one of the nodes."""
        leases = ((self.state.leases.get(node.name), node.name) for node in nodes)
        causes = ((max(lease.cause, lease.ready_change), name) for lease, name in leases if lease)
        cause, name = max(causes, default=(0, ""))
        if cause:
            cluster.ledger.add(cluster.now, reason, f"Node/{name}", (cause,))

    def _is_watching(self, cluster: HeartbeatsCluster) -> bool:
        holder = cluster.controller_manager()
        return bool(holder) and cluster.is_up(holder) and PROCESS in cluster.watches.state.watches

    def _observe(self, cluster: CoreCluster, node: Node) -> ObservedNode:
        name, labels = node.metadata.name, node.metadata.labels
        return ObservedNode(
            name=name,
            status=self._ready_status(cluster, node),
            zone=zones.zone_of(labels),
            counts_for_disruption=zones.counts_for_disruption(labels),
            taint=no_execute_taint_key(node),
        )

    def _ready_status(self, cluster: CoreCluster, node: Node) -> str:
        name = node.metadata.name
        ready = get_condition(node, "Ready")
        if name in self.state.leases and not self.state.leases[name].renewing:
            grace = self._grace_period(cluster, name)
            if self._with_drift(cluster.now) > self.probe_timestamp(cluster, name) + grace:
                return "Unknown"
        return ready.status if ready is not None else ""

    def _queue_node(self, cluster: HeartbeatsCluster, node: str) -> None:
        lease = self.state.leases.get(node)
        causes = (lease.ready_change or lease.cause,) if lease is not None else ()
        cluster.queue_node(node, causes)

    def _schedule_taint(self, cluster: CoreCluster, zone: str) -> None:
        due = zones.next_taint_at(self.state.monitor.zones[zone], cluster.now)
        if due is not None:
            data = (self.state.monitor_started_at,)
            cluster.timeline.at(due, "heartbeats/turn", zone, data, Phase.TRAFFIC)

    def taint_next_node(self, cluster: HeartbeatsCluster, event: Event) -> None:
        """Taint the first node in a zone's eviction queue, if the rate limit allows (doNoExecuteTaintingPass)."""
        monitor = self.state.monitor
        zone = monitor.zones.get(event.subject)
        is_stale = event.data != (self.state.monitor_started_at,) or not self._is_watching(cluster)
        if is_stale or zone is None or not zone.waiting or zone.token_at > cluster.now:
            return
        if zone.interval == zones.NEVER:
            return
        node = cluster.watches.view(cluster, PROCESS).get(Node, zone.waiting[0])
        status = self._ready_status(cluster, node) if node is not None else ""
        self._queue_node(
            cluster, zones.pop_node_to_taint(monitor, event.subject, status, cluster.now)
        )
        self._schedule_taint(cluster, event.subject)


def no_execute_taint_key(node: Node) -> str:
    """Return the key of a node's not-ready or unreachable NoExecute taint, or an empty string."""
    for taint in node.spec.taints:
        if taint.effect == NO_EXECUTE and taint.key in (NOT_READY, UNREACHABLE):
            return taint.key
    return ""


def _health_inputs(node: AnyObject | None) -> tuple[object, ...]:
    """Return the fields that zone health depends on: Ready status, NoExecute taint and zone labels."""
    if not isinstance(node, Node):
        return ()
    ready = get_condition(node, "Ready")
    labels = node.metadata.labels
    zone_info = zones.zone_of(labels), zones.counts_for_disruption(labels)
    return ready.status if ready else "", no_execute_taint_key(node), *zone_info


HANDLERS = {
    "heartbeats/look": lambda cluster, event: cluster.heartbeats.check_node(cluster, event),
    "heartbeats/pass": lambda cluster, event: cluster.heartbeats.check_all_nodes(cluster, event),
    "heartbeats/turn": lambda cluster, event: cluster.heartbeats.taint_next_node(cluster, event),
}
