"""The stored record of a lab's outages. It only observes the lab, so nothing in the cluster depends on it."""

from simulation.kernel.records import State
from simulation.kernel.units import Duration, Instant
from simulation.kube.store.ledger import Entry


class Outage(State):
    """A time in which requests fail, or a lost worker's pods are missing. Failures that overlap share one outage."""

    id: int
    start: Instant
    end: Instant | None = None
    actions: list[Entry] = []
    """The faults and commands that caused it. They may outlast their place in the ledger."""
    nodes: list[str] = []
    """The workers that were lost."""
    phases: list[tuple[Instant, str]] = []
    """Each lasts until the next one starts, or until the end."""
    failed: dict[str, int] = {}
    """The failed requests of each route up to `OutageLog.counted_at`, in millionths."""
    failing_for: Duration = 0
    """For how much of that time requests were failing."""
    is_preventable: bool = False
    """Whether requests failed behind the Ingress, where an app's settings matter."""


class OutageLog(State):
    """The latest outages, and what it takes to follow the current one."""

    outages: list[Outage] = []
    periods: list[tuple[Instant, str]] = []
    """The timeline's colors: "failing", "no-quorum", "slow" or "healthy", each with its start."""
    lost: list[str] = []
    """The workers that have a fault."""
    missing: dict[str, dict[str, int]] = {}
    """The workers whose pods aren't back, each with the pods that its workloads had ready, by "Kind/key"."""
    failing: list[str] = []
    """The routes that are failing."""
    counted_at: Instant = 0
    totals: dict[str, int] = {}
    """Each route's failed requests at `counted_at`, in millionths."""
