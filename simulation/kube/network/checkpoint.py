"""Checkpoint encoding for frozen proxy caches.

After a zone outage, hundreds of proxies hold the same thousands of endpoints. They share that data in memory,
and this encoding stores it only once.
"""

import msgspec

from simulation.kernel.records import Record, State
from simulation.kube.network.ingress.tables import IngressTables
from simulation.kube.network.services import ServiceInfo, ServiceMap
from simulation.kube.network.state import FrozenProxyCache


class PackedProxyCache(Record):
    """One machine's frozen cache, as indexes into the lists of `PackedProxyCaches`."""

    tables: int
    services: dict[str, int] = msgspec.field(name="fronts")


class PackedProxyCaches(State):
    """The frozen proxy caches of all machines, deduplicated."""

    tables: list[IngressTables] = []
    services: dict[str, list[ServiceInfo]] = msgspec.field(name="fronts", default_factory=dict)
    """The distinct versions of each Service that the machines have."""
    machines: dict[str, PackedProxyCache] = {}


def pack_proxy_caches(frozen: dict[str, FrozenProxyCache]) -> PackedProxyCaches:
    """Deduplicate the machines' frozen caches for a checkpoint."""
    packed = PackedProxyCaches()
    for machine, cache in frozen.items():
        fronts = {
            service: _intern(info, packed.services.setdefault(service, []))
            for service, info in cache.services.services.items()
        }
        packed.machines[machine] = PackedProxyCache(_intern(cache.tables, packed.tables), fronts)
    return packed


def unpack_proxy_caches(packed: PackedProxyCaches) -> dict[str, FrozenProxyCache]:
    """Return each machine's frozen cache from a checkpoint."""
    return {
        machine: FrozenProxyCache(
            packed.tables[cache.tables],
            ServiceMap(
                {
                    service: packed.services[service][index]
                    for service, index in cache.services.items()
                }
            ),
        )
        for machine, cache in packed.machines.items()
    }


def _intern[T](value: T, values: list[T]) -> int:
    """Return the index of a value, appending it if it's new. Compares by identity, which is faster."""
    for index, other in enumerate(values):
        if other is value:
            return index
    values.append(value)
    return len(values) - 1
