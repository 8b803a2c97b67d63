"""Watches that clients hold on API servers.

A watch belongs to a machine (whose kubelet and kube-proxy share one connection here) or to a leader-elected
process. It is a cursor on one API server. When the connection breaks, the cursor stops, and the client keeps
working from its last known state.
"""

from bisect import insort
from collections.abc import Collection
from typing import Protocol

import msgspec

from simulation.kernel.records import State
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Instant
from simulation.kube.api.server import Api
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.pod import Pod
from simulation.kube.store import disks
from simulation.kube.store.store import Change
from simulation.kube.store.view import View

ROUTING_KINDS = (
    *("EndpointSlice", "Gateway", "GatewayClass", "HTTPRoute", "Ingress", "IngressClass"),
    *("Namespace", "ReferenceGrant", "Service"),
)
"""Kinds that every machine's proxies watch, and so do ingress controllers."""

REFERENCED = ("CSIDriver", "ConfigMap", "PersistentVolumeClaim", "Secret")
"""Kinds that pods refer to, and that kubelets watch for that."""

RECONNECT_AFTER = SECOND
"""client-go's reflectors and the kubelet retry about a second after a connection breaks."""


class Watch(State):
    """One place that watches."""

    name: str
    machine: str
    server: str = ""
    seen: int = 0
    since: Instant = 0
    """When the connection was made or lost."""


class WatchesState(State):
    """What a checkpoint keeps of the watches."""

    watches: dict[str, Watch] = msgspec.field(name="readers", default_factory=dict)
    delivering: dict[str, bool] = {}
    """API servers whose news are on their way."""


class WatchesCluster(CoreCluster, Protocol):
    """What watches use to connect and to deliver events."""

    api: Api

    def machines_routing_traffic(self) -> set[str]:
        """Return the machines whose proxies forward requests. Others don't need routing events."""

    def on_watch_connected(self, watch: Watch) -> None:
        """Called when a watch connects to an API server."""

    def on_watch_lost(self, watch: Watch) -> None:
        """Called when a watch loses its connection."""

    def on_watch_events(self, watch: Watch, changes: list[Change]) -> None:
        """Called when a watch receives changes."""

    def on_relist(self, watch: Watch) -> None:
        """Called when a watch has fallen too far behind and has to relist."""


class News:
    """Changes, sorted once by the machines whose business they are.

    A kubelet's watch has a field selector: it only receives its Node and the pods bound to it.
    Routing tables concern every machine, and so may what pods refer to.
    """

    def __init__(self, changes: list[Change] | None) -> None:
        self.changes = changes
        """All of them; None if they are forgotten."""
        self.too_late = changes is None
        self.own: dict[str, list[Change]] = {}
        self.common: list[Change] = []
        self.is_for_all = False
        for change in changes or ():
            if change.kind == "Node":
                self.own.setdefault(change.key, []).append(change)
            elif change.kind in ROUTING_KINDS or change.kind in REFERENCED:
                self.common.append(change)
                self.is_for_all = self.is_for_all or change.kind in REFERENCED
            elif change.kind == disks.ATTACHMENT:
                self.own.setdefault(disks.node_of(change.either), []).append(change)
            elif change.kind == "Pod":
                old, new = change.old, change.new
                node = new.spec.node_name if isinstance(new, Pod) else ""
                if isinstance(old, Pod) and old.spec.node_name != node:
                    self.own.setdefault(old.spec.node_name, []).append(change)
                if node:
                    self.own.setdefault(node, []).append(change)

    def concerned(self, cluster: WatchesCluster, machines: Collection[str]) -> list[str]:
        """Return the machines that hear any of it."""
        if self.too_late or self.is_for_all:
            return list(machines)
        names = {
            **self.own,
            **dict.fromkeys(cluster.machines_routing_traffic() if self.common else ()),
        }
        return [name for name in names if name in machines]

    def concerns(self, cluster: WatchesCluster, machine: str) -> bool:
        """Tell whether a machine hears any of it."""
        if self.too_late or self.is_for_all or machine in self.own:
            return True
        return bool(self.common) and machine in cluster.machines_routing_traffic()

    def of(self, machine: str) -> list[Change]:
        """Return what a machine hears of them."""
        return self.own.get(machine, []) + self.common


