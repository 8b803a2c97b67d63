"""Checkpointed state of the node autoscaler."""

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record, State
from simulation.kernel.units import Bytes, Duration, Instant, MilliCpu


class NodeGroup(Record):
    """What a set of identical workers has in common, and what a new one gets."""

    zone: str
    cpu: MilliCpu
    memory: Bytes
    labels: tuple[tuple[str, str], ...]
    taints: tuple[tuple[str, str, str], ...]


class Verdict(Record):
    """A decision about a node or pod, with its number in the ledger."""

    reason: Reason
    since: Instant
    entry: int


class Backoff(Record):
    """A pause in a group's scale-ups, after one of its new nodes never became Ready."""

    group: NodeGroup
    since: Instant
    duration: Duration


class AutoscalerState(State):
    """What the autoscaler remembers between scans."""

    config: Verdict | None = None
    """Whether it's running. None means that there's no ConfigMap."""
    wakes: list[Instant] = []
    groups: dict[str, NodeGroup] = {}
    """By node. A group's last node stays listed after it's gone, so that the group can grow from zero."""
    upcoming: dict[str, Verdict] = {}
    unneeded: dict[str, Verdict] = {}
    removals: dict[str, Instant] = {}
    """When each unneeded node is due. Empty while a drain holds up the others."""
    draining: dict[str, Verdict] = {}
    kept: dict[str, Reason] = {}
    """Why each of the other workers stays."""
    pods: dict[str, Reason] = {}
    """What it decided for each Pending pod, by UID."""
    causes: dict[str, int] = {}
    """The ledger number of the last change to the ConfigMap, and of the last pod to leave each node."""
    added_at: Instant | None = None
    retry_at: Instant = 0
    """When scale-down may continue after a failure."""
    backoffs: list[Backoff] = []
    """The latest one of each group that has failed recently."""
