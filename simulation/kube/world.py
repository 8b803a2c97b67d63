"""The world: all components of a lab, wired together.

The world creates the components and routes notifications between them: physical changes to the components
that they affect, store changes to watches, and watch events to processes. It makes no decisions itself. Only
code outside kube/ may refer to it; components see it through their own protocols (see `cluster.py`).
"""

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, Self
from weakref import ref

import msgspec

from simulation.containers import engine, server_fill, virtual_machines
from simulation.containers.apps.protocol import (
    AppRequest,
    AppResponse,
    Call,
    Changes,
    Connect,
    FailureLog,
    PollingRequest,
)
from simulation.containers.docker_shell import DockerShell
from simulation.containers.images.catalog import ImageCatalog
from simulation.kernel.calendar import Calendar
from simulation.kernel.change_tracker import ChangeTracker
from simulation.kernel.dice import Dice
from simulation.kernel.timeline import Event, Timeline
from simulation.kernel.units import Duration, Instant
from simulation.kube import controllers, system_logs
from simulation.kube.api import health, kubernetes_service, reads, server, watches
from simulation.kube.api.health import ServerHealth
from simulation.kube.api.history import VirtualHistory
from simulation.kube.api.registry import custom_resources
from simulation.kube.api.server import Api
from simulation.kube.api.watches import Watch, Watches
from simulation.kube.autoscaler import scan, triggers
from simulation.kube.cluster import Cluster
from simulation.kube.controllers import leases
from simulation.kube.controllers.framework import heartbeats, leader_election, manager
from simulation.kube.controllers.framework.heartbeats import Heartbeats
from simulation.kube.controllers.framework.leader_election import LeaderElection
from simulation.kube.controllers.framework.manager import ControllerManager
from simulation.kube.etcd import leadership
from simulation.kube.etcd.group import RaftGroup
from simulation.kube.etcd.leadership import LeadershipObserver
from simulation.kube.faults import control_plane, impact, outages, power, processes
from simulation.kube.faults.declaration import FaultDeclaration
from simulation.kube.faults.membership import Members
from simulation.kube.faults.recorder import record_fault
from simulation.kube.faults.timers import FAULT_HANDLERS
from simulation.kube.kubelet import (
    apiserver_liveness,
    app_events,
    component_logs,
    descriptions,
    eviction,
    kubelet,
    load_memory,
    script_events,
    timer_handlers,
)
from simulation.kube.kubelet.checkpoint import compact_kubelet_state, restore_kubelet_state
from simulation.kube.kubelet.command_runner import CommandRunner, ContainerAccess
from simulation.kube.kubelet.logs import get_container_logs
from simulation.kube.kubelet.pod_state import ContainerRun, KubeletState, PodRun
from simulation.kube.kubelet.programs import apps, scripts
from simulation.kube.kubelet.state import Kubelets
from simulation.kube.kubelet.volumes import filesystem
from simulation.kube.network import policies, responses, service_colors, stale_endpoints
from simulation.kube.network.checkpoint import (
    PackedProxyCaches,
    pack_proxy_caches,
    unpack_proxy_caches,
)
from simulation.kube.network.dns import public_hosts
from simulation.kube.network.envoy import controller as envoy_gateway
from simulation.kube.network.hops import Request, Trace
from simulation.kube.network.ingress.ingresses import CONTROLLER_CONFIG_MAP
from simulation.kube.network.metrics import api
from simulation.kube.network.metrics.server import MetricsApi
from simulation.kube.network.routes import Traffic
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.network.traffic import callers, clients, in_flight, solver
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.scheduler import scheduler
from simulation.kube.scheduler.scheduler import Scheduler
from simulation.kube.shutdown_log import ShutdownLog
from simulation.kube.store.events import EventLog
from simulation.kube.store.store import Change, Store, compact_for_checkpoint
from simulation.kube.store.writes import Refused
from simulation.kube.world_state import WorldState
from simulation.machines.engine_state import Container, LogLine
from simulation.machines.links import Links
from simulation.machines.machine import Machine, Process, process_key
from simulation.raft.roles import Role


