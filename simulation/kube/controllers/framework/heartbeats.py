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
from simulation.kernel.units import SECOND, Duration, Instant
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

SEEN_AFTER: Duration = 20
"""From a renewal at the kubelet until the controller's informer holds it."""

DRIFT: Duration = 1
"""A real controller sleeps for a full period after each check, so ten 5 s periods take just over 50 s."""

CONTROLLER = "node-lifecycle"
PROCESS = "kube-controller-manager"


class NodeLease(State):
    """The lease of one node."""

    renewing: bool
    since: Instant
    """Renewing: when it began, and so the grid of its renewals. Silent: since when."""
    last: Instant
    """Silent: the last renewal that reached the store."""
    epoch: int = 0
    cause: int = 0
    """The happening that stopped or restored it."""
    judged: int = 0
    """The change that made the node Ready, or not, as the controller has heard."""
    leased: bool = True
    """Whether it was ever renewed; a Node that was created by hand has no kubelet."""


class HeartbeatsState(State):
    """What a checkpoint keeps of the leases."""

    leases: dict[str, NodeLease] = msgspec.field(name="hearts", default_factory=dict)
    looks_from: Instant = 0
    """The grid of the controller's looks: when the present holder began."""
    memory: NodeMonitorState = msgspec.field(default_factory=NodeMonitorState)
    """What the present holder remembers of zones and turns."""
    pass_at: Instant = -1
    """The look that is to go through all nodes."""
    drifts_after: Instant = 0
    """Checks up to this time ran on an engine without DRIFT, and found a silent node one period later."""


class HeartbeatsCluster(CoreCluster, Protocol):
    """What node heartbeats use."""

    watches: Watches

    def can_renew_lease(self, node: str) -> bool:
        """Return whether a node's kubelet can renew its lease."""

    def controller_manager(self) -> str:
        """Return the node that runs the elected controller manager, or an empty string."""

    def queue_node(self, node: str, causes: tuple[int, ...]) -> None:
        """Add a node to the node lifecycle controller's work queue."""


class Noticed(Mapping[str, Instant]):
    """Node to when the controller last noticed a renewal, worked out when it is asked for."""

    def __init__(self, heartbeats: "Heartbeats", cluster: CoreCluster) -> None:
        self._heartbeats, self._cluster = heartbeats, cluster

    def __getitem__(self, node: str) -> Instant:
        if node not in self._heartbeats.state.leases:
            raise KeyError(node)
        return self._heartbeats.noticed_at(self._cluster, node)

    def __iter__(self) -> Iterator[str]:
        return iter(sorted(self._heartbeats.state.leases))

    def __len__(self) -> int:
        return len(self._heartbeats.state.leases)


