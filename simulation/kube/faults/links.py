"""Network link faults: cut, delay, packet loss and hold, in one or both directions.

A fault on a machine's whole network (the other end is everything else) is separate from a fault on a single
link. Each must be healed separately.
"""

from itertools import product
from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.reasons import Refused
from simulation.kernel.units import Duration
from simulation.kube.faults import disks
from simulation.kube.limits import LINK_DELAY_MAX, PARTITION_LINKS_MAX
from simulation.machines.links import ANY_ENDPOINT, INTERNET, LinkDirection

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

HEALTHY = LinkDirection()
Directions = list[tuple[str, str]]
"""Link directions, as (source, destination) pairs."""


def cut_link(cluster: FaultsCluster, a: str, b: str, one_way: bool = False) -> None:
    """Cut one link or all links to a machine. Packets in flight are lost."""
    pairs = _directions(cluster, a, b, one_way)
    if all(cluster.links.get_direction(*pair).cut for pair in pairs):
        raise _refusal("already-cut", a, b, one_way)
    _apply_fault(cluster, pairs, "cut", True, _fault_reason(a, b, one_way, "cut"))


def partition(cluster: FaultsCluster, a: str, b: str) -> None:
    """Cut every link between two comma-separated groups of machines, as one fault."""
    pairs, params = _directions_between(cluster, a, b)
    if all(cluster.links.get_direction(*pair).cut for pair in pairs):
        raise Refused("cable-already-cut", **params)
    _apply_fault(cluster, pairs, "cut", True, ("partitioned", params))


def reconnect(cluster: FaultsCluster, a: str, b: str) -> None:
    """Repair every link between two comma-separated groups of machines, as one repair."""
    pairs, params = _directions_between(cluster, a, b)
    if not any(cluster.links.get_direction(*pair).cut for pair in pairs):
        raise Refused("cable-whole", **params)
    _apply_fault(cluster, pairs, "cut", False, ("partition-healed", params))


def _directions_between(
    cluster: FaultsCluster, a: str, b: str
) -> tuple[Directions, dict[str, str | int]]:
    """Return the link directions between two groups, and the group names as message parameters."""
    group_a, group_b = _parse_group(a), _parse_group(b)
    for name in (*group_a, *group_b):
        cluster.machine(name)
    if len(group_a) * len(group_b) > PARTITION_LINKS_MAX:
        raise Refused("partition-too-large", limit=PARTITION_LINKS_MAX)

    pairs = [
        pair
        for source, destination in product(group_a, group_b)
        for pair in _directions(cluster, source, destination, one_way=False)
    ]
    return pairs, {"a": ", ".join(group_a), "b": ", ".join(group_b)}


def _parse_group(group: str) -> list[str]:
    """Return the distinct names in a comma-separated list, or the text itself if it has none."""
    return [name for name in dict.fromkeys(group.split(",")) if name] or [group]


def delay_link(cluster: FaultsCluster, a: str, b: str, ms: Duration, one_way: bool = False) -> None:
    """Add latency to a link."""
    if not 0 < ms <= LINK_DELAY_MAX:
        raise Refused("delay-out-of-range", limit=LINK_DELAY_MAX)
    pairs = _uncut_directions(cluster, a, b, one_way)
    if all(cluster.links.get_direction(*pair).delay == ms for pair in pairs):
        raise _refusal("already-delayed", a, b, ms=ms)
    _apply_fault(cluster, pairs, "delay", ms, _fault_reason(a, b, one_way, "delayed"), ms=ms)


def set_packet_loss(
    cluster: FaultsCluster, a: str, b: str, percent: int, one_way: bool = False
) -> None:
    """Drop a percentage of the packets on a link."""
    if not 0 < percent <= 100:
        raise Refused("loss-out-of-range")
    pairs = _uncut_directions(cluster, a, b, one_way)
    if all(cluster.links.get_direction(*pair).loss == percent for pair in pairs):
        raise _refusal("already-lossy", a, b, percent=percent)
    _apply_fault(
        cluster, pairs, "loss", percent, _fault_reason(a, b, one_way, "lossy"), percent=percent
    )


