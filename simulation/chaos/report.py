"""Data types for a chaos test's plan and results. They hold message keys, not translated text."""

from msgspec import field

from simulation.kernel.messages import Message
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kernel.units import Duration

KINDS = NODE, ZONE, DRAIN, ROLLOUT, TRAFFIC, CONTROL_PLANE = (
    "node",
    "zone",
    "drain",
    "rollout",
    "traffic",
    "control-plane",
)
DATA_LOSS = "data-loss"
SURVIVED, FAILED, BROKEN, NOT_TESTED = "survived", "failed", "broken", "not-tested"


class Rules(Record):
    """What to test. A survival challenge narrows the test, or makes it harder."""

    kinds: tuple[str, ...] = KINDS
    apps: list[str] = []
    """The names of the workloads to judge. By default, all of them are."""
    before: list[str] = []
    """Commands that run once, before the lab is copied for each failure."""
    during: list[str] = []
    """Commands that run just before each failure."""
    outages: dict[str, Duration] = {}
    """The maximum allowed duration of a single outage, by app name."""
    is_graded: bool = False
    """Whether the test grades a task. It then follows only these rules, ignores annotations and suggests no fixes."""
    is_limited: bool = True
    """Whether a server's limits on rollouts and routes apply."""
    by_service: bool = False
    """Whether a name also means the workloads behind that Service, and an app that serves isn't broken."""
    reboots: bool = False
    """Whether each worker is rebooted once it's drained."""


class Traits(Record):
    """The properties of an app that determine which advice fits it."""

    kind: str = "Deployment"
    keeps_data: bool = False
    """Whether each pod has private data that other replicas can't share."""
    local_claims: tuple[str, ...] = ()
    """Claims that all pods mount, and that tie the pods to one node or zone."""
    pins: tuple[str, ...] = ()
    """The node labels and the pod's fields that restrict where it runs."""
    has_budget: bool = False
    lacks_probe: bool = False
    has_pre_stop: bool = False
    needs_pre_stop: bool = False
    port: str = "PORT"
    grace_seconds: int = 30
    max_replicas: int = 0
    """Its autoscaler's maximum, or 0 if it has no autoscaler."""
    accepted_words: tuple[str, ...] = ()


class App(Record):
    """A workload under test, as it was before any failure. Each app is a column of the results table."""

    key: str
    """Written as "namespace/Kind/name"."""
    name: str
    ready: int = 0
    services: tuple[str, ...] = ()
    routes: tuple[str, ...] = ()
    """The routes that lead to it. An app without routes is judged by its ready pods."""
    broken: Reason | None = None
    allowed_outage: Duration = 0
    accepts: tuple[str, ...] = ()
    """The kinds of failure in which it may be down, and DATA_LOSS if it may lose its data."""
    wanted: int = 0
    quorum: int = 0
    """The minimum number of ready pods, for apps that need more than one."""
    has_data: bool = False
    has_claim: bool = False
    shared_disk: str = ""
    """A claim that all of its pods mount, and that only one node can use."""
    overlaps_in: str = ""
    """A data directory that its old and new pods would both open during a rollout."""
    first_pod: str = ""
    """The key of a replicated database's first pod, if the database doesn't elect a leader."""
    surges: bool = False
    is_replaceable: bool = field(default=False, name="has_stand_ins")
    """Whether other workloads behind its Services can take its place."""
    needs: tuple[str, ...] = ()
    """The Services that appear in the app's configuration, which it's assumed to depend on."""
    traits: Traits | None = None
    """None in a graded test, which gives no advice."""
    guessed_rps: int = 0
    """The requests per second per core that the lab only guesses for it, or 0."""


class Failure(Record):
    """A failure scenario. Each one is a row of the results table."""

    id: str
    kind: str
    title: Reason
    commands: tuple[str, ...]
    """The script lines that run the scenario."""
    script: str = ""
    """The name of the script that it comes from, if the test didn't plan it."""

    @property
    def group(self) -> str:
        """The name under which a check asks for it."""
        return self.script or self.kind


class Plan(Record):
    """What a chaos test tries, and what it had to assume."""

    apps: list[App]
    failures: list[Failure]
    notes: list[Reason] = []
    assumptions: list[Message] = []
    setup: list[str] = []
    """The script lines that ran once, before the lab was copied for each failure."""
    untested: list[Reason] = []
    """The workloads that were left out, in whole or in part."""
    warnings: list[Reason] = []
    setup_assumptions: list[Reason] = field(default_factory=list, name="stand_ins")
    """What the test assumed about unknown images, and about the user's own cluster."""
    is_graded: bool = False
    kinds: tuple[str, ...] = KINDS
    """The kinds of failure that were asked for."""


class Outage(Record):
    """A period in which requests failed or no pod was ready. Times count from the start of the failure."""

    start: Duration
    end: Duration
    is_cluster: bool


class Cell(Record):
    """The impact of one failure on one app."""

    status: str
    requests: int = 0
    lost: int = 0
    """Every failed request, including those in `lost_to_cluster`."""
    lost_to_cluster: int = 0
    recovery_ms: Duration | None = 0
    """The app's longest outage, or None if the last one never ended."""
    data_lost: bool = False
    stuck: bool = False
    """Whether it kept a drain or a rollout from finishing."""
    ready: int = 0
    """The number of ready pods at the end of the test."""
    causes: list[Reason] = []
    """The main cause comes first. For an app that survived, these are warnings."""
    cluster_cause: Reason | None = None
    outages: list[Outage] = []
    accepted: bool = False
    """Whether it only survived because its outage was allowed."""
    lesser_causes: list[list[Reason]] = []
    """The other causes of lost requests, each with its details. Only the advice uses these."""


class Result(Record):
    """The impact of one failure on all apps."""

    id: str
    status: str
    duration_ms: Duration = 0
    cells: dict[str, Cell] = {}
    """One cell for each app, by the app's key."""
    weaknesses: list[Reason] = []
    """The cluster's own weaknesses, which no app could have avoided."""
    why_not_tested: Reason | None = None


def reason(key: str, /, **params: str | int) -> Reason:
    """Build a message from a template in sentences.py."""
    return Reason(f"chaos-{key}", params)


def overall_status(plan: Plan, results: list[Result]) -> str:
    """Return the worst outcome of a test. A test that ran no failures counts as not tested."""
    found = {each.status for each in results} | {BROKEN for each in plan.apps if each.broken}
    if plan.untested:
        found.add(NOT_TESTED)
    return next((e for e in (BROKEN, FAILED, NOT_TESTED, SURVIVED) if e in found), NOT_TESTED)
