"""Service colors: each Service keeps one color index (its lane) in every view until it is deleted."""

from collections.abc import Iterable
from itertools import chain

from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.objects.service import Service
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.store.store import Change

COLORS = 10
SHOP = ("web", "cart", "pay")


def is_system_service(service: Service) -> bool:
    """Return whether a Service belongs to the cluster itself. Visualizations omit these."""
    meta = service.metadata
    return meta.namespace in SYSTEM_NAMESPACES or meta.name == "kubernetes"


def on_service_changed(cluster: NetworkCluster, change: Change) -> None:
    """Assign a color to a new Service, or free the color of a deleted one."""
    old, new = change.old, change.new
    if change.kind != "Service" or (old is not None and new is not None):
        return
    state = cluster.traffic.state
    leaving = [old] if isinstance(old, Service) else []
    state.lanes = assign_lanes([*cluster.store.list(Service), *leaving], state.lanes)
    if leaving:
        state.lanes.pop(change.key, None)


def assign_lanes(services: Iterable[Service], before: dict[str, int]) -> dict[str, int]:
    """Return each Service's lane. Existing Services keep theirs, and new ones get the lane of their name, if it's free."""
    shown = [each for each in services if not is_system_service(each)]
    shown.sort(key=lambda each: each.metadata.creation_timestamp or 0)
    keys = [f"{each.metadata.namespace}/{each.metadata.name}" for each in shown]
    found = {key: before[key] for key in keys if key in before}
    for key in keys:
        if key not in found:
            taken = set(found.values())
            first = _lane_of_name(key.partition("/")[2])
            lanes = chain(range(first, COLORS), range(len(keys) + COLORS))
            found[key] = next(lane for lane in lanes if lane not in taken)
    return found


def _lane_of_name(name: str) -> int:
    """Return the lane that `static/js/cluster/color.ts` gives an app without a Service, so that exposing it keeps its color."""
    if name in SHOP:
        return SHOP.index(name)
    value = 0
    for character in name:
        value = (value * 31 + ord(character)) % 9973
    return len(SHOP) + value % (COLORS - len(SHOP))