def hold_link(cluster: FaultsCluster, a: str, b: str, one_way: bool = False) -> None:
    """Queue all packets on a link until it is released."""
    pairs = _uncut_directions(cluster, a, b, one_way)
    if all(cluster.links.get_direction(*pair).held for pair in pairs):
        raise _refusal("already-held", a, b)
    _apply_fault(cluster, pairs, "held", True, _fault_reason(a, b, one_way, "held"))


def release_link(cluster: FaultsCluster, a: str, b: str) -> None:
    """Deliver the packets that a held link has queued."""
    pairs = [
        pair
        for pair in _directions(cluster, a, b, False)
        if cluster.links.get_direction(*pair).held
    ]
    if not pairs:
        raise _refusal("not-held", a, b)
    _apply_fault(cluster, pairs, "held", False, _fault_reason(a, b, False, "released"))


def heal(cluster: FaultsCluster, a: str, b: str) -> None:
    """Repair a link. Given only one end, clear all network and disk faults of that machine."""
    if not b and disks.is_disk_slow(cluster, a):
        disks.slow_disk(cluster, a, 0)
        if not any(a in pair and ANY_ENDPOINT in pair for pair in cluster.links.faulty_pairs()):
            return
    pairs = [
        direction
        for direction in _directions(cluster, a, b, False)
        if cluster.links.get_direction(*direction) != HEALTHY
    ]
    if not pairs:
        raise _refusal("whole", a, b)
    key, params = _fault_reason(a, b, False, "healed")
    cause = cluster.fault(key, f"Machine/{a}", **params)
    for direction in pairs:
        cluster.links.set_direction(*direction, HEALTHY)
    cluster.cables_changed(cause)


def _directions(cluster: FaultsCluster, a: str, b: str, one_way: bool) -> Directions:
    """Return the link directions that a fault applies to. Raise Refused if the ends aren't a valid link."""
    b = b or ANY_ENDPOINT
    for endpoint in (a, b):
        if endpoint not in (INTERNET, ANY_ENDPOINT):
            cluster.machine(endpoint)
    if a == b:
        raise Refused("cable-to-itself", node=a)
    if a not in cluster.machines and (b not in cluster.machines or not one_way):
        raise Refused("machine-unknown", node=a)
    return [(a, b)] if one_way else [(a, b), (b, a)]


def _uncut_directions(cluster: FaultsCluster, a: str, b: str, one_way: bool) -> Directions:
    pairs = [
        pair
        for pair in _directions(cluster, a, b, one_way)
        if not cluster.links.get_direction(*pair).cut
    ]
    if not pairs:
        raise _refusal("is-cut", a, b)
    return pairs


def _fault_reason(a: str, b: str, one_way: bool, fault: str) -> tuple[str, dict[str, str | int]]:
    """Return the reason key and parameters for a fault on a link, one direction of it or a whole network."""
    if ANY_ENDPOINT in (a, b) or not b:
        if not one_way:
            scope = "network"
        elif a == ANY_ENDPOINT:
            scope = "incoming"
        else:
            scope = "outgoing"
        return f"{scope}-{fault}", {"node": b if a == ANY_ENDPOINT else a}
    return f"{'way' if one_way else 'cable'}-{fault}", {"a": a, "b": b}


def _refusal(key: str, a: str, b: str, one_way: bool = False, **params: int) -> Refused:
    """Return the refusal for a link, one direction of it or a whole network."""
    if ANY_ENDPOINT in (a, b) or not b:
        return Refused(f"network-{key}", node=b if a == ANY_ENDPOINT else a, **params)
    return Refused(f"{'way' if one_way else 'cable'}-{key}", a=a, b=b, **params)


def _apply_fault(
    cluster: FaultsCluster,
    pairs: Directions,
    field: str,
    value: int,
    story: tuple[str, dict[str, str | int]],
    **extra_params: int,
) -> None:
    key, params = story
    machine = next(endpoint for endpoint in (*pairs[0], *pairs[-1]) if endpoint in cluster.machines)
    cause = cluster.fault(key, f"Machine/{machine}", **params, **extra_params)
    for pair in pairs:
        cluster.links.set_direction(
            *pair, msgspec.structs.replace(cluster.links.get_direction(*pair), **{field: value})
        )
    cluster.cables_changed(cause)
