"""Scheduler framework types: PodInfo, NodeInfo, Snapshot and plugin results.

A PodInfo holds a pod's requirements, computed once. A NodeInfo holds a node and its pods, including assumed
ones. Totals are updated as pods are added and removed, so a cycle never recomputes them.
"""

from simulation.kernel.records import Record, State
from simulation.kernel.units import MIB, Bytes, Instant, MilliCpu
from simulation.kube.objects.node import Taint
from simulation.kube.objects.pod import Toleration
from simulation.kube.rules.label_selectors import AffinityTerm, NodeTerm, Selector, SpreadConstraint

DEFAULT_CPU_REQUEST: MilliCpu = 100
DEFAULT_MEMORY_REQUEST: Bytes = 200 * MIB
"""What scoring assumes of a container without requests, or all such pods would share a node."""

HOSTNAME = "kubernetes.io/hostname"
ANY_ADDRESS = "0.0.0.0"

NOT_STARTED: Instant = 1 << 62
"""Later than all others: preemption takes a pod that no kubelet has seen yet for the newest."""

HostPort = tuple[str, str, int]
"""Address, protocol, port."""


class ClaimInfo(Record):
    """The node requirements of one of a pod's PersistentVolumeClaims."""

    name: str
    """namespace/name"""
    terms: tuple[NodeTerm, ...] | None = None
    """Where its volume can be used, or made; None is everywhere."""
    is_lost: bool = False
    """The claim's volume no longer exists."""
    is_unbound: bool = False
    """It gets its volume when its first pod has a node."""
    selected: str = ""
    """The node for which a volume is being made."""
    can_be_made: bool = False
    found: tuple[tuple[str, tuple[NodeTerm, ...] | None], ...] = ()
    """Volumes that are there and would do, the best first, each with where it can be used."""


class PodInfo(Record):
    """A pod as the scheduler sees it."""

    name: str
    namespace: str
    uid: str = ""
    labels: dict[str, str] = {}
    node_name: str = ""
    priority: int = 0
    started: Instant = 0
    terminating: bool = False
    never_preempts: bool = False
    nominated: str = ""
    """The node on which room was or is being made for it."""
    requests: dict[str, int] = {}
    scored_cpu: MilliCpu = 0
    scored_memory: Bytes = 0
    own_score: tuple[MilliCpu, Bytes] | None = None
    """CPU and memory that count while it looks for a node, if it asks for some as a whole."""
    host_ports: tuple[HostPort, ...] = ()
    tolerations: tuple[Toleration, ...] = ()
    node_selector: dict[str, str] = {}
    required_nodes: tuple[NodeTerm, ...] | None = None
    preferred_nodes: tuple[tuple[int, NodeTerm], ...] = ()
    required_affinity: tuple[AffinityTerm, ...] = ()
    required_anti_affinity: tuple[AffinityTerm, ...] = ()
    preferred_affinity: tuple[tuple[int, AffinityTerm], ...] = ()
    preferred_anti_affinity: tuple[tuple[int, AffinityTerm], ...] = ()
    spread: tuple[SpreadConstraint, ...] = ()
    default_selector: Selector | None = None
    """The labels of the Services and of the ReplicaSet it belongs to: default spreading."""
    images: tuple[str, ...] = ()
    claims: tuple[str, ...] = ()
    """The PersistentVolumeClaims that its volumes name."""
    alone: tuple[str, ...] = ()
    """Those of its claims that only one pod may use at a time."""
    wants_devices: bool = False
    """Whether it has claims to devices, which no node of a lab has."""
    claim_trouble: str = ""
    """Why one of them cannot be used, in the scheduler's words."""
    claim_needs: tuple[ClaimInfo, ...] = ()

    @property
    def key(self) -> str:
        """Return namespace/name."""
        return f"{self.namespace}/{self.name}"

    def has_affinity(self) -> bool:
        """Tell whether it has an opinion about the pods beside it."""
        return bool(
            self.required_affinity
            or self.required_anti_affinity
            or self.preferred_affinity
            or self.preferred_anti_affinity
        )