class Heartbeats:
    """The leases of all nodes."""

    def __init__(self, state: HeartbeatsState | None = None) -> None:
        self.state = state or HeartbeatsState()

    def add(self, cluster: CoreCluster, node: str, last: Instant) -> None:
        """A node registered, or a Node was created by hand, without a kubelet."""
        phase = cluster.dice.below(cluster.settings.lease_renew_interval, "lease phase", node)
        lease = NodeLease(True, last - phase, last)
        self.state.leases[node] = lease
        if node not in cluster.machines or not cluster.machines[node].is_on:
            lease.renewing, lease.since, lease.leased = False, last, False
            self._expect(cluster, node, lease)

    def remove(self, node: str) -> None:
        """A node object is gone."""
        self.state.leases.pop(node, None)

    def last_renewal(self, cluster: CoreCluster, node: str) -> Instant:
        """Return when a node's lease was last renewed."""
        lease = self.state.leases[node]
        if not lease.renewing:
            return lease.last
        interval = cluster.settings.lease_renew_interval
        return lease.since + (cluster.now - lease.since) // interval * interval

    def renewing(self, node: str) -> bool:
        """Tell whether a node renews its lease at present."""
        lease = self.state.leases.get(node)
        return lease is not None and lease.renewing

    def review(self, cluster: HeartbeatsCluster, cause: int = 0) -> None:
        """Reality changed: find out who renews and who does not."""
        for node in sorted(self.state.leases):
            self.review_one(cluster, node, cause)

    def review_one(self, cluster: HeartbeatsCluster, node: str, cause: int = 0) -> None:
        """Something changed for one machine: find out whether it renews."""
        lease = self.state.leases.get(node)
        able = cluster.can_renew_lease(node)
        if lease is None or able == lease.renewing:
            return
        last = self.last_renewal(cluster, node)
        lease.renewing, lease.epoch = able, lease.epoch + 1
        lease.since = cluster.now
        lease.leased = lease.leased or able
        lease.last = cluster.now if able else last
        lease.cause = cause or cluster.last_fault
        self._expect(cluster, node, lease)

    def watched_by(self, cluster: CoreCluster, holder: str) -> None:
        """A controller manager won its lease: it gives every node a fresh start."""
        self.state.looks_from = cluster.now
        self.state.memory = NodeMonitorState()
        self.state.pass_at = -1
        self._pass_at(cluster, cluster.now + cluster.settings.controller_latency)
        for node in sorted(self.state.leases):
            if not self.state.leases[node].renewing:
                self._expect(cluster, node, self.state.leases[node])

    def _expect(self, cluster: CoreCluster, node: str, lease: NodeLease) -> None:
        due = self.judged_at(cluster, node)
        data = (lease.epoch, self.state.looks_from)
        cluster.timeline.at(due, "heartbeats/look", node, data)

    def judged_at(self, cluster: CoreCluster, node: str) -> Instant:
        """Return the look that will find a silent node's lease too old, or a renewed one young."""
        lease = self.state.leases[node]
        if lease.renewing:
            return self._look_after(cluster, lease.last + SEEN_AFTER)
        expiry = self.noticed_at(cluster, node) + self._grace(cluster, node)
        return self._look_after(cluster, expiry if self._drifted(expiry) > expiry else expiry + 1)

    def _drifted(self, check: Instant) -> Instant:
        """Return the time that a check compares with the end of a grace period."""
        return check + DRIFT if check > self.state.drifts_after else check

    def start_drifting(self, cluster: CoreCluster, after: Instant) -> None:
        """Apply DRIFT to the checks after a time, including those that silent nodes are waiting for."""
        planned = {node: self.judged_at(cluster, node) for node in sorted(self.state.leases)}
        self.state.drifts_after = after
        for node, due in planned.items():
            if self.judged_at(cluster, node) != due:
                self._expect(cluster, node, self.state.leases[node])

    def _grace(self, cluster: CoreCluster, name: str) -> Duration:
        lease, settings = self.state.leases[name], cluster.settings
        is_new = not lease.leased and self._is_new(cluster, name)
        return settings.node_startup_grace if is_new else settings.node_monitor_grace

    def _is_new(self, cluster: CoreCluster, name: str) -> bool:
        """Tell whether the status of a node has never been posted."""
        node = cluster.store.get(Node, name)
        return node is not None and get_condition(node, "Ready") is None

    def noticed_at(self, cluster: CoreCluster, node: str) -> Instant:
        """Return when the controller last noticed a renewal, by its own looks."""
        lease = self.state.leases[node]
        if lease.renewing:
            return cluster.now
        if not lease.leased:
            # There has never been a lease. If the node's status was never posted either, the clock
            # starts with its creation, and no new controller gives it a fresh start.
            is_new = self._is_new(cluster, node)
            return lease.last if is_new else max(lease.last, self.state.looks_from)
        seen = self._look_after(cluster, lease.last + SEEN_AFTER)
        return max(seen, self.state.memory.fresh_from)

    def last_look(self, cluster: CoreCluster) -> Instant:
        """Return the controller's latest look: what it finds between two looks has to wait."""
        start, period = self.state.looks_from, cluster.settings.node_monitor_period
        return self._drifted(start + max(0, cluster.now - start) // period * period)

    def _look_after(self, cluster: CoreCluster, instant: Instant) -> Instant:
        """Return the controller's first look at or after an instant."""
        period, start = cluster.settings.node_monitor_period, self.state.looks_from
        if instant <= start:
            return start
        return start + -(-(instant - start) // period) * period

    def noticed(self, cluster: CoreCluster) -> Noticed:
        """Return for every node when a renewal was last noticed."""
        return Noticed(self, cluster)

    def look(self, cluster: HeartbeatsCluster, event: Event) -> None:
        """The controller's look from which something follows for one node."""
        lease = self.state.leases.get(event.subject)
        if lease is None or event.data != (lease.epoch, self.state.looks_from):
            return
        cause = self._missed(cluster, event.subject, lease) or lease.cause
        cluster.queue_node(event.subject, (cause,))
        self._pass_at(cluster, cluster.now)

    def _missed(self, cluster: CoreCluster, name: str, lease: NodeLease) -> int:
        """Write down that a look finds a lease too old, and return the number; 0 if it does not.

        What came of a silence is caused by what was not there, so that is told when it is found:
        a renewal that is not missed is no happening.
        """
        node, noticed = cluster.store.get(Node, name), self.noticed_at(cluster, name)
        ready = get_condition(node, "Ready") if node is not None else None
        grace = self._grace(cluster, name)
        is_known = ready is not None and ready.status == "Unknown"
        if lease.renewing or is_known or self._drifted(cluster.now) <= noticed + grace:
            return 0
        subject, cause = f"Node/{name}", lease.cause
        if lease.leased:
            last = Reason("lease-not-renewed", {"node": name, "since": lease.last})
            cause = cluster.ledger.add(lease.since, last, subject, (cause,))
        seconds, limit = (cluster.now - noticed) // SECOND, grace // SECOND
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

    # --- looking at all nodes together: zones, and whose turn it is

    def on_watch_events(self, cluster: CoreCluster, changes: list[Change]) -> None:
        """The controller's informer got news: its next look finds them."""
        fresh = [
            each for each in changes if each.kind == "Node" and _facts(each.old) != _facts(each.new)
        ]
        for each in fresh:
            if each.key in self.state.leases and _facts(each.old)[:1] != _facts(each.new)[:1]:
                self.state.leases[each.key].judged = each.id
        # Of thousands of nodes that are tainted one by one, none is a reason to look at all.
        news = [each for each in fresh if not self._is_carried_out(each)]
        if news:
            self._pass_at(cluster, self._look_after(cluster, cluster.now + 1))

    def _is_carried_out(self, change: Change) -> bool:
        """Tell whether a change is no more than an order that was carried out; then it is done."""
        old, new, orders = change.old, change.new, self.state.memory.orders
        if not isinstance(old, Node) or not isinstance(new, Node) or change.key not in orders:
            return False
        others = slice(0, 1), slice(2, None)
        before, after = _facts(old), _facts(new)
        if any(before[part] != after[part] for part in others):
            return False
        if execute_taint(new) != orders[change.key]:
            return False
        del orders[change.key]
        return True

    def _pass_at(self, cluster: CoreCluster, due: Instant) -> None:
        if cluster.now <= self.state.pass_at <= due:
            return
        self.state.pass_at = due
        data = (self.state.looks_from,)
        cluster.timeline.at(due, "heartbeats/pass", "", data, Phase.TRAFFIC)

    def go_through(self, cluster: HeartbeatsCluster, event: Event) -> None:
        """Look at all nodes: work out the states of the zones, and who is to be tainted."""
        if event.data != (self.state.looks_from,) or not self._is_watching(cluster):
            return
        self.state.pass_at = -1
        memory = self.state.memory
        nodes = cluster.watches.view(cluster, PROCESS).list(Node)
        seen = [self._seen(cluster, node) for node in nodes]
        intervals = {name: zone.interval for name, zone in memory.zones.items()}
        if zones.monitor_node_health(memory, seen, cluster.now, cluster.settings):
            for name in sorted(self.state.leases):
                if not self.state.leases[name].renewing:
                    self._expect(cluster, name, self.state.leases[name])
        for name in sorted(memory.orders):
            self._queue(cluster, name)
        for zone in sorted(memory.zones):
            self._expect_turn(cluster, zone)
        normal = cluster.settings.node_eviction_interval
        for reason, affected in explain_rate_changes(intervals, memory.zones, seen, normal):
            self._record_rate_change(cluster, reason, affected)

    def _record_rate_change(
        self, cluster: CoreCluster, reason: Reason, nodes: list[ObservedNode]
    ) -> None:
        """Add a new eviction rate to the story, as a result of the latest change to one of the nodes."""
        leases = ((self.state.leases.get(node.name), node.name) for node in nodes)
        causes = ((max(lease.cause, lease.judged), name) for lease, name in leases if lease)
        cause, name = max(causes, default=(0, ""))
        if cause:
            cluster.ledger.add(cluster.now, reason, f"Node/{name}", (cause,))

    def _is_watching(self, cluster: HeartbeatsCluster) -> bool:
        holder = cluster.controller_manager()
        return bool(holder) and cluster.is_up(holder) and PROCESS in cluster.watches.state.watches

    def _seen(self, cluster: CoreCluster, node: Node) -> ObservedNode:
        name, labels = node.metadata.name, node.metadata.labels
        return ObservedNode(
            name,
            self._status(cluster, node),
            zones.zone_of(labels),
            zones.counts_for_disruption(labels),
            execute_taint(node),
        )

    def _status(self, cluster: CoreCluster, node: Node) -> str:
        name = node.metadata.name
        ready = get_condition(node, "Ready")
        if name in self.state.leases and not self.state.leases[name].renewing:
            grace = self._grace(cluster, name)
            if self._drifted(cluster.now) > self.noticed_at(cluster, name) + grace:
                return "Unknown"
        return ready.status if ready is not None else ""

    def _queue(self, cluster: HeartbeatsCluster, node: str) -> None:
        lease = self.state.leases.get(node)
        causes = (lease.judged or lease.cause,) if lease is not None else ()
        cluster.queue_node(node, causes)

    def _expect_turn(self, cluster: CoreCluster, zone: str) -> None:
        due = zones.next_taint_at(self.state.memory.zones[zone], cluster.now)
        if due is not None:
            data = (self.state.looks_from,)
            cluster.timeline.at(due, "heartbeats/turn", zone, data, Phase.TRAFFIC)

    def turn(self, cluster: HeartbeatsCluster, event: Event) -> None:
        """It is the turn of a zone: the first node that waits there is tainted NoExecute."""
        memory = self.state.memory
        zone = memory.zones.get(event.subject)
        stale = event.data != (self.state.looks_from,) or not self._is_watching(cluster)
        if stale or zone is None or not zone.waiting or zone.token_at > cluster.now:
            return
        if zone.interval == zones.NEVER:
            return
        found = cluster.watches.view(cluster, PROCESS).get(Node, zone.waiting[0])
        status = self._status(cluster, found) if found is not None else ""
        self._queue(cluster, zones.pop_node_to_taint(memory, event.subject, status, cluster.now))
        self._expect_turn(cluster, event.subject)


def execute_taint(node: Node) -> str:
    """Return the NoExecute taint for being not ready or unreachable that a node has, or none."""
    for taint in node.spec.taints:
        if taint.effect == NO_EXECUTE and taint.key in (NOT_READY, UNREACHABLE):
            return taint.key
    return ""


def _facts(node: AnyObject | None) -> tuple[object, ...]:
    """Return what a look at all nodes depends on."""
    if not isinstance(node, Node):
        return ()
    ready = get_condition(node, "Ready")
    labels = node.metadata.labels
    where = zones.zone_of(labels), zones.counts_for_disruption(labels)
    return ready.status if ready else "", execute_taint(node), *where


HANDLERS = {
    "heartbeats/look": lambda cluster, event: cluster.heartbeats.look(cluster, event),
    "heartbeats/pass": lambda cluster, event: cluster.heartbeats.go_through(cluster, event),
    "heartbeats/turn": lambda cluster, event: cluster.heartbeats.turn(cluster, event),
}
