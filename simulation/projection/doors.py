"""The `door` table: whether each pod really accepts connections, whatever the API reports."""

from simulation.kube.network.capacity import capacity_of
from simulation.kube.network.policy_rules import TCP
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import EndpointSlice
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.store.indexes import PODS_BY_NODE, SLICES_BY_SERVICE
from simulation.kube.world import World
from simulation.machines.machine import Process, listens_on, processes_of
from simulation.projection.deltas import Row, Rows, update_rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.pod_state import list_listeners

TargetPorts = dict[str, list[int]]
"""The TCP ports that each Service sends to one pod."""


class DoorTable:
    """A row for each pod behind a Service whose machine is on, cached between reads."""

    def __init__(self) -> None:
        self._rows: Rows = {}
        self._targets: dict[str, TargetPorts] = {}

    def read(self, world: World, dirty: DirtySet) -> Rows:
        """Return the table, rebuilding the rows that may have changed."""
        keys = [*dirty.pods]
        # A pod's capacity depends on its neighbors.
        for name in dirty.machines:
            keys += [key for key, _ in world.store.by(PODS_BY_NODE, name) if key in self._targets]
        if dirty.affects_kinds("EndpointSlice"):
            before, self._targets = self._targets, _list_targets(world)
            changed = (
                key for key in before | self._targets if before.get(key) != self._targets.get(key)
            )
            keys += [*self._rows, *self._targets] if dirty.is_all else changed
        rows = {key: _door_row(world, key, self._targets.get(key)) for key in dict.fromkeys(keys)}
        self._rows = update_rows(self._rows, rows)
        return self._rows


def _list_targets(world: World) -> dict[str, TargetPorts]:
    targets: dict[str, TargetPorts] = {}
    for endpoint_slice in world.store.list(EndpointSlice):
        if endpoint_slice.metadata.namespace in SYSTEM_NAMESPACES:
            continue
        service = SLICES_BY_SERVICE.value_of(endpoint_slice)
        ports = [each.port for each in endpoint_slice.ports if each.port and each.protocol == TCP]
        for endpoint in endpoint_slice.endpoints if ports else ():
            if key := endpoint.pod_key:
                targets.setdefault(key, {})[service] = ports
    return targets


def _door_row(world: World, key: str, targets: TargetPorts | None) -> Row | None:
    pod = world.store.get(Pod, key)
    machine = world.machines.get(pod.spec.node_name) if pod else None
    if not targets or pod is None or machine is None or not machine.is_on:
        return None
    processes = processes_of(machine, pod.metadata.uid)
    listeners = list_listeners(processes, world.now)
    return {
        "is_open": bool(listeners),
        "is_closing": bool(listeners) and any(each.stopping for each in processes),
        "capacity": capacity_of(world, pod),
        "missed_by": sorted(
            service
            for service, ports in targets.items()
            if listeners and not all(_accepts(listeners, port) for port in ports)
        ),
    }


def _accepts(listeners: list[Process], port: int) -> bool:
    return any(listens_on(each.ports, port) for each in listeners)