class Front:
    """Who watches one API server.

    Most machines have heard the same. What is news for none of them moves one number.
    """

    __slots__ = ("names", "others", "seen")

    def __init__(self) -> None:
        self.seen = 0
        """What those in `names` have heard, whatever their own records say."""
        self.names: dict[str, bool] = {}
        self.others: dict[str, bool] = {}
        """Those that are caught up with one by one."""


class Watches:
    """All watches of a lab."""

    def __init__(self, state: WatchesState | None = None) -> None:
        self.state = state or WatchesState()
        self._names: list[str] = sorted(self.state.watches)
        self._fronts: dict[str, Front] = {}

    def get(self, name: str) -> Watch:
        """Return a watch by name."""
        return self.state.watches[name]

    def add(self, cluster: WatchesCluster, name: str, machine: str) -> Watch:
        """Start watching from a machine."""
        watch = Watch(name, machine, "", 0, cluster.now)
        if name in self.state.watches:
            self._leave(self.state.watches[name])
        else:
            insort(self._names, name)
        self.state.watches[name] = watch
        self._attach(cluster, watch)
        return watch

    def remove(self, name: str) -> None:
        """Stop watching for good."""
        if name in self.state.watches:
            self._leave(self.state.watches[name])
            del self.state.watches[name]
            self._names.remove(name)

    def view(self, cluster: CoreCluster, name: str) -> View:
        """Return belief as a watch has brought it."""
        return View(cluster.store, self.seen(name))

    def connected(self, name: str) -> bool:
        """Tell whether a watch hears anything at the moment."""
        watch = self.state.watches.get(name)
        return watch is not None and bool(watch.server)

    def news(self, cluster: CoreCluster, server: str) -> None:
        """An API server has applied something: tell its watches soon."""
        if not self.state.delivering.get(server):
            self.state.delivering[server] = True
            due = cluster.now + cluster.settings.watch_latency
            cluster.timeline.at(due, "watch/deliver", server, (), Phase.WATCH)

    def deliver(self, cluster: WatchesCluster, event: Event) -> None:
        """Bring the watches of one API server up to date."""
        server = event.subject
        self.state.delivering[server] = False
        if server not in cluster.api.state.servers:
            return
        seen = cluster.api.state.servers[server].seen
        front = self._front(server)
        known: dict[int, News] = {}
        # Nearly all have heard the same before: for them the changes are looked up once.
        concerned: list[str] = []
        if front.names and front.seen < seen:
            news = known[front.seen] = News(_fresh(cluster, front.seen, seen))
            concerned = news.concerned(cluster, front.names)
        for name in sorted([*concerned, *front.others]):
            watch = self.state.watches.get(name)
            if watch is None or watch.server != server or watch.seen >= seen:
                continue
            since = max(watch.seen, front.seen) if name in front.names else watch.seen
            if since not in known:
                known[since] = News(_fresh(cluster, since, seen))
            news, watch.seen = known[since], seen
            if name not in cluster.machines:
                self._tell(cluster, watch, news.changes)
                continue
            is_known = since == front.seen and name in concerned
            if is_known or news.concerns(cluster, name):
                self._tell(cluster, watch, None if news.too_late else news.of(name))
        front.seen = max(front.seen, seen)
        for name in [each for each in front.others if each in cluster.machines]:
            if self.state.watches[name].seen == front.seen:
                del front.others[name]
                front.names[name] = True

    def _front(self, server: str) -> "Front":
        """Return who watches an API server; after a thaw each is caught up with by itself."""
        if server not in self._fronts:
            front = self._fronts[server] = Front()
            for name in self._names:
                if self.state.watches[name].server == server:
                    front.others[name] = True
        return self._fronts[server]

    def seen(self, name: str) -> int:
        """Return up to which version a watch has brought news."""
        watch = self.state.watches[name]
        front = self._fronts.get(watch.server)
        return max(watch.seen, front.seen) if front and name in front.names else watch.seen

    def oldest_seen(self) -> int:
        """Return the version that the watch furthest behind has reached."""
        return min(map(self.seen, self._names), default=0)

    def snapshot(self) -> WatchesState:
        """Return the state for a checkpoint, brought up to date."""
        for front in self._fronts.values():
            for name in front.names:
                self.state.watches[name].seen = self.seen(name)
        return self.state

    def _leave(self, watch: Watch) -> None:
        """A watch ends, or watches no server for a while."""
        watch.seen = self.seen(watch.name)
        front = self._fronts.get(watch.server)
        if front is not None:
            front.names.pop(watch.name, None)
            front.others.pop(watch.name, None)

    def _advance(self, cluster: WatchesCluster, watch: Watch, seen: int) -> None:
        changes = _fresh(cluster, watch.seen, seen)
        watch.seen = seen
        self._tell(cluster, watch, changes)

    def _tell(self, cluster: WatchesCluster, watch: Watch, changes: list[Change] | None) -> None:
        if changes is None:
            cluster.on_relist(watch)
        elif changes:
            cluster.on_watch_events(watch, changes)

    def _usable(self, cluster: WatchesCluster, watch: Watch) -> bool:
        servers = cluster.api.state.servers
        return (
            watch.server in servers
            and servers[watch.server].alive
            and cluster.is_up(watch.server)
            and cluster.links.both_ways(watch.server, watch.machine)
        )

    def _attach(self, cluster: WatchesCluster, watch: Watch) -> None:
        if not cluster.is_up(watch.machine):
            return
        server = cluster.api.pick(cluster, watch.machine)
        if not server:
            due = cluster.now + RECONNECT_AFTER
            cluster.timeline.at(due, "watch/reconnect", watch.name, (), Phase.WATCH)
            return
        watch.server, watch.since = server, cluster.now
        self._front(server).others[watch.name] = True
        cluster.on_watch_connected(watch)
        seen = cluster.api.state.servers[server].seen
        if watch.seen < seen:
            self._advance(cluster, watch, seen)

    def reconnect(self, cluster: WatchesCluster, event: Event) -> None:
        """Try once more to reach an API server."""
        watch = self.state.watches.get(event.subject)
        if watch is not None and not watch.server:
            self._attach(cluster, watch)

    def connections_changed(self, cluster: WatchesCluster) -> None:
        """Machines or cables changed: break what is broken, and let it look for another server."""
        for name in list(self._names):
            watch = self.state.watches[name]
            if watch.server and not self._usable(cluster, watch):
                self._lose(cluster, watch)
            elif not watch.server:
                due = cluster.now + RECONNECT_AFTER
                cluster.timeline.at(due, "watch/reconnect", name, (), Phase.WATCH)

    def _lose(self, cluster: WatchesCluster, watch: Watch) -> None:
        cluster.on_watch_lost(watch)
        self._leave(watch)
        watch.server, watch.since = "", cluster.now
        due = cluster.now + RECONNECT_AFTER
        cluster.timeline.at(due, "watch/reconnect", watch.name, (), Phase.WATCH)

    def server_lost(self, cluster: WatchesCluster, server: str) -> None:
        """An API server's process is gone."""
        for name in list(self._names):
            watch = self.state.watches[name]
            if watch.server == server:
                self._lose(cluster, watch)


def _fresh(cluster: CoreCluster, seen: int, until: int) -> list[Change] | None:
    """Return the changes after one version up to another, None if they are forgotten."""
    changes = cluster.store.changes_since(seen)
    return None if changes is None else [each for each in changes if each.version <= until]


HANDLERS = {
    "watch/deliver": lambda cluster, event: cluster.watches.deliver(cluster, event),
    "watch/reconnect": lambda cluster, event: cluster.watches.reconnect(cluster, event),
}
