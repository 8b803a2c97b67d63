"""Eviction and OOM kill order under memory or disk pressure.

Pure functions on numbers. Follows pkg/kubelet/eviction/helpers.go, eviction/defaults_linux.go and
pkg/kubelet/qos/policy.go.
"""

from simulation.kernel.records import Record
from simulation.kernel.units import MIB, Bytes

MEMORY_THRESHOLD: Bytes = 100 * MIB
"""memory.available below this is MemoryPressure; a hard threshold, without a grace."""
DISK_THRESHOLD_PERCENT = 10
"""nodefs.available below this share of the disk is DiskPressure."""
CRITICAL_PRIORITY = 2_000_000_000
"""system-cluster-critical: neither evicted nor stopped among the first."""


class PodUsage(Record):
    """A pod's usage and request of the resource under pressure."""

    uid: str
    used: Bytes
    requested: Bytes
    priority: int = 0
    quality: str = "Burstable"
    """Its QoS class."""


def rank_for_eviction(eaters: list[PodUsage]) -> list[PodUsage]:
    """Sort pods so that the first to be evicted comes first.

    Pods that exceed their request come first, then those with lower priority, then those that exceed their
    request by more.
    """
    return sorted(eaters, key=_rank)


def _rank(eater: PodUsage) -> tuple[bool, int, int, str]:
    above = eater.used - eater.requested
    return above <= 0, eater.priority, -above, eater.uid


def oom_score_adjustment(eater: PodUsage, machine_memory: Bytes) -> int:
    """Return the oom_score_adj that the kubelet sets for a container."""
    if eater.quality == "Guaranteed" or eater.priority >= CRITICAL_PRIORITY:
        return -997
    if eater.quality == "BestEffort":
        return 1000
    return min(max(1000 - 1000 * eater.requested // machine_memory, 3), 999)


def rank_for_oom_kill(eaters: list[PodUsage], machine_memory: Bytes) -> list[PodUsage]:
    """Sort containers in the order that the kernel's OOM killer picks them."""

    def badness(eater: PodUsage) -> tuple[int, str]:
        share = 1000 * eater.used // machine_memory
        return -(share + oom_score_adjustment(eater, machine_memory)), eater.uid

    return sorted(eaters, key=badness)


def quantity(amount: Bytes) -> str:
    """Return an amount as an eviction message shows it: 100Mi, 1536Ki."""
    for unit, size in (("Gi", 1024 * MIB), ("Mi", MIB), ("Ki", 1024)):
        if amount and amount % size == 0:
            return f"{amount // size}{unit}"
    return str(amount)


def format_eviction_message(
    resource: str,
    threshold: Bytes,
    available: Bytes,
    greedy: list[tuple[str, Bytes, Bytes]] | None = None,
) -> str:
    """Return an evicted pod's status message.

    `greedy` holds (container, used, requested) for each container that exceeded its request.
    """
    text = (
        f"The node was low on resource: {resource}. Threshold quantity: {quantity(threshold)}, "
        f"available: {quantity(available // 1024 * 1024)}. "
    )
    for name, used, requested in greedy or ():
        text += (
            f"Container {name} was using {quantity(used // 1024 * 1024)}, request is "
            f"{quantity(requested)}, has larger consumption of {resource}. "
        )
    return text
