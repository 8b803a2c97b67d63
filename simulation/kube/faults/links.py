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
from simulation.kube.limits import DELAY_MAX, PARTITION_LINKS_MAX
from simulation.machines.links import EVERYTHING, INTERNET, LinkDirection

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

WHOLE = LinkDirection()
Ways = list[tuple[str, str]]


def cut_link(cluster: "FaultsCluster", a: str, b: str, one_way: bool = False) -> None:
    """Cut one link or all links to a machine. Packets in flight are lost."""
    ways = _ways(cluster, a, b, one_way)
    if all(cluster.links.way(*way).cut for way in ways):
        raise _refused("already-cut", a, b, one_way)
    _put(cluster, ways, "cut", True, _names(a, b, one_way, "cut"))


def partition(cluster: "FaultsCluster", a: str, b: str) -> None:
    """Cut every link between two comma-separated groups of machines, as one fault."""
    ways, params = _across(cluster, a, b)
    if all(cluster.links.way(*way).cut for way in ways):
        raise Refused("cable-already-cut", **params)
    _put(cluster, ways, "cut", True, ("partitioned", params))


def reconnect(cluster: "FaultsCluster", a: str, b: str) -> None:
    """Repair every link between two comma-separated groups of machines, as one repair."""
    ways, params = _across(cluster, a, b)
    if not any(cluster.links.way(*way).cut for way in ways):
        raise Refused("cable-whole", **params)
    _put(cluster, ways, "cut", False, ("partition-healed", params))


def _across(cluster: "FaultsCluster", a: str, b: str) -> tuple[Ways, dict[str, str | int]]:
    """Return the directions between two groups, and the groups' names for a sentence."""
    sides = [[name for name in dict.fromkeys(side.split(",")) if name] or [side] for side in (a, b)]
    for name in (*sides[0], *sides[1]):
        cluster.machine(name)
    if len(sides[0]) * len(sides[1]) > PARTITION_LINKS_MAX:
        raise Refused("partition-too-large", limit=PARTITION_LINKS_MAX)
    ways = [way for ends in product(*sides) for way in _ways(cluster, ends[0], ends[1], False)]
    return ways, {"a": ", ".join(sides[0]), "b": ", ".join(sides[1])}


def delay_link(
    cluster: "FaultsCluster", a: str, b: str, ms: Duration, one_way: bool = False
) -> None:
    """Add latency to a link."""
    if not 0 < ms <= DELAY_MAX:
        raise Refused("delay-out-of-range", limit=DELAY_MAX)
    ways = _open_ways(cluster, a, b, one_way)
    if all(cluster.links.way(*way).delay == ms for way in ways):
        raise _refused("already-delayed", a, b, ms=ms)
    _put(cluster, ways, "delay", ms, _names(a, b, one_way, "delayed"), ms=ms)


def set_packet_loss(
    cluster: "FaultsCluster", a: str, b: str, percent: int, one_way: bool = False
) -> None:
    """Drop a percentage of the packets on a link."""
    if not 0 < percent <= 100:
        raise Refused("loss-out-of-range")
    ways = _open_ways(cluster, a, b, one_way)
    if all(cluster.links.way(*way).loss == percent for way in ways):
        raise _refused("already-lossy", a, b, percent=percent)
    _put(cluster, ways, "loss", percent, _names(a, b, one_way, "lossy"), percent=percent)


def hold_link(cluster: "FaultsCluster", a: str, b: str, one_way: bool = False) -> None:
    """Queue all packets on a link until it is released."""
    ways = _open_ways(cluster, a, b, one_way)
    if all(cluster.links.way(*way).held for way in ways):
        raise _refused("already-held", a, b)
    _put(cluster, ways, "held", True, _names(a, b, one_way, "held"))


def release_link(cluster: "FaultsCluster", a: str, b: str) -> None:
    """Deliver the packets that a held link has queued."""
    ways = [way for way in _ways(cluster, a, b, False) if cluster.links.way(*way).held]
    if not ways:
        raise _refused("not-held", a, b)
    _put(cluster, ways, "held", False, _names(a, b, False, "released"))


def heal(cluster: "FaultsCluster", a: str, b: str) -> None:
    """Repair a link. Given only one end, clear all network and disk faults of that machine."""
    if not b and disks.is_disk_slow(cluster, a):
        disks.slow_disk(cluster, a, 0)
        if not any(a in pair and EVERYTHING in pair for pair in cluster.links.faulty_pairs()):
            return
    ways = [way for way in _ways(cluster, a, b, False) if cluster.links.way(*way) != WHOLE]
    if not ways:
        raise _refused("whole", a, b)
    key, params = _names(a, b, False, "healed")
    cause = cluster.fault(key, f"Machine/{a}", **params)
    for way in ways:
        cluster.links.put(*way, WHOLE)
    cluster.cables_changed(cause)


def _ways(cluster: "FaultsCluster", a: str, b: str, one_way: bool) -> Ways:
    """Return the directions that are meant; raise Refused if the ends make no cable."""
    b = b or EVERYTHING
    for end in (a, b):
        if end not in (INTERNET, EVERYTHING):
            cluster.machine(end)
    if a == b:
        raise Refused("cable-to-itself", node=a)
    if a not in cluster.machines and (b not in cluster.machines or not one_way):
        raise Refused("machine-unknown", node=a)
    return [(a, b)] if one_way else [(a, b), (b, a)]


def _open_ways(cluster: "FaultsCluster", a: str, b: str, one_way: bool) -> Ways:
    ways = [way for way in _ways(cluster, a, b, one_way) if not cluster.links.way(*way).cut]
    if not ways:
        raise _refused("is-cut", a, b)
    return ways


def _names(a: str, b: str, one_way: bool, fault: str) -> tuple[str, dict[str, str | int]]:
    """Return the sentence that tells a fault: of a cable, of one way of it, or of a network."""
    if EVERYTHING in (a, b) or not b:
        way = "network" if not one_way else "incoming" if a == EVERYTHING else "outgoing"
        return f"{way}-{fault}", {"node": b if a == EVERYTHING else a}
    return f"{'way' if one_way else 'cable'}-{fault}", {"a": a, "b": b}


def _refused(key: str, a: str, b: str, one_way: bool = False, **params: int) -> Refused:
    """Return why it makes no sense: at a cable, at one way of it, or at a whole network."""
    if EVERYTHING in (a, b) or not b:
        return Refused(f"network-{key}", node=b if a == EVERYTHING else a, **params)
    return Refused(f"{'way' if one_way else 'cable'}-{key}", a=a, b=b, **params)


def _put(
    cluster: "FaultsCluster",
    ways: Ways,
    field: str,
    value: int,
    told: tuple[str, dict[str, str | int]],
    **more: int,
) -> None:
    key, params = told
    machine = next(end for end in (*ways[0], *ways[-1]) if end in cluster.machines)
    cause = cluster.fault(key, f"Machine/{machine}", **params, **more)
    for way in ways:
        cluster.links.put(*way, msgspec.structs.replace(cluster.links.way(*way), **{field: value}))
    cluster.cables_changed(cause)
