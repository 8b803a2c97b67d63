"""Replica calculator: from one metric to a replica count.

Follows pkg/controller/podautoscaler/replica_calculator.go and metrics/utilization.go, including their use
of floats, because the last digit can decide whether a ratio is within the tolerance. All amounts are in
thousandths of the metric's unit, such as a core or a byte.
"""

import math
from collections.abc import Mapping, Sequence
from typing import Protocol

from simulation.formats.limits import QUANTITY_MAX
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.limits import INT32_MAX

Milli = int

CPU = "cpu"


class Tolerance(Record):
    """How far a ratio may be from 1 before anything is done."""

    up: float = 0.1
    """--horizontal-pod-autoscaler-tolerance, unless the behavior names another."""
    down: float = 0.1

    def forgives(self, ratio: float) -> bool:
        """Tell whether a change would be too small."""
        return 1.0 - self.down <= ratio <= 1.0 + self.up


class StartupPeriods(Record):
    """How long a new pod's CPU usage is ignored."""

    initialization: Duration = 300 * SECOND
    """--horizontal-pod-autoscaler-cpu-initialization-period."""
    first_ready: Duration = 30 * SECOND
    """--horizontal-pod-autoscaler-initial-readiness-delay."""


class PodState(Record):
    """The fields of a pod that the autoscaler uses."""

    name: str
    phase: str = "Running"
    ready: str | None = "True"
    """The status of its condition Ready; None if it has none."""
    ready_changed: Instant = 0
    started: Instant | None = 0
    is_leaving: bool = False

    @property
    def is_ready(self) -> bool:
        """Tell whether it runs and is ready."""
        return self.phase == "Running" and self.ready == "True"


class PodMetric(Record):
    """One pod's measurement, with its timestamp and window."""

    value: Milli
    at: Instant = 0
    window: Duration = 0


class Groups(Record):
    """The pods by what their samples are worth."""

    ready: tuple[str, ...] = ()
    unready: tuple[str, ...] = ()
    """Not started yet, or so new that their CPU is that of their start."""
    missing: tuple[str, ...] = ()
    """Nothing was measured of them."""
    ignored: tuple[str, ...] = ()
    """Being deleted, or failed."""


class Recommendation(Record):
    """The replica count for one metric and its calculation: pods × usage ÷ target, rounded up."""

    replicas: int
    current: Milli
    """What is shown as measured: a percentage, or thousandths."""
    average: Milli = 0
    """Of a percentage: the amount behind it."""
    pods: int = 0
    """How many pods the sum counts."""
    used: Milli = 0
    """What the sum takes them to use; differs from `current` where pods had to be guessed."""
    target: Milli = 0
    exact: Milli = 0
    """The product in thousandths of a pod, before it is rounded up."""
    kept: str = ""
    """Why the number stays as it is although the sum gives another: `TOLERATED` or `CONTRADICTED`."""
    groups: Groups = Groups()


TOLERATED = "tolerated"
CONTRADICTED = "contradicted"
"""With the pods that had to be guessed the sum would turn to the other direction."""


class MetricsError(Exception):
    """There are no usable metrics. The message matches upstream."""


class MetricTarget(Protocol):
    """Compares the usage of pods with a target."""

    target: Milli

    def compare(self, used: Mapping[str, Milli]) -> tuple[float, Milli]:
        """Return (ratio to the target, what is shown of it)."""

    def at_target(self, pod: str) -> Milli:
        """Return what a pod is taken to use of which nothing is known, if there are too many."""


class UtilizationTarget:
    """A target given as a percentage of the pods' requests."""

    def __init__(self, requests: Mapping[str, Milli], target: int) -> None:
        self.requests, self.target = requests, target

    def compare(self, used: Mapping[str, Milli]) -> tuple[float, Milli]:
        """Return (ratio, percent): whole percents are compared, as upstream does."""
        known = [name for name in used if name in self.requests]
        requested = sum(self.requests[name] for name in known)
        if not requested:
            raise MetricsError("no metrics returned matched known pods")
        percent = sum(used[name] for name in known) * 100 // requested
        return percent / self.target, percent

    def at_target(self, pod: str) -> Milli:
        """Return the whole request, or more if the target is above it."""
        return self.requests[pod] * max(100, self.target) // 100

    def average(self, used: Mapping[str, Milli]) -> Milli:
        """Return what a pod uses on average."""
        known = [used[name] for name in used if name in self.requests]
        return sum(known) // len(known)


class AverageValueTarget:
    """A target given as an amount per pod."""

    def __init__(self, target: Milli) -> None:
        self.target = target

    def compare(self, used: Mapping[str, Milli]) -> tuple[float, Milli]:
        """Return (ratio, average)."""
        average = sum(used.values()) // len(used)
        return average / self.target, average

    def at_target(self, pod: str) -> Milli:
        """Return the target."""
        return self.target


def group_pods(
    pods: Sequence[PodState],
    samples: Mapping[str, PodMetric],
    resource: str,
    now: Instant,
    patience: StartupPeriods,
) -> Groups:
    """Group pods by whether their metrics count."""
    found: dict[str, list[str]] = {"ready": [], "unready": [], "missing": [], "ignored": []}
    for pod in pods:
        found[_group_of(pod, samples.get(pod.name), resource, now, patience)].append(pod.name)
    return Groups(**{name: tuple(names) for name, names in found.items()})