class World(Cluster):
    """One lab's components, and the callbacks that connect them."""

    def __init__(self, dice: Dice, calendar: Calendar, state: WorldState) -> None:
        self.state = state
        self.dice = dice
        self.calendar = calendar
        self.now = state.now
        self.settings = state.settings
        self.timeline = Timeline(state.timeline)
        self.machines = state.machines
        self.removed = state.removed
        self.zones_off = state.zones_off
        self.workers_made = state.workers_made
        self.links = Links(dice, state.links)
        self.outside = state.outside
        self.images = ImageCatalog(dice, state.outside)
        self.docker_scripts = state.docker_scripts or {}
        self.docker_shell: Callable[[Self, Machine, Container], DockerShell] | None = None
        """Opens a shell in a Docker container. The terminal sets it."""
        self.store = Store(state.store)
        self.kinds = custom_resources.custom_kinds(self.store)
        """The kinds that this lab's CustomResourceDefinitions define."""
        self.consensus = RaftGroup(
            self.timeline,
            dice,
            self.links,
            _weakly(self, World._on_applied),
            on_restore=_weakly(self, World._on_restored),
            on_change=_weakly(self, World._on_member_changed),
            state=state.consensus,
            tick=self.settings.raft_tick,
        )
        self.api = Api(state.api, self.consensus, state.leadership)
        self.server_health = ServerHealth(state.server_health)
        self.watches = Watches(state.watches)
        self.virtual_histories: dict[str, VirtualHistory] = {}
        """Change histories that serve real clients' watches of virtual kinds. They aren't checkpointed."""
        self.records_commands = True
        """Whether kubectl leaves a change cause and a field manager. It's off during a task's setup, and isn't saved."""
        self.manager = ControllerManager(controllers.RECONCILERS, state.manager)
        self.scheduler = Scheduler(state.scheduler)
        restore_kubelet_state(state.kubelets, self.store)
        self.kubelets = Kubelets(state.kubelets)
        self.heartbeats = Heartbeats(state.heartbeats)
        self.leader_election = LeaderElection(state.leader_election)
        state.traffic.frozen.update(unpack_proxy_caches(state.packed_proxy_caches))
        state.packed_proxy_caches = PackedProxyCaches()
        self.traffic = Traffic(state.traffic)
        self.leadership = LeadershipObserver(state.leadership)
        self.members = Members(state.members)
        self.autoscaler = state.autoscaler or None
        self.ledger = state.ledger
        self.events = EventLog(state.events)
        self.quota = state.quota
        self.last_fault = state.last_fault
        self.aftermath = state.aftermath
        self.outages = state.outages or None
        """None until the lab opens."""
        self.fault_declarations: dict[str, FaultDeclaration] = {}
        self.marks = ChangeTracker()
        self.moves = 0
        """Incremented for every event and command, so that readers can detect changes."""
        self.runner: CommandRunner[Self] | None = None
        """Runs containers' commands. The lab sets it once the initial objects exist."""
        self.observers: list[Callable[[Change], None]] = []
        self.traffic_observers: list[Callable[[], None]] = []
        self.handlers: dict[str, Callable[[Self, Event], None]] = {
            **server.HANDLERS,
            **FAULT_HANDLERS,
            **heartbeats.HANDLERS,
            **leadership.HANDLERS,
            **{
                purpose: _marking_timer(handler)
                for purpose, handler in timer_handlers.HANDLERS.items()
            },
            **kubernetes_service.HANDLERS,
            **manager.HANDLERS,
            **leader_election.HANDLERS,
            **watches.HANDLERS,
            **scheduler.HANDLERS,
            **scan.HANDLERS,
            **health.HANDLERS,
            **solver.HANDLERS,
            **envoy_gateway.HANDLERS,
            **public_hosts.HANDLERS,
            **engine.HANDLERS,
            **server_fill.HANDLERS,
            **virtual_machines.HANDLERS,
            **dict.fromkeys(CONSENSUS_PURPOSES, _consensus_event),
        }
        self.replies: dict[str, Callable[..., None]] = {
            **{purpose: _marking_reply(reply) for purpose, reply in kubelet.REPLIES.items()},
            **manager.REPLIES,
            **scheduler.REPLIES,
            **envoy_gateway.REPLIES,
            "api/ignored": lambda world, subject, data, results: None,
        }

    @property
    def is_on_call(self) -> bool:
        """Whether commands print only what a real cluster would. Always false without a terminal."""
        return False

    def snapshot(self) -> WorldState:
        """Bring the stored state up to date and return it. It is shared with the world, not copied."""
        state = self.state
        state.now, state.last_fault = self.now, self.last_fault
        state.aftermath, state.workers_made = self.aftermath, self.workers_made
        state.docker_scripts = self.docker_scripts or msgspec.UNSET
        state.outages = self.outages or msgspec.UNSET
        state.autoscaler = self.autoscaler or msgspec.UNSET
        state.timeline = self.timeline.events()
        state.consensus = self.consensus.state
        state.events = self.events.snapshot(self.now)
        state.scheduler = self.scheduler.state
        state.leader_election = self.leader_election.state
        state.watches = self.watches.snapshot()
        self.store.keep_changes_since(self.watches.oldest_seen_version())
        return state

    def checkpoint(self) -> WorldState:
        """Return the state to save in a checkpoint, with shared data stored only once."""
        state = self.snapshot()
        return msgspec.structs.replace(
            state,
            store=compact_for_checkpoint(state.store),
            kubelets=compact_kubelet_state(state.kubelets, self.store),
            traffic=msgspec.structs.replace(state.traffic, frozen={}),
            packed_proxy_caches=pack_proxy_caches(state.traffic.frozen),
        )

    # --- queries that one component makes about another

    def has_quorum(self) -> bool:
        return any(map(self.api.can_write_from, self.control_plane()))

    def controller_manager(self) -> str:
        return self.manager.state.holder

    def can_renew_lease(self, node: str) -> bool:
        if not self.kubelets.is_alive(self, node):
            return False
        watch = self.watches.state.watches.get(node)
        return watch is not None and bool(watch.server) and self.api.can_write_from(watch.server)

    def lookup(self, kind: str, key: str) -> AnyObject | None:
        return reads.lookup_by_key(self, kind, key)

    def is_replaying_old_engine(self) -> bool:
        """Return whether this moment first ran on an engine before 13."""
        return self.now < self.heartbeats.state.drifts_after

    def lookup_virtual(self, kind: str, key: str, verb: str) -> AnyObject | None:
        return reads.lookup_virtual(self, kind, key, verb)

    def compute_leases(self) -> list[AnyObject]:
        return leases.compute_leases(self, self.heartbeats, self.leader_election)

    def container_log(
        self, server: str, pod: Pod, name: str, previous: bool = False, since: Instant = 0
    ) -> list[LogLine] | Refused:
        return get_container_logs(self, server, pod, name, previous, since)

    def is_kubelet_working(self, node: str) -> bool:
        return self.kubelets.can_manage_containers(self, node)

    def liveness_failure_time(self, node: str, container: str, since: Instant) -> Instant | None:
        return apiserver_liveness.liveness_failure_time(self, node, container, since)

    def requests_served(self, pod: str) -> list[tuple[str, int]]:
        return self.traffic.requests_served(pod)

    def has_traffic(self, pod: str) -> bool:
        return bool(self.traffic.state.load.get(pod))

    # --- notifications from one component to others

    def fault(self, key: str, subject: str, **params: str | int) -> int:
        return record_fault(self, key, subject, params)

    def add_to_ledger(
        self, key: str, subject: str, /, causes: tuple[int, ...] = (), **params: str | int
    ) -> int:
        entry_id = super().add_to_ledger(key, subject, causes, **params)
        system_logs.on_story(self, self.ledger.entries[entry_id].reason)
        return entry_id

    def log(self, node: str, pod: str, lines: Sequence[str], topic: str = "") -> None:
        component_logs.write_log(self, node, pod, lines, topic)

    def queue_node(self, node: str, causes: tuple[int, ...]) -> None:
        self.manager.queue(self, heartbeats.CONTROLLER, node, causes)

    def on_commit(self, change: Change) -> None:
        """Notify the components that see a committed change directly, without a watch."""
        if self.kubelets.old_scripts:
            script_events.adopt_old_scripts(self)
        if change.kind == "Pod":
            self.traffic.pod_changed(change.key)
            # No workload reports the eviction of a bare pod.
            if (
                self.outages
                and self.outages.missing
                and change.new_or_old.metadata.deletion_timestamp
            ):
                outages.update_log(self, self.outages)
        else:
            self._on_non_pod_commit(change)
        if change.kind == "EndpointSlice":
            stale_endpoints.on_slice_changed(self, change)
        if policies.affects_filtering(self, change):
            self.traffic_changed()
        descriptions.on_commit(self, change)
        envoy_gateway.on_commit(self, change)
        system_logs.on_commit(self, change)
        triggers.on_commit(self, change)
        for observer in self.observers:
            observer(change)

    def _on_non_pod_commit(self, change: Change) -> None:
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
        if self.outages and change.kind in ("Deployment", "Node", "StatefulSet"):
            outages.update_log(self, self.outages)
        kubernetes_service.on_change(self, change)
        service_colors.on_service_changed(self, change)

    def reality_changed(self, cause: int = 0, before_ticks: bool = False) -> None:
        """Pass a change in power, processes or links on to etcd, the watches and the traffic."""
        if self.control_plane():
            self.consensus.on_links_changed(self.now, before_ticks=before_ticks)
            self.leadership.check_leadership(self)
            system_logs.log_etcd(self)
            self.watches.on_connections_changed(self)
            self._review_control_plane(cause)
        self.traffic_changed(cause)

    def _review_control_plane(self, cause: int = 0) -> None:
        """Update everything that depends on whether the control plane can commit writes."""
        has_quorum = self.has_quorum()
        if self.traffic.state.had_quorum != has_quorum:
            self.traffic.state.had_quorum = has_quorum
            self.leadership.record_quorum_change(self, has_quorum, cause)
        self.server_health.check_etcd_connections(self, cause)
        self.heartbeats.recheck_leases(self, cause)
        self.leader_election.recheck_leases(self, cause)
        triggers.schedule_scan(self)
        if self.outages:
            outages.record_lost_workers(self, self.outages, cause)

    def cables_changed(self, cause: int, before_ticks: bool = False) -> None:
        self.api.resume_held_messages(self)
        self.reality_changed(cause, before_ticks)

    def on_leader_elected(self) -> None:
        self.watches.on_connections_changed(self)
        if not self.links.are_healthy() and not self.is_replaying_old_engine():
            self.leader_election.recheck_leases(self)

    def on_server_ready(self) -> None:
        self.watches.on_connections_changed(self)

    def on_server_lost(self, server: str) -> None:
        self.watches.on_server_lost(self, server)

    def on_writability_changed(self) -> None:
        self._review_control_plane()
        self.traffic_changed()

    def traffic_changed(self, cause: int = 0) -> None:
        self.traffic.changed(self)
        script_events.on_network_changed(self)
        envoy_gateway.schedule_sync(self)

    def on_listening_changed(self, pod: str) -> None:
        if listener := self.store.get(Pod, pod):
            self.marks.add(listener.spec.node_name)
        script_events.on_network_changed(self)
        self.traffic.on_listening_changed(self, pod)
        if pod.startswith(envoy_gateway.NAMESPACE_PREFIX):
            envoy_gateway.schedule_sync(self)

    def open_ports(self, pod: Pod, container: str, ports: tuple[int, ...]) -> None:
        self.marks.add(pod.spec.node_name)
        app_events.open_ports(self, pod, container, ports)

    def calls_stale_endpoints(self, process: str) -> bool:
        client = self.traffic.state.clients.get(process)
        if client is None:
            return False
        stale = self.traffic.state.stale or {}
        # A client without a Service may reach any stale endpoint through an Ingress.
        return client.service in stale if client.service else bool(stale)

    def close_ports(self, process: Process) -> None:
        if not self.traffic.state.skips_shutdown_race:
            process.ports = ()
            in_flight.drop_requests(self, process.owner_name)
            self.on_listening_changed(process.owner_name)

    def shutdown_log(self) -> ShutdownLog:
        """Return the shutdown log, which is created on first use."""
        state = self.traffic.state
        state.shutdowns = state.shutdowns or ShutdownLog()
        return state.shutdowns

    def on_endpoints_removed(self) -> None:
        script_events.on_network_changed(self)
        self.traffic.schedule_solve(self)
        envoy_gateway.schedule_sync(self)

    def machines_routing_traffic(self) -> set[str]:
        return solver.machines_routing_traffic(self)

    def serve_from_pod(self, pod: Pod, request: AppRequest, connect: Connect) -> AppResponse | None:
        return apps.serve_from_pod(self, pod, request, connect)

    def serves_plain_http(self, pod: Pod, port: int) -> bool:
        return apps.serves_plain_http(self, pod, port)

    def send_from_pod(self, pod: Pod, request: Request) -> Trace:
        return trace_from_pod(self, pod, request)

    def connect_from(self, pod: Pod, allow_side_effects: bool = False) -> Connect:
        if allow_side_effects:
            return partial(responses.send_call, self, pod)
        return callers.connect_from(self, pod)

    def on_app_started(self, pod: Pod, container: str) -> None:
        app_events.on_app_started(self, pod, container)
        callers.add_caller(self, pod, container)

    def dependencies_of(self, pod: Pod, container: str) -> list[Call]:
        return app_events.list_dependencies(self, pod, container)

    def on_request_served(self, pod: Pod, port: int, changes: Changes) -> None:
        self.marks.add(pod.spec.node_name)
        app_events.on_request_served(self, pod, port, changes)

    def check_dependencies(self, pod: Pod, container: str, connect: Connect) -> None:
        self.marks.add(pod.spec.node_name)
        app_events.check_dependencies(self, pod, container, connect)

    def log_failures(self, pod: Pod, container: str, failures: list[FailureLog]) -> None:
        app_events.log_failures(self, pod, container, failures)

    def set_load_memory(self, amounts: dict[str, int]) -> None:
        load_memory.set_load_memory(self, amounts)

    def on_traffic_solved(self) -> None:
        impact.update_impact(self)
        if self.outages:
            outages.update_log(self, self.outages)
        for observer in self.traffic_observers:
            observer()

    def on_usage_increased(self, node: str, owner: str = "") -> None:
        eviction.on_usage_increased(self, node, owner)

    def on_shutdown_complete(self, node: str) -> None:
        power.finish_shutdown(self, node)

    def on_container_started(self, node: str, container: str) -> None:
        self.marks.add(node)
        processes.on_container_started(self, node, container)
        control_plane.on_component_started(self, node, container)
        if container == "etcd":
            system_logs.log_etcd(self)

    def on_client_changed(self, pod: Pod, container: str, request: PollingRequest | None) -> None:
        self.traffic.update_totals(self)
        if request is None:
            self.traffic.state.clients.pop(process_key(pod.metadata.uid, container), None)
        else:
            clients.add_client(self, pod, container, request)
        self.traffic.changed(self)

    def enter_container(
        self: Self, pod: Pod, name: str, allow_side_effects: bool
    ) -> ContainerAccess:
        assert self.runner is not None, "the lab has no terminal yet"
        return self.runner.enter_container(self, pod, name, allow_side_effects)

    def pending_files(
        self, kubelet: KubeletState, run: PodRun, each: ContainerRun
    ) -> dict[str, str]:
        return scripts.pending_files(self, kubelet, run, each)

    def enter_docker_container(self: Self, machine: Machine, container: Container) -> DockerShell:
        assert self.docker_shell is not None, "the lab has no terminal yet"
        return self.docker_shell(self, machine, container)

    def on_container_exited(self, node: str, container: str) -> None:
        self.marks.add(node)
        control_plane.on_component_exited(self, node, container)
        processes.on_container_exited(self, node, container)

    def on_component_exit(self, node: str, process: str, cause: int) -> None:
        control_plane.stop_component(self, node, process, cause)

    def on_liveness_failed(self, node: str, container: str, text: str) -> None:
        apiserver_liveness.fail_liveness_probe(self, node, container, text)

    def set_load(
        self, route: str, rps: int, shape: str = "", over: Duration = 0, keeps: bool = False
    ) -> None:
        """Set the rate of user requests to a route, either immediately or following a load pattern."""
        self.traffic.set_load(self, route, rps, shape, over, keeps)

    def metrics_api(self) -> MetricsApi:
        return MetricsApi(self)

    def serve_aggregated_api(self, path: str) -> dict[str, Any] | Refused | None:
        return api.serve_metrics_path(self, path)

    def on_watch_connected(self, watch: Watch) -> None:
        self.marks.add(watch.name)
        if watch.name in self.machines:
            processes.on_watch_connected(self, watch.name)
            if watch.name in self.kubelets.state.kubelets:
                kubelet.on_connected(self, watch.name)
            self.heartbeats.recheck_lease(self, watch.name)
            envoy_gateway.schedule_sync(self)

    def on_watch_lost(self, watch: Watch) -> None:
        self.marks.add(watch.name)
        if watch.name in self.machines:
            solver.freeze_proxy_cache(self, watch.name)
            kubelet.on_disconnected(self, watch.name)
            system_logs.on_watch_lost(self, watch.name)

    def on_watch_events(self, watch: Watch, changes: list[Change]) -> None:
        if watch.name == manager.PROCESS:
            self.manager.on_watch_events(self, changes)
            self.heartbeats.on_watch_events(self, changes)
        elif watch.name == scheduler.PROCESS:
            self.scheduler.on_watch_events(self, changes)
        else:
            kubelet.on_watch_events(self, watch.name, changes)
            is_routing_change = [each.kind in watches.ROUTING_KINDS for each in changes]
            if not all(is_routing_change):
                self.marks.add(watch.name)
            if any(is_routing_change):
                script_events.on_network_changed(self)
            if any(is_routing_change) or any(e.key == CONTROLLER_CONFIG_MAP for e in changes):
                solver.schedule_proxy_sync(self, watch.name)

    def on_relist(self, watch: Watch) -> None:
        if watch.name == manager.PROCESS:
            self.manager.relist(self)
        elif watch.name == scheduler.PROCESS:
            self.scheduler.relist(self)
        else:
            self.marks.add(watch.name)
            kubelet.on_relist(self, watch.name)
            solver.schedule_proxy_sync(self, watch.name)

    def on_started_leading(self, lease: str, holder: str) -> None:
        component = self.manager if lease == manager.PROCESS else self.scheduler
        component.start(self, holder)
        triggers.schedule_scan(self)

    def on_stopped_leading(self, lease: str, holder: str) -> None:
        component = self.manager if lease == manager.PROCESS else self.scheduler
        component.stop(self)

    def _on_applied(self, member: str, index: int, term: int, data: Any, now: Instant) -> None:
        self.api.on_entry_applied(
            self, member, index, term, data if isinstance(data, int) else None
        )
        if not isinstance(data, int):
            # Followers learn of a new leader from its empty entry.
            system_logs.log_etcd(self)
        if member in self.api.state.servers:
            self.watches.schedule_delivery(self, member)

    def _on_restored(self, member: str, index: int, term: int, now: Instant) -> None:
        self._on_applied(member, index, term, None, now)

    def _on_member_changed(self, member: str, role: Role, term: int, now: Instant) -> None:
        self.leadership.on_member_changed(self, member, role, term)
        system_logs.log_etcd(self)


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
    """Bind a world's method through a weak reference, so that a component can keep it.

    A component that held its world would create a reference cycle. Hosts run without the garbage
    collector, so reference counting alone has to free a world.
    """
    world_ref = ref(world)

    def call(*args: Any) -> None:
        live_world = world_ref()
        assert live_world is not None, "a component outlived its world"
        method(live_world, *args)

    return call


def _marking_timer(handler: Callable[..., None]) -> Callable[[World, Event], None]:
    """Wrap a kubelet timer handler so that it marks its machine as changed."""

    def handle(world: World, event: Event) -> None:
        world.marks.add(event.subject)
        handler(world, event)

    return handle


def _marking_reply(reply: Callable[..., None]) -> Callable[..., None]:
    def handle(world: World, node: str, data: Any, results: Any) -> None:
        world.marks.add(node)
        reply(world, node, data, results)

    return handle


def _consensus_event(world: World, event: Event) -> None:
    world.consensus.handle(event)
