"""Divides the nodes' CPU among pods and their senders, and sets the CPU and memory that requests use.

The solver first lets each sender have all of a pod's CPU ceiling. That's the answer unless a pod or a node is
nearly full, and only then does it solve again with allowances.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from msgspec import UNSET

from simulation.kernel.units import MIB, SECOND, Bytes, MilliCpu
from simulation.kube.network.capacity import Share, cpu_ceiling, rps_per_core, share_node
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import BUSY_PERCENT, MilliRate, queue_delay
from simulation.kube.network.traffic.call_graph import FULL_SHARE, NO_BACKLOG, CallGraph
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.serving_container import server_of
from simulation.machines.cpu import spare_cpu
from simulation.machines.machine import Machine

CLIENTS, CALLS = " clients", " calls"
"""The senders besides routes. A route's name can't start with a space."""
MIN_ALLOWANCE: MilliRate = 100
"""Proxies divide an allowance among themselves, and a capacity of zero would mean that there's no limit."""

PodRates = dict[str, MilliRate]
Demand = dict[str, PodRates]
"""A request rate for each sender and pod."""


class Server(NamedTuple):
    """What a pod needs to serve requests."""

    node: str
    rps_per_core: int
    ceiling: MilliCpu
    idle_cpu: MilliCpu
    memory_per_request: Bytes


def list_served(cluster: NetworkCluster) -> Demand:
    """Return the requests that pods serve for the routes and the clients."""
    state = cluster.traffic.state
    served = {name: _add_up(route.rates.pods) for name, route in state.routes.items()}
    pairs = tuple(pair for client in state.clients.values() for pair in client.rates.pods)
    return served | {CLIENTS: _add_up(pairs)}


def _add_up(pairs: tuple[tuple[str, MilliRate], ...]) -> PodRates:
    rates = dict(pairs)
    if len(rates) < len(pairs):
        rates = dict.fromkeys(rates, 0)
        for pod, rate in pairs:
            rates[pod] += rate
    return rates


def find_crowded(cluster: NetworkCluster, node_load: Mapping[str, MilliCpu]) -> list[Machine]:
    """Return the machines that are so full that a pod may have to wait for its neighbors."""
    return [
        machine
        for name, machine in cluster.machines.items()
        if node_load.get(name, 0) * 100 > spare_cpu(machine) * BUSY_PERCENT
    ]


