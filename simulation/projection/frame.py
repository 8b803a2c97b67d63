"""Frames: the complete visible state of a lab, and the deltas between reads.

A FrameFolder turns one lab into frames. It never changes the lab and can be recreated at any time, because
everything comes from the lab, except for pod slots, which are assigned in order of creation. Each read
covers only what changed since the previous one, and gives the same result as a full read.
"""

from collections.abc import Callable, Collection
from copy import deepcopy
from itertools import islice
from typing import Any

from simulation.kernel.reasons import Refused
from simulation.kube.faults.lost_nodes import find_lost_nodes
from simulation.kube.objects.node import Node
from simulation.kube.store.indexes import PODS_BY_NODE
from simulation.kube.world import World
from simulation.lab.commands.files import file_version
from simulation.lab.lab import Lab
from simulation.lab.setup import initial_world
from simulation.machines.machine import WORKER
from simulation.projection import rows, servers
from simulation.projection.autoscalers import autoscaler_rows
from simulation.projection.capacity import disk_rows, scaling_rows
from simulation.projection.deltas import Delta, Rows, Tables, compute_delta, update_rows
from simulation.projection.dirty_set import DirtySet, DirtyTracker
from simulation.projection.doors import DoorTable
from simulation.projection.fault_clocks import clocks_row
from simulation.projection.guesses import GuessTable
from simulation.projection.harms import HarmTables
from simulation.projection.history import History
from simulation.projection.limits import DETAILED_WORKERS_MAX
from simulation.projection.lost_nodes import LostNodeTable
from simulation.projection.outages import OutageTables
from simulation.projection.piles import pile_rows
from simulation.projection.pods import PodTable
from simulation.projection.protections import ProtectionTable
from simulation.projection.proxies import ProxyTable
from simulation.projection.quorum import QuorumTable
from simulation.projection.story import StoryTable
from simulation.projection.tiles import TileTable
from simulation.projection.topics import OptionalTables
from simulation.terminal.hosts.workstation import list_home

TableReader = Callable[[World], Rows]

WORKLOAD_KINDS = ("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet")
INGRESS_KINDS = ("Ingress", "IngressClass", "Secret")
"""The kinds that Ingress rows depend on: the Ingress, its class and its TLS Secrets."""
CAUSE_TABLES = ("door", "guess", "harm", "obstacle", "outage", "pile", "problem", "protection")
"""Tables that reveal a problem's cause. They're hidden in protected homework and in On call."""


def is_large(world: World) -> bool:
    """Return whether a lab's frames have a tile for each worker instead of all the pods."""
    workers = (each for each in world.machines.values() if each.role == WORKER)
    return any(islice(workers, DETAILED_WORKERS_MAX, None))


