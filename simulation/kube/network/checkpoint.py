"""Checkpoint encoding for frozen proxy caches, which saves shared data only once.

A zone outage leaves hundreds of proxies with the same thousands of endpoints. In memory, they share that
data.
"""

from typing import TypeVar

from simulation.kernel.records import Record, State
from simulation.kube.network.ingress.tables import IngressTables
from simulation.kube.network.services import ServiceInfo, ServiceMap
from simulation.kube.network.state import FrozenProxyCache

T = TypeVar("T")


class Memory(Record):
    """What one machine knew, by the places where it stands."""

    tables: int
    fronts: dict[str, int]


class PackedProxyCaches(State):
    """The frozen proxy caches of all machines, deduplicated."""

    tables: list[IngressTables] = []
    fronts: dict[str, list[ServiceInfo]] = {}
    """By Service, each way in which a machine sees it."""
    machines: dict[str, Memory] = {}


def pack_proxy_caches(frozen: dict[str, FrozenProxyCache]) -> PackedProxyCaches:
    """Deduplicate the machines' frozen caches for a checkpoint."""
    found = PackedProxyCaches()
    for machine, known in frozen.items():
        fronts = {
            service: _place(front, found.fronts.setdefault(service, []))
            for service, front in known.services.fronts.items()
        }
        found.machines[machine] = Memory(_place(known.tables, found.tables), fronts)
    return found


def unpack_proxy_caches(remembered: PackedProxyCaches) -> dict[str, FrozenProxyCache]:
    """Return each machine's frozen cache from a checkpoint."""
    return {
        machine: FrozenProxyCache(
            remembered.tables[known.tables],
            ServiceMap(
                {service: remembered.fronts[service][at] for service, at in known.fronts.items()}
            ),
        )
        for machine, known in remembered.machines.items()
    }


def _place(value: T, among: list[T]) -> int:
    """Return where the very same value stands, at the end if it is new; a comparison would take longer."""
    for place, other in enumerate(among):
        if other is value:
            return place
    among.append(value)
    return len(among) - 1