Alike = tuple[str, tuple[tuple[str, str], ...]]
"""Namespace and labels: what pods are told apart by when others choose their places."""


class NodeInfo(State):
    """A node and the pods that are or will be on it."""

    name: str
    labels: dict[str, str] = {}
    taints: tuple[Taint, ...] = ()
    unschedulable: bool = False
    allocatable: dict[str, int] = {}
    images: dict[str, Bytes] = {}
    pods: dict[str, PodInfo] = {}
    """By namespace/name, in the order of arrival."""
    requested: dict[str, int] = {}
    scored_cpu: MilliCpu = 0
    scored_memory: Bytes = 0
    with_affinity: int = 0
    with_anti_affinity: int = 0
    with_host_ports: int = 0
    alike: dict[Alike, int] = {}
    """How many pods it has of each namespace and labels; those being deleted do not count."""

    def add(self, pod: PodInfo) -> None:
        """Count a pod in."""
        assert pod.key not in self.pods, f"{pod.key} is on {self.name} already"
        self.pods[pod.key] = pod
        self._count(pod, 1)

    def remove(self, key: str) -> None:
        """Count a pod out; it need not be there."""
        pod = self.pods.pop(key, None)
        if pod is not None:
            self._count(pod, -1)

    def _count(self, pod: PodInfo, sign: int) -> None:
        for resource, amount in pod.requests.items():
            self.requested[resource] = self.requested.get(resource, 0) + sign * amount
        self.scored_cpu += sign * pod.scored_cpu
        self.scored_memory += sign * pod.scored_memory
        self.with_affinity += sign * pod.has_affinity()
        self.with_anti_affinity += sign * bool(pod.required_anti_affinity)
        self.with_host_ports += sign * bool(pod.host_ports)
        if not pod.terminating:
            alike = pod.namespace, tuple(sorted(pod.labels.items()))
            self.alike[alike] = self.alike.get(alike, 0) + sign
            if not self.alike[alike]:
                del self.alike[alike]


class BudgetInfo(Record):
    """A PodDisruptionBudget as preemption sees it: its pods and the disruptions it allows."""

    namespace: str
    selector: Selector
    allowed: int
    granted: tuple[str, ...] = ()
    """Pods whose eviction it has granted already."""

    def governs(self, pod: PodInfo) -> bool:
        """Tell whether a pod's end counts; for preemption an empty selector means no pod."""
        return (
            self.namespace == pod.namespace
            and bool(pod.labels and self.selector.requirements)
            and self.selector.matches(pod.labels)
            and pod.name not in self.granted
        )


class Snapshot(Record):
    """All that a scheduling cycle may look at."""

    nodes: tuple[NodeInfo, ...]
    """In the order in which the scheduler visits them: zones take turns."""
    namespaces: dict[str, dict[str, str]] = {}
    """The labels of each namespace."""
    budgets: tuple[BudgetInfo, ...] = ()


class FilterStatus(Record):
    """A filter plugin's result for one node."""

    reasons: tuple[str, ...] = ()
    resolvable: bool = False
    """Whether evicting pods could make room."""

    @property
    def ok(self) -> bool:
        """Tell whether the pod may run there."""
        return not self.reasons


FITS = FilterStatus()


class Skip(Record):
    """The plugin has nothing to do for this pod."""


SKIP = Skip()


class PreFilterRejection(Record):
    """The plugin rejects the pod for all nodes without checking any."""

    message: str


def default_normalize_score(raw: list[int], reverse: bool) -> list[int]:
    """Scale scores to 0..100 relative to the highest (DefaultNormalizeScore)."""
    greatest = max(raw, default=0)
    if greatest == 0:
        return [100 if reverse else 0 for _ in raw]
    scaled = [100 * score // greatest for score in raw]
    return [100 - score for score in scaled] if reverse else scaled
