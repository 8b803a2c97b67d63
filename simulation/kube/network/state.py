"""Traffic state: user routes, in-cluster clients and frozen proxy caches."""

import msgspec

from simulation.containers.apps.protocol import HTTP, PollingRequest
from simulation.kernel.records import Record, State
from simulation.kernel.units import Duration, Instant, MilliCpu
from simulation.kube.network.cpu_counters import CpuCounter
from simulation.kube.network.facts import Affinity
from simulation.kube.network.flows import MilliRate, Rates
from simulation.kube.network.ingress.annotations.rate_limit import Bucket
from simulation.kube.network.ingress.tables import IngressTables
from simulation.kube.network.load_patterns import LoadPattern
from simulation.kube.network.obstacles import Obstacle
from simulation.kube.network.proxy_config import EnvoyState
from simulation.kube.network.services import ServiceInfo, ServiceMap
from simulation.kube.objects.service import EndpointSlice
from simulation.kube.shutdown_log import ShutdownLog


class Route(State):
    """A stream of user requests to one URL, and its running totals."""

    rps: int = 0
    rates: Rates = Rates()
    service: str = ""
    sent: int = 0
    """In millionths of a request, like `ok`, `slow` and `failed`."""
    ok: int = 0
    slow: int = 0
    failed: dict[str, int] = {}
    canary: str = ""
    """The canary Service, which gets a share of the requests."""
    load_pattern: LoadPattern | None = msgspec.field(name="course", default=None)
    """The load pattern that is changing `rps`, if any."""
    load_generation: int = msgspec.field(name="turns", default=0)
    """Incremented whenever the load is set, so that pending steps of an old pattern are ignored."""
    keep_alive: bool = msgspec.field(name="keeps", default=False)
    """Whether users reuse their connections (keep-alive)."""
    connection_shares: dict[str, dict[str, int]] = msgspec.field(name="held", default_factory=dict)
    """For each Service port, each pod's share of the keep-alive connections."""
    obstacles: tuple[Obstacle, ...] | msgspec.UnsetType = msgspec.UNSET
    """Where its requests fail or are retried."""
    allows_404: bool = False
    """Whether an app's 404 counts as served, because the path is only a guess."""


class Client(State):
    """A process in a pod that polls a URL, and its running totals."""

    pod: str
    node: str
    process: str
    request: PollingRequest = msgspec.field(name="asks")
    service: str = ""
    rates: Rates = Rates()
    sent: int = 0
    """In millionths of a request, like `ok`, `slow` and `failed`."""
    ok: int = 0
    slow: int = 0
    failed: dict[str, int] = {}


class Link(Record):
    """One app's calls to one of its dependencies."""

    name: str
    host: str
    port: int
    service: str = ""
    """The Service's key, if the host is a Service."""
    rates: Rates = Rates()
    error: str = ""
    """The error that some or all of the calls get."""
    cause: str = ""
    """Set if no call can succeed. It's a key of `Rates.failed`."""
    protocol: str = HTTP


class Caller(State):
    """An app that has dependencies or can fail, so the solver has to predict its responses."""

    pod: str
    node: str
    process: str
    container: str
    links: tuple[Link, ...] = ()
    errors: list[str] = []
    """The error of each dependency, as the app last saw it. It's empty if all of them work."""


class FrozenProxyCache(Record):
    """The data that a machine's proxies had when their watch broke."""

    tables: IngressTables = IngressTables()
    services: ServiceMap = ServiceMap()


class StaleSlice(Record):
    """Endpoints that were removed from a slice, and the time when proxies stop using them."""

    slice: EndpointSlice
    until: Instant


class SharedProxyCache:
    """Proxy data shared by all machines with the same view version. Never checkpointed."""

    __slots__ = ("service_infos", "services", "tables", "versions")

    def __init__(self, versions: tuple[int, int]) -> None:
        self.versions = versions
        """The versions of the view and of its store."""
        self.tables: IngressTables | None = None
        self.service_infos: dict[str, ServiceInfo] = {}
        self.services: ServiceMap | None = None
        """The whole map, unless some Service's endpoints differ between nodes."""


