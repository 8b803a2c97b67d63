"""The world: all components of a lab, wired together.

The world creates the components and routes notifications between them: physical changes to the components
that they affect, store changes to watches, and watch events to processes. It makes no decisions itself. Only
code outside kube/ may refer to it; components refer to its base classes.
"""

from collections.abc import Callable
from typing import Any
from weakref import ref

import msgspec

from simulation.containers import engine, server_fill, virtual_machines
from simulation.containers.images.web_servers import WebResponse
from simulation.containers.script_analysis import Asking
from simulation.kernel.calendar import Calendar
from simulation.kernel.change_tracker import ChangeTracker
from simulation.kernel.dice import Dice
from simulation.kernel.records import State
from simulation.kernel.timeline import Event, Timeline
from simulation.kernel.units import Duration, Instant
from simulation.kube import controllers
from simulation.kube.api import health, kubernetes_service, reads, server, watches
from simulation.kube.api.health import ServerHealth, ServerHealthState
from simulation.kube.api.rbac.bootstrap_policy import BINDING, ROLE
from simulation.kube.api.registry import custom_resources
from simulation.kube.api.server import Api, ApiState
from simulation.kube.api.watches import Watch, Watches, WatchesState
from simulation.kube.controllers import leases
from simulation.kube.controllers.framework import heartbeats, leader_election, manager
from simulation.kube.controllers.framework.heartbeats import Heartbeats, HeartbeatsState
from simulation.kube.controllers.framework.leader_election import (
    LeaderElection,
    LeaderElectionState,
)
from simulation.kube.controllers.framework.manager import ControllerManager, ManagerState
from simulation.kube.etcd import leadership
from simulation.kube.etcd.group import RaftGroup
from simulation.kube.etcd.leadership import LeadershipObserver, LeadershipState
from simulation.kube.etcd.state import RaftGroupState
from simulation.kube.faults import control_plane, disks, impact, membership, power, processes
from simulation.kube.faults.cluster import FaultsCluster
from simulation.kube.faults.impact import FaultImpact
from simulation.kube.faults.membership import Members, MembersState
from simulation.kube.kubelet import apiserver_liveness, eviction, kubelet, timer_handlers
from simulation.kube.kubelet.checkpoint import compact_kubelet_state, restore_kubelet_state
from simulation.kube.kubelet.pod_state import ProgramResult, ScriptResult
from simulation.kube.kubelet.programs import web_server
from simulation.kube.kubelet.state import Kubelets, KubeletsState
from simulation.kube.kubelet.volumes import filesystem
from simulation.kube.network import policies, service_colors
from simulation.kube.network.checkpoint import (
    PackedProxyCaches,
    pack_proxy_caches,
    unpack_proxy_caches,
)
from simulation.kube.network.metrics import api
from simulation.kube.network.metrics.server import MetricsApi
from simulation.kube.network.routes import Traffic
from simulation.kube.network.state import TrafficState
from simulation.kube.network.traffic import clients, solver
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.scheduler import scheduler
from simulation.kube.scheduler.scheduler import Scheduler
from simulation.kube.scheduler.state import SchedulerState
from simulation.kube.settings import Settings
from simulation.kube.store.events import EventLog, EventLogState
from simulation.kube.store.ledger import Ledger
from simulation.kube.store.store import Change, Store, StoreState, compact_for_checkpoint
from simulation.kube.store.writes import Refused
from simulation.machines.cables import Links, LinksState
from simulation.machines.machine import Machine
from simulation.machines.room import ExternalState
from simulation.raft.roles import Role


class WorldState(State):
    """The given: everything a checkpoint holds."""

    now: Instant = 0
    last_fault: int = 0
    aftermath: FaultImpact | None = None
    """The latest fault that silences a node, and what came of it."""
    workers_made: int = 0
    settings: Settings = msgspec.field(default_factory=Settings)
    machines: dict[str, Machine] = {}
    removed: dict[str, Instant] = {}
    """Machines that were taken away, and when, the earliest first."""
    links: LinksState = msgspec.field(default_factory=LinksState)
    consensus: RaftGroupState | None = None
    store: StoreState = msgspec.field(default_factory=StoreState)
    api: ApiState = msgspec.field(default_factory=ApiState)
    watches: WatchesState = msgspec.field(name="readers", default_factory=WatchesState)
    manager: ManagerState = msgspec.field(default_factory=ManagerState)
    scheduler: SchedulerState | None = None
    kubelets: KubeletsState = msgspec.field(default_factory=KubeletsState)
    heartbeats: HeartbeatsState = msgspec.field(default_factory=HeartbeatsState)
    leader_election: LeaderElectionState | None = msgspec.field(name="offices", default=None)
    traffic: TrafficState = msgspec.field(default_factory=TrafficState)
    leadership: LeadershipState = msgspec.field(default_factory=LeadershipState)
    members: MembersState = msgspec.field(default_factory=MembersState)
    ledger: Ledger = msgspec.field(default_factory=Ledger)
    events: EventLogState = msgspec.field(default_factory=EventLogState)
    quota: dict[str, int] = {}
    timeline: list[Event] = []
    server_health: ServerHealthState = msgspec.field(default_factory=ServerHealthState)
    outside: ExternalState = msgspec.field(default_factory=ExternalState)
    remembered: PackedProxyCaches = msgspec.field(default_factory=PackedProxyCaches)
    """In a checkpoint: what `traffic.frozen` holds while the lab lives."""