class FrameFolder:
    """Projects a lab into tables, and reports what changed since the previous read."""

    def __init__(self, lab: Lab, history: History | None = None) -> None:
        self.lab = lab
        self.history = history or History()
        """Samples from earlier reads. A restored lab continues its recorded history."""
        self._tables: Tables = {}
        self._tracker = DirtyTracker()
        self._cache: Tables = {}
        """Cached tables, which are only rebuilt where something changed."""
        self._pods, self._tiles = PodTable(), TileTable()
        self._doors, self._protections = DoorTable(), ProtectionTable()
        self._quorum, self._optional = QuorumTable(), OptionalTables()
        self._lost, self._harms, self._outages = LostNodeTable(), HarmTables(), OutageTables()
        self._proxies, self._guesses = ProxyTable(), GuessTable()
        self._is_detailed = True
        self._story = StoryTable(self.history)
        self._files: dict[str, tuple[str, dict[str, Any]]] = {}
        """Each file's text and row at the last read."""
        self._last_message_id = 0
        self._read_version = (-1, -1)
        """The lab's move count and next ledger ID at the last delta. (-1, -1) forces a new read."""

    def fork(self, lab: Lab) -> FrameFolder:
        """Return a folder that carries on in a copy of the lab. Pods keep their slots, and the story its lines."""
        fork = FrameFolder(lab)
        fork.history, fork._story, fork._pods = deepcopy((self.history, self._story, self._pods))
        fork._tables = self._tables
        fork.subscribe(self._optional.topics)
        return fork

    def subscribe(self, topics: Collection[str]) -> None:
        """Include exactly these topics' tables from the next read on, even if the lab doesn't change."""
        if self._optional.topics != frozenset(topics):
            self._optional.subscribe(topics)
            self._read_version = (-1, -1)

    def snapshot(self) -> Tables:
        """Return all current tables."""
        self._tables = self._read()
        self.history.record_sample(self.lab.now, self._tables)
        return self._tables

    def delta(self) -> tuple[Delta, list[list[Any]]]:
        """Return the changes and the messages sent since the last read."""
        if self._is_unchanged():
            return [], []
        before, messages = self._tables, self._messages()
        return compute_delta(before, self.snapshot()), messages

    def _is_unchanged(self) -> bool:
        """Return whether the last read is still current: no event, command or timed refresh has happened since."""
        world = self.lab.world
        version = (world.moves, world.ledger.next_id)
        is_same = (
            version == self._read_version
            and bool(self._tables)
            and not self._optional.is_due(world.now)
        )
        self._read_version = version
        return is_same

    def _messages(self) -> list[list[Any]]:
        messages = self.lab.world.consensus.messages_since(self._last_message_id)
        if messages:
            self._last_message_id = messages[-1][0]
        return [list(each) for each in messages]

    def _file_rows(self, texts: dict[str, str]) -> Rows:
        """Return each file's size and version. Only the files that changed are hashed."""
        cached = {name: each for name, each in self._files.items() if each[0] == texts.get(name)}
        for name, text in texts.items():
            if name not in cached:
                cached[name] = text, {"bytes": len(text.encode()), "version": file_version(text)}
        self._files = cached
        return {name: cached[name][1] for name in texts}

    def _read(self) -> Tables:
        """Return the tables that the page shows now.

        Empty ones are left out, as are causes that a learner must find.
        """
        world, genesis = self.lab.world, self.lab.genesis
        world.traffic.update_totals(world)
        is_detailed = not is_large(world)
        if is_detailed != self._is_detailed:
            self._switch_mode(is_detailed)
        links, faults = rows.link_rows(world), find_lost_nodes(world)
        dirty = self._tracker.collect(world, links, faults, is_detailed)
        services = self._cached("service", dirty, ("EndpointSlice", "Service"), self._services)
        tables: Tables = {
            "machine": self._machines(dirty),
            "node": self._nodes(dirty),
            "member": rows.member_rows(world),
            "office": rows.leader_rows(world),
            "workload": self._cached("workload", dirty, WORKLOAD_KINDS, rows.workload_rows),
            "service": services,
            "ingress": self._cached("ingress", dirty, INGRESS_KINDS, rows.ingress_rows),
            "proxy": self._proxies.read(world, dirty),
            "route": self._proxies.mark_routes(world, rows.route_rows(world, is_detailed)),
            "client": rows.client_rows(world),
            "autoscaler": autoscaler_rows(world),
            "disk": disk_rows(world) if is_detailed else {},
            "scaling": scaling_rows(world, is_detailed),
            "totals": {"users": rows.totals_row(world)},
            "link": links,
            "story": self._story.read(world.ledger),
            "settings": {
                "lab": rows.settings_row(
                    world, genesis.scenario, genesis.seed, initial_world.OPENS_AT
                )
            },
        }
        texts = list_home(world)
        if texts:
            # File names for tab completion. The page requests their content separately.
            tables["file"] = self._file_rows(texts)
        if is_detailed:
            tables["pod"] = self._pods.read(world, dirty, services)
            tables["door"] = self._doors.read(world, dirty)
            tables["protection"] = self._protections.read(world, dirty)
        else:
            self._tiles.read(world, dirty)
            tables["pod"], tables["tile"] = self._tiles.unhealthy_rows, self._tiles.tiles
            tables["census"] = self._tiles.census()
        tables["lost"] = self._lost.read(world, dirty, faults, tables["node"])
        tables |= self._outages.read(world)
        if world.servers():
            del tables["office"]
            tables |= servers.server_tables(world, tables.get("file", {}))
            tables["settings"]["lab"]["kind"] = "servers"
        else:
            tables["quorum"] = self._quorum.read(world, tables)
            tables["pile"] = pile_rows(world)
            tables["guess"] = self._guesses.read(world, dirty, links)
            tables |= self._harms.read(world, tables["lost"]) | self._optional.read(world, dirty)
        clocks = clocks_row(world)
        if clocks is not None:
            tables["clocks"] = {"fault": clocks}
        hidden_tables = (
            CAUSE_TABLES if world.is_on_call or world.sessions.state.is_protected is True else ()
        )
        return {
            name: table for name, table in tables.items() if table and name not in hidden_tables
        }

    def _switch_mode(self, is_detailed: bool) -> None:
        """Drop the caches when the lab switches between a row per pod and a tile per node."""
        self._is_detailed = is_detailed
        self._tracker = DirtyTracker()
        self._cache = {}
        self._pods, self._tiles = PodTable(), TileTable()
        self._doors, self._protections = DoorTable(), ProtectionTable()

    def node_details(self, name: str) -> Tables:
        """Return the full details of one node, which a large lab's tables leave out."""
        world = self.lab.world
        machine, node = world.machines.get(name), world.store.get(Node, name)
        if machine is None and node is None:
            raise Refused("machine-unknown", node=name)
        pods = [key for key, _ in world.store.by(PODS_BY_NODE, name)]
        source = self._tables.get("pod", {}) if self._is_detailed else {}
        return {
            "machine": {name: rows.machine_row(world, machine)} if machine is not None else {},
            "node": {name: rows.node_row(world, node)} if node is not None else {},
            "pod": {
                key: row
                for key in pods
                if (row := source.get(key) or self._tiles.row(world, key)) is not None
            },
        }

    def _services(self, world: World) -> Rows:
        return rows.service_rows(world, self._is_detailed)

    def _cached(
        self, table: str, dirty: DirtySet, kinds: tuple[str, ...], read: TableReader
    ) -> Rows:
        """Return a cached table that depends only on some kinds, rebuilding it if any of their objects changed."""
        if dirty.affects_kinds(*kinds):
            self._cache[table] = read(self.lab.world)
        return self._cache[table]

    def _machines(self, dirty: DirtySet) -> Rows:
        world, cached = self.lab.world, self._cache.get("machine", {})
        names = [*cached, *world.machines] if dirty.is_all else dirty.machines
        updated_rows = {
            name: rows.machine_row(world, world.machines[name], self._is_detailed)
            if name in world.machines
            else None
            for name in names
        }
        self._cache["machine"] = update_rows(cached, updated_rows)
        return self._cache["machine"]

    def _nodes(self, dirty: DirtySet) -> Rows:
        world, cached = self.lab.world, self._cache.get("node", {})
        names = [*cached, *world.store.keys(Node)] if dirty.is_all else dirty.nodes
        nodes = {name: world.store.get(Node, name) for name in names}
        updated_rows = {
            name: rows.node_row(world, node) if node is not None else None
            for name, node in nodes.items()
        }
        for name in dirty.node_timers:
            if name not in updated_rows and name in cached:
                updated_rows[name] = {**cached[name], **rows.node_timer_fields(world, name)}
        self._cache["node"] = update_rows(cached, updated_rows)
        return self._cache["node"]