def _group_of(
    pod: PodState, sample: PodMetric | None, resource: str, now: Instant, patience: StartupPeriods
) -> str:
    if pod.is_leaving or pod.phase == "Failed":
        return "ignored"
    if pod.phase == "Pending":
        return "unready"
    if sample is None:
        return "missing"
    if resource == CPU and _is_warming_up(pod, sample, now, patience):
        return "unready"
    return "ready"


def _is_warming_up(
    pod: PodState, sample: PodMetric, now: Instant, patience: StartupPeriods
) -> bool:
    """Tell whether a pod's CPU says nothing of its load yet."""
    if pod.ready is None or pod.started is None:
        return True
    is_unready = pod.ready == "False"
    if pod.started + patience.initialization > now:
        # The sample must begin after the pod became ready.
        return is_unready or sample.at < pod.ready_changed + sample.window
    return is_unready and pod.started + patience.first_ready > pod.ready_changed


def calc_per_pod_replicas(
    current: int,
    samples: Mapping[str, PodMetric],
    groups: Groups,
    yardstick: MetricTarget,
    tolerance: Tolerance,
) -> Recommendation:
    """Return the recommendation for a metric that is measured per pod.

    Compares the pods that count with the target. If every pod has a metric, that's the result, unless it's
    within the tolerance.

    Otherwise it compares again, conservatively. Pods without metrics count as idle when scaling up and as on
    target when scaling down, and new pods count as idle when scaling up. If that reverses the direction, the
    count doesn't change.
    """
    unusable = {*groups.ignored, *groups.unready}
    used = {name: each.value for name, each in samples.items() if name not in unusable}
    assert used, "nothing was measured"
    ratio, shown = yardstick.compare(used)
    average = yardstick.average(used) if isinstance(yardstick, UtilizationTarget) else shown
    grows = ratio > 1.0

    def sum_of(
        replicas: int, ratio: float, pods: int, value: Milli, kept: str = ""
    ) -> Recommendation:
        exact = min(int(ratio * pods * 1_000), QUANTITY_MAX)
        target = yardstick.target
        return Recommendation(replicas, shown, average, pods, value, target, exact, kept, groups)

    has_new = bool(groups.unready) and grows
    if not has_new and not groups.missing:
        count = len(groups.ready)
        if tolerance.forgives(ratio):
            return sum_of(current, ratio, count, shown, TOLERATED)
        return sum_of(_rounded_up(ratio * count), ratio, count, shown)
    if ratio != 1.0:
        used |= {name: 0 if grows else yardstick.at_target(name) for name in groups.missing}
    if has_new:
        used |= dict.fromkeys(groups.unready, 0)
    again, guessed = yardstick.compare(used)
    if tolerance.forgives(again):
        return sum_of(current, again, len(used), guessed, TOLERATED)
    wanted = _rounded_up(again * len(used))
    turns = (ratio < 1.0 < again) or (again < 1.0 < ratio)
    turns = turns or (again < 1.0 and wanted > current) or (again > 1.0 and wanted < current)
    if turns:
        return sum_of(current, again, len(used), guessed, CONTRADICTED)
    return sum_of(wanted, again, len(used), guessed)


def calc_value_replicas(
    current: int, pods: Sequence[PodState], value: Milli, target: Milli, tolerance: Tolerance
) -> Recommendation:
    """Return the recommendation for a single value that covers all pods. It can scale up from zero."""
    ratio = value / target
    ready = sum(pod.is_ready for pod in pods)
    exact = min(int(ratio * max(ready, 1) * 1_000), QUANTITY_MAX)
    if current == 0:
        return Recommendation(_rounded_up(ratio), value, 0, 1, value, target, exact)
    if tolerance.forgives(ratio):
        return Recommendation(current, value, 0, ready, value, target, exact, TOLERATED)
    if not pods:
        raise MetricsError(
            "unable to calculate ready pods: no pods returned by selector while calculating "
            "replica count"
        )
    return Recommendation(_rounded_up(ratio * ready), value, 0, ready, value, target, exact)


def calc_average_value_replicas(
    current: int, value: Milli, target: Milli, tolerance: Tolerance
) -> Recommendation:
    """Return the recommendation for a single value that is divided among the pods."""
    exact = min(int(value / target * 1_000), QUANTITY_MAX)
    # Go divides by zero here and gets infinity, which is outside every tolerance.
    ratio = value / (target * current) if current else math.inf
    kept = tolerance.forgives(ratio)
    replicas = current if kept else _rounded_up(value / target)
    each = value if value >= QUANTITY_MAX or not current else math.ceil(value / current)
    return Recommendation(
        replicas, each, 0, current, each, target, exact, TOLERATED if kept else ""
    )


def sum_metric_values(values: Sequence[Milli]) -> Milli:
    """Sum an external metric's values, capped at 64 bits."""
    return min(sum(values), QUANTITY_MAX)


def _rounded_up(pods: float) -> int:
    return INT32_MAX if pods > INT32_MAX else math.ceil(pods)