class World(FaultsCluster):
    """All parts of one lab, and who hears of what."""

    def __init__(self, dice: Dice, calendar: Calendar, state: WorldState) -> None:
        self.state = state
        self.dice = dice
        self.calendar = calendar
        self.now = state.now
        self.settings = state.settings
        self.timeline = Timeline(state.timeline)
        self.machines = state.machines
        self.removed = state.removed
        self.workers_made = state.workers_made
        self.links = Links(dice, state.links)
        self.outside = state.outside
        self.store = Store(state.store)
        self.kinds = custom_resources.custom_kinds(self.store)
        """Those that its CustomResourceDefinitions bring."""
        self.api = Api(state.api)
        self.server_health = ServerHealth(state.server_health)
        self.watches = Watches(state.watches)
        self.manager = ControllerManager(controllers.RECONCILERS, state.manager)
        self.scheduler = Scheduler(state.scheduler)
        restore_kubelet_state(state.kubelets, self.store)
        self.kubelets = Kubelets(state.kubelets)
        self.heartbeats = Heartbeats(state.heartbeats)
        self.leader_election = LeaderElection(state.leader_election)
        state.traffic.frozen.update(unpack_proxy_caches(state.remembered))
        state.remembered = PackedProxyCaches()
        self.traffic = Traffic(state.traffic)
        self.leadership = LeadershipObserver(state.leadership)
        self.members = Members(state.members)
        self.ledger = state.ledger
        self.events = EventLog(state.events)
        self.quota = state.quota
        self.last_fault = state.last_fault
        self.aftermath = state.aftermath
        self.marks = ChangeTracker()
        self.moves = 0
        """Events and commands so far, for those who ask whether anything can have changed."""
        self.consensus = RaftGroup(
            self.timeline,
            dice,
            self.links,
            _weakly(self, World._applied),
            on_restore=_weakly(self, World._restored),
            on_change=_weakly(self, World._member_changed),
            state=state.consensus,
            tick=self.settings.raft_tick,
        )
        self.sessions: Any = None
        """The terminal's sessions; set by the lab, which knows kubectl."""
        self.placement: dict[str, list[str]] = {}
        self.observers: list[Callable[[Change], None]] = []
        self.handlers: dict[str, Callable[[World, Event], None]] = {
            **server.HANDLERS,
            **power.HANDLERS,
            **disks.HANDLERS,
            **heartbeats.HANDLERS,
            **leadership.HANDLERS,
            **{purpose: _marked(handler) for purpose, handler in timer_handlers.HANDLERS.items()},
            **kubernetes_service.HANDLERS,
            **manager.HANDLERS,
            **membership.HANDLERS,
            **leader_election.HANDLERS,
            **watches.HANDLERS,
            **scheduler.HANDLERS,
            **health.HANDLERS,
            **solver.HANDLERS,
            **engine.HANDLERS,
            **server_fill.HANDLERS,
            **virtual_machines.HANDLERS,
            **dict.fromkeys(CONSENSUS_PURPOSES, _consensus_event),
        }
        self.replies: dict[str, Callable[..., None]] = {
            **{purpose: _marked_reply(reply) for purpose, reply in kubelet.REPLIES.items()},
            **manager.REPLIES,
            **scheduler.REPLIES,
            "api/ignored": lambda world, subject, data, results: None,
        }

    def given(self) -> WorldState:
        """Return all that is not derived, brought up to date."""
        state = self.state
        state.now, state.last_fault = self.now, self.last_fault
        state.aftermath, state.workers_made = self.aftermath, self.workers_made
        state.timeline = self.timeline.events()
        state.consensus = self.consensus.state
        state.events = self.events.given(self.now)
        state.scheduler = self.scheduler.state
        state.leader_election = self.leader_election.state
        state.watches = self.watches.given()
        lagging = min((each.seen for each in self.watches.state.watches.values()), default=0)
        self.store.keep_changes_since(lagging)
        return state

    def stored(self) -> WorldState:
        """Return the state to save in a checkpoint, with shared data stored only once."""
        given = self.given()
        return msgspec.structs.replace(
            given,
            store=compact_for_checkpoint(given.store),
            kubelets=compact_kubelet_state(given.kubelets, self.store),
            traffic=msgspec.structs.replace(given.traffic, frozen={}),
            remembered=pack_proxy_caches(given.traffic.frozen),
        )

    # --- what one part asks about another

    def can_renew(self, node: str) -> bool:
        if not self.kubelets.is_alive(self, node):
            return False
        watch = self.watches.state.watches.get(node)
        return watch is not None and bool(watch.server) and self.can_write_from(watch.server)

    def unstored(self, kind: str, key: str, verb: str) -> AnyObject | None:
        # The holder of a lease recreates it at its next heartbeat.
        can_change = kind in (ROLE, BINDING, "ConfigMap", "GatewayClass", "ServiceCIDR") or (
            kind == "Lease" and verb == "delete"
        )
        return reads.lookup_by_key(self, kind, key) if can_change else None

    def silent_leases(self) -> list[AnyObject]:
        return leases.compute_leases(self)

    def kubelet_works(self, node: str) -> bool:
        return self.kubelets.works(self, node)

    def liveness_fails_at(self, node: str, container: str, since: Instant) -> Instant | None:
        return apiserver_liveness.liveness_failure_time(self, node, container, since)

    def requests_served(self, pod: str) -> list[tuple[str, int]]:
        routes = self.traffic.state.routes
        rates = ((name, dict(routes[name].rates.pods).get(pod, 0)) for name in sorted(routes))
        return [(name, rate // 1000) for name, rate in rates if rate]

    # --- what one part has to say to others

    def committed(self, change: Change) -> None:
        if change.kind == "Pod":
            self.traffic.pod_changed(change.key)
        else:
            self._noted(change)
        if policies.affects_filtering(self, change):
            self.traffic_changed()
        for observer in self.observers:
            observer(change)

    def _noted(self, change: Change) -> None:
        """Something other than a pod was committed."""
        if change.kind == "Node" and change.old is None and change.new is not None:
            self.heartbeats.add(self, change.key, self.now)
        if change.kind == "Node" and change.new is None:
            self.heartbeats.remove(change.key)
        if change.kind == custom_resources.CRD_KIND:
            self.kinds.clear()
            self.kinds.update(custom_resources.custom_kinds(self.store))
        if change.kind == "PersistentVolume":
            filesystem.reclaim_volume_files(self.machines, self.outside.written, change)
        if change.kind in ("Deployment", "Node"):
            impact.update_impact(self)
        kubernetes_service.on_change(self, change)
        service_colors.on_service_changed(self, change)

    def reality_changed(self, cause: int = 0, before_ticks: bool = False) -> None:
        if self.control_plane():
            self.consensus.links_changed(self.now, before_ticks=before_ticks)
            self.leadership.review(self)
            self.watches.connections_changed(self)
            self._review(cause)
        self.traffic_changed(cause)

    def _review(self, cause: int = 0) -> None:
        has_quorum = self.has_quorum()
        if self.traffic.state.had_quorum != has_quorum:
            self.traffic.state.had_quorum = has_quorum
            self.leadership.tell_quorum(self, has_quorum, cause)
        self.server_health.review(self, cause)
        self.heartbeats.review(self, cause)
        self.leader_election.review(self, cause)

    def cables_changed(self, cause: int) -> None:
        self.api.released(self)
        self.reality_changed(cause)

    def leader_elected(self) -> None:
        self.watches.connections_changed(self)

    def review_writers(self) -> None:
        self._review()
        self.traffic_changed()

    def traffic_changed(self, cause: int = 0) -> None:
        self.traffic.changed(self)

    def serves_otherwise(self, pod: str) -> None:
        self.traffic.serves_otherwise(self, pod)

    def asked_from(self) -> set[str]:
        return solver.machines_routing_traffic(self)

    def page(self, pod: Pod, port: int, path: str, client: str = "") -> WebResponse | None:
        return web_server.serve_from_pod(self, pod, port, path, client)

    def traffic_solved(self) -> None:
        impact.update_impact(self)

    def memory_taken(self, node: str, owner: str = "") -> None:
        eviction.on_usage_increased(self, node, owner)

    def shutdown_done(self, node: str) -> None:
        power.lose_power(self, node)

    def container_started(self, node: str, container: str) -> None:
        self.marks.add(node)
        processes.on_container_started(self, node, container)
        control_plane.on_component_started(self, node, container)

    def client_started(self, pod: Pod, container: str, asks: Asking) -> None:
        clients.add_client(self, pod, container, asks)

    def looked_up(self, pod: Pod, words: tuple[str, ...]) -> ProgramResult | None:
        return self.sessions.looked_up(self, pod, words) if self.sessions is not None else None

    def played(
        self, pod: Pod, name: str, words: tuple[str, ...], begun: Instant, until: Instant
    ) -> ScriptResult | None:
        if self.sessions is None:
            return None
        return self.sessions.played(self, pod, name, words, begun, until)

    def container_ended(self, node: str, container: str) -> None:
        self.marks.add(node)
        control_plane.on_component_exited(self, node, container)
        processes.on_container_exited(self, node, container)

    def process_exits(self, node: str, process: str, cause: int) -> None:
        control_plane.stop_component(self, node, process, cause)

    def liveness_failed(self, node: str, container: str, text: str) -> None:
        apiserver_liveness.fail_liveness_probe(self, node, container, text)

    def set_load(
        self, route: str, rps: int, shape: str = "", over: Duration = 0, keeps: bool = False
    ) -> None:
        """Set the rate of user requests to a route, either immediately or following a load pattern."""
        self.traffic.set_load(self, route, rps, shape, over, keeps)

    def metrics_api(self) -> MetricsApi:
        return MetricsApi(self)

    def aggregated(self, path: str) -> dict[str, Any] | Refused | None:
        return api.serve_metrics_path(self, path)

    def watch_connected(self, watch: Watch) -> None:
        self.marks.add(watch.name)
        if watch.name in self.machines:
            processes.on_watch_connected(self, watch.name)
            if watch.name in self.kubelets.state.kubelets:
                kubelet.on_connected(self, watch.name)
            self.heartbeats.review_one(self, watch.name)

    def watch_lost(self, watch: Watch) -> None:
        self.marks.add(watch.name)
        if watch.name in self.machines:
            solver.freeze_proxy_cache(self, watch.name)
            kubelet.on_disconnected(self, watch.name)

    def heard(self, watch: Watch, changes: list[Change]) -> None:
        if watch.name == manager.PROCESS:
            self.manager.heard(self, changes)
            self.heartbeats.heard(self, changes)
        elif watch.name == scheduler.PROCESS:
            self.scheduler.heard(self, changes)
        else:
            kubelet.on_watch_events(self, watch.name, changes)
            are_routed = [each.kind in watches.ROUTING_KINDS for each in changes]
            if False in are_routed:
                self.marks.add(watch.name)
            if True in are_routed:
                solver.schedule_proxy_sync(self, watch.name)

    def relisted(self, watch: Watch) -> None:
        if watch.name == manager.PROCESS:
            self.manager.relist(self)
        elif watch.name == scheduler.PROCESS:
            self.scheduler.relisted(self)
        else:
            self.marks.add(watch.name)
            kubelet.on_relist(self, watch.name)
            solver.schedule_proxy_sync(self, watch.name)

    def lease_won(self, lease: str, holder: str) -> None:
        part = self.manager if lease == manager.PROCESS else self.scheduler
        part.start(self, holder)

    def lease_lost(self, lease: str, holder: str) -> None:
        part = self.manager if lease == manager.PROCESS else self.scheduler
        part.stop(self)

    def _applied(self, member: str, index: int, term: int, data: Any, now: Instant) -> None:
        self.api.applied(self, member, index, term, data if isinstance(data, int) else None)

    def _restored(self, member: str, index: int, term: int, now: Instant) -> None:
        self.api.applied(self, member, index, term, None)

    def _member_changed(self, member: str, role: Role, term: int, now: Instant) -> None:
        self.leadership.member_changed(self, member, role, term)


CONSENSUS_PURPOSES = (
    "consensus/deliver",
    "consensus/forget",
    "consensus/propose",
    "consensus/settle",
    "consensus/stand",
    "consensus/synced",
    "consensus/tick",
)


def _weakly(world: World, method: Callable[..., None]) -> Callable[..., None]:
    """Return a call of a world's own method for a part of that world to keep.

    A part that held its world would make a cycle, and hosts run without the garbage collector: a
    world that is dropped has to be freed by that alone.
    """
    held = ref(world)

    def call(*args: Any) -> None:
        found = held()
        assert found is not None, "a part outlived its world"
        method(found, *args)

    return call


def _marked(handler: Callable[..., None]) -> Callable[[World, Event], None]:
    """Note on which machine a kubelet's timer is due: what really runs there may change."""

    def handle(world: World, event: Event) -> None:
        world.marks.add(event.subject)
        handler(world, event)

    return handle


def _marked_reply(reply: Callable[..., None]) -> Callable[..., None]:
    def take(world: World, node: str, data: Any, results: Any) -> None:
        world.marks.add(node)
        reply(world, node, data, results)

    return take


def _consensus_event(world: World, event: Event) -> None:
    world.consensus.handle(event)