class EndpointGap(Record):
    """An outage that started when a stopping or starting pod refused requests."""

    service: str
    pod: str
    reason: str
    entry: int
    """The ledger entry that names the pod."""
    failed_before: int


class Pile(State):
    """The user requests that have recently failed at one place."""

    at: str
    """INGRESS, SERVICE or POD, as in an obstacle."""
    since: Instant
    """When `rate` last changed, or requests were last dropped."""
    service: str = ""
    pod: str = ""
    """A pile at POD without one is shared by the pods that don't have their own."""
    node: str = ""
    """The pod's node. Like `created`, it's kept after the pod is gone."""
    created: Instant = 0
    failed: int = 0
    """The total up to `since`, in millionths of a request."""
    rate: MilliRate = 0


class TrafficState(State):
    """The checkpointed state of a lab's traffic."""

    routes: dict[str, Route] = {}
    frozen: dict[str, FrozenProxyCache] = {}
    """The proxy cache of each machine whose watch is broken."""
    rotation: dict[str, bool] = {}
    """Whether each of the external load balancer's backends is in rotation."""
    solved_at: Instant = 0
    solve_due: Instant = -1
    """The instant for which a solve is pending, or -1 if there is none."""
    throttled_solve_at: Instant = msgspec.field(name="looked_at", default=0)
    """When a large lab, which throttles its solves, last ran one."""
    deferred_solve_due: Instant = msgspec.field(name="look_due", default=-1)
    """When the deferred solve is due."""
    had_quorum: bool = True
    """The quorum status that `etcd/leadership.py` last reported. Checkpoints store it here."""
    load: dict[str, MilliCpu] = {}
    """The CPU that each pod is using to serve requests."""
    cpu_counters: dict[str, CpuCounter] = msgspec.field(name="meters", default_factory=dict)
    """The cumulative CPU that each pod has used to serve requests."""
    clients: dict[str, Client] = {}
    """In-cluster clients, by process."""
    callers: dict[str, Caller] = {}
    """Apps with dependencies, by process key."""
    external_metrics: dict[str, int] = msgspec.field(name="numbers", default_factory=dict)
    """External metrics by name, in thousandths."""
    service_colors: dict[str, int] = msgspec.field(name="lanes", default_factory=dict)
    """Each Service's color index."""
    stale: dict[str, list[StaleSlice]] | msgspec.UnsetType = msgspec.UNSET
    """Removed endpoints that proxies still use, by Service key."""
    skips_shutdown_race: bool | msgspec.UnsetType = msgspec.UNSET
    """Set when grading work from before engine 10, where apps serve until they exit and retries after a refusal
    are free.
    """
    buckets: dict[str, Bucket] | msgspec.UnsetType = msgspec.UNSET
    """Rate limit buckets, by Ingress and controller. Unset in most labs."""
    shutdowns: ShutdownLog | msgspec.UnsetType = msgspec.UNSET
    gap: EndpointGap | msgspec.UnsetType = msgspec.UNSET
    affinities: dict[str, Affinity] | msgspec.UnsetType = msgspec.UNSET
    """Each sticky client's latest connection, by its key."""
    piles: dict[str, Pile] | msgspec.UnsetType = msgspec.UNSET
    envoy: EnvoyState | msgspec.UnsetType = msgspec.UNSET
    queue_delays: dict[str, Duration] | msgspec.UnsetType = msgspec.UNSET
    """How long requests wait for each pod that other apps' calls keep busy."""
    host_addresses: dict[str, str] | msgspec.UnsetType = msgspec.UNSET
    """Where clients currently connect for each host name that was pointed at an address."""
    throttled: dict[str, MilliCpu] | msgspec.UnsetType = msgspec.UNSET
    """The CPU that a pod gets for its own work, such as a busy loop, if a full node gives it less than it wants."""