class CpuPlan:
    """What some demand needs of each pod and node, and what the pods on crowded nodes can get."""

    def __init__(
        self, cluster: NetworkCluster, demand: Demand, earlier: CpuPlan | None = None
    ) -> None:
        self.cluster, self.demand = cluster, demand
        self.servers: dict[str, Server] = earlier.servers if earlier else {}
        self.rates: PodRates = {}
        self.shared: list[str] = []
        """The pods with several senders."""
        for rates in demand.values():
            both = {key: self.rates[key] + rates[key] for key in sorted(self.rates.keys() & rates)}
            self.rates |= rates | both
            self.shared += both
        self.load: dict[str, MilliCpu] = {}
        self.node_load: dict[str, MilliCpu] = {}
        for key, rate in self.rates.items():
            if server := self.servers.get(key) or self._describe(key):
                cpu = self.load[key] = min(rate // server.rps_per_core, server.ceiling)
                self.node_load[server.node] = self.node_load.get(server.node, 0) + cpu
        self.shares: dict[str, Share] = {}
        for machine in find_crowded(cluster, self.node_load):
            self.shares |= share_node(cluster, machine, self.load)
        self.was_crowded: bool = bool(self.shares or (earlier and earlier.was_crowded))
        """Whether this plan or an earlier one depends on the pods' neighbors."""

    def _describe(self, key: str) -> Server | None:
        cluster = self.cluster
        pod = cluster.store.get(Pod, key)
        machine = cluster.machines.get(pod.spec.node_name) if pod else None
        if pod is None or machine is None:
            return None
        profile = cluster.images.profile(server_of(pod).image)
        server = self.servers[key] = Server(
            machine.name,
            rps_per_core(cluster, pod),
            cpu_ceiling(machine, pod),
            profile.idle_cpu,
            profile.entry.memory_per_request or 0,
        )
        return server

    def _available_cpu(self, key: str) -> MilliCpu:
        ceiling, share = self.servers[key].ceiling, self.shares.get(key)
        return min(ceiling, share.for_requests) if share else ceiling

    def list_ceilings(self, pods: Iterable[str]) -> PodRates:
        """Return the rate that each of some pods can serve if nobody else needs it or its node."""
        servers = ((key, self.servers.get(key)) for key in pods)
        return {key: each.ceiling * each.rps_per_core for key, each in servers if each}

    def list_allowances(self) -> Demand:
        """Return what each sender may have of the pods that it can't have to itself, in proportion to its demand."""
        allowances: Demand = {}
        for key in dict.fromkeys((*self.shared, *self.shares)):
            if not (total := self.rates.get(key)) or key not in self.servers:
                continue
            server, cpu = self.servers[key], self._available_cpu(key)
            capacity = cpu * server.rps_per_core
            if total * 100 <= capacity * BUSY_PERCENT:
                continue
            for sender, rates in self.demand.items():
                if (rate := rates.get(key)) and (cpu < server.ceiling or rate < total):
                    allowance = max(capacity * rate // total, MIN_ALLOWANCE)
                    allowances.setdefault(sender, {})[key] = allowance
        return allowances

    def apply(self) -> None:
        """Set each pod's usage, for demand that is really being served."""
        state = self.cluster.traffic.state
        load: dict[str, MilliCpu] = {}
        memory: dict[str, Bytes] = {key: 0 for key in state.load if key not in self.load}
        for key, cpu in self.load.items():
            server, available = self.servers[key], self._available_cpu(key)
            load[key] = min(cpu, available, max(server.ceiling - server.idle_cpu, 1))
            if server.memory_per_request:
                rate = self.rates[key]
                # Allowances round down, so a full pod serves a little less than its capacity.
                percent = min(-(-rate * 100 // (available * server.rps_per_core)), 100)
                memory[key] = _memory_for(rate, percent, server.memory_per_request)
        state.load = load
        granted = (
            (key, each.total - load.get(key, 0), each.background)
            for key, each in self.shares.items()
        )
        state.throttled = {
            key: max(cpu, 0) for key, cpu, wanted in granted if cpu < wanted
        } or UNSET
        self.cluster.set_load_memory(memory)


def _memory_for(rate: MilliRate, utilization_percent: int, per_request: Bytes) -> Bytes:
    """Return the memory, in whole MiB, for the last second's requests and those in the queue (Little's law)."""
    held_for = SECOND + queue_delay(utilization_percent)
    return per_request * rate * held_for // (1_000 * SECOND * MIB) * MIB


class CallEstimate:
    """The calls that each pod will get once the rates have settled.

    A caller that gets more CPU sends more calls, and their receivers take CPU from it on the same node. Using
    each pass's result for the next would swing between the extremes, so this finds the middle (Wegstein's method).
    """

    def __init__(self, offered: PodRates) -> None:
        self.rates = offered
        self._last: dict[str, tuple[MilliRate, MilliRate]] = {}

    def update(self, graph: CallGraph) -> None:
        """Improve the estimate, given the calls that it led to."""
        rates = {}
        for key, served in graph.call_rates.items():
            result = served * FULL_SHARE // graph.backlogs.get(key, NO_BACKLOG).admitted
            guess = self.rates.get(key, result)
            last_guess, last_result = self._last.get(key, (guess, result))
            step, response = guess - last_guess, result - last_result
            self._last[key] = guess, result
            if abs(result - guess) * 200 <= result:
                rates[key] = guess
            elif step * response < 0:
                rates[key] = guess + (result - guess) * step // (step - response)
            else:
                rates[key] = result
        self.rates = rates
