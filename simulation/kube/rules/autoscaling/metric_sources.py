"""Metric sources: the recommendation for each entry in an autoscaler's `metrics`.

Follows the computeStatusFor… functions in pkg/controller/podautoscaler/horizontal.go. The messages match
upstream, including the repeated "failed to get".
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Protocol

from simulation.formats import quantities
from simulation.kernel.records import Json, Record
from simulation.kernel.units import Instant
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.autoscaling.pods import calculate_requests, to_pod_state
from simulation.kube.rules.autoscaling.replica_calculator import (
    AverageValueTarget,
    MetricsError,
    MetricTarget,
    Milli,
    PodMetric,
    PodState,
    Recommendation,
    StartupPeriods,
    Tolerance,
    UtilizationTarget,
    calc_average_value_replicas,
    calc_per_pod_replicas,
    calc_value_replicas,
    group_pods,
    sum_metric_values,
)
from simulation.kube.rules.selector_format import format_go_selector

PodMetricsInfo = Mapping[str, PodMetric]


class MetricsClient(Protocol):
    """The three metrics APIs. Each method raises MetricsError if it has no data."""

    def of_resource(
        self, namespace: str, pods: Sequence[str], resource: str, container: str
    ) -> PodMetricsInfo:
        """metrics.k8s.io: return what pods use, or one container of each."""

    def of_pods(
        self, namespace: str, pods: Sequence[str], metric: str, selector: Json
    ) -> PodMetricsInfo:
        """custom.metrics.k8s.io: return a number of each pod."""

    def of_object(self, namespace: str, kind: str, name: str, metric: str, selector: Json) -> Milli:
        """custom.metrics.k8s.io: return a number of one object."""

    def external(self, namespace: str, metric: str, selector: Json) -> Sequence[Milli]:
        """external.metrics.k8s.io: return the numbers of something outside the cluster."""


class MetricContext(Record):
    """The target's state and the settings needed to evaluate a metric."""

    namespace: str
    replicas: int
    """What the target asks for."""
    reported: int
    """What its status counts."""
    pods: tuple[Pod, ...]
    now: Instant
    tolerance: Tolerance = Tolerance()
    patience: StartupPeriods = StartupPeriods()

    @property
    def names(self) -> list[str]:
        """Return the names of the pods."""
        return [pod.metadata.name for pod in self.pods]

    @property
    def candidates(self) -> list[PodState]:
        """Return the pods as the arithmetic sees them."""
        return [to_pod_state(pod) for pod in self.pods]


class ReplicaProposal(Record):
    """One metric's recommendation, name and status entry."""

    recommendation: Recommendation
    name: str
    """As the event of a new size names it."""
    status: Json
    """Its entry in `status.currentMetrics`."""


def compute_replicas_for_metric(
    metric: Json, scene: MetricContext, metrics: MetricsClient
) -> ReplicaProposal:
    """Return the recommendation for one entry in `metrics`, or raise MetricUnavailableError."""
    return _SOURCES[metric["type"]](metric, scene, metrics)


class MetricUnavailableError(Exception):
    """A metric couldn't be evaluated. Holds the event's reason and text, and a summary for the HPA."""

    def __init__(self, reason: str, text: str, summary: str) -> None:
        super().__init__(text)
        self.reason, self.text, self.summary = reason, text, summary


# --- metrics of each pod


def _per_pod(
    scene: MetricContext,
    samples: PodMetricsInfo,
    resource: str,
    yardstick: Callable[[], MetricTarget],
) -> Recommendation:
    if not scene.pods:
        raise MetricsError("no pods returned by selector while calculating replica count")
    groups = group_pods(scene.candidates, samples, resource, scene.now, scene.patience)
    usable = set(samples) - {*groups.ignored, *groups.unready}
    if not usable:
        raise MetricsError("did not receive metrics for targeted pods (pods might be unready)")
    return calc_per_pod_replicas(scene.replicas, samples, groups, yardstick(), scene.tolerance)


def _resource(metric: Json, scene: MetricContext, metrics: MetricsClient) -> ReplicaProposal:
    source = metric["resource"]
    summary = f"failed to get {source['name']} resource metric value"
    recommendation, name, current = _of_resource(
        source, "", scene, metrics, ("FailedGetResourceMetric", summary)
    )
    status = {"type": "Resource", "resource": {"name": source["name"], "current": current}}
    return ReplicaProposal(recommendation, name, status)


def _container_resource(
    metric: Json, scene: MetricContext, metrics: MetricsClient
) -> ReplicaProposal:
    source = metric["containerResource"]
    container = source.get("container", "")
    summary = f"failed to get {container} container metric value"
    recommendation, name, current = _of_resource(
        source, container, scene, metrics, ("FailedGetContainerResourceMetric", summary)
    )
    told = {"name": source["name"], "container": container, "current": current}
    return ReplicaProposal(
        recommendation, name, {"type": "ContainerResource", "containerResource": told}
    )


def _of_resource(
    source: Json,
    container: str,
    scene: MetricContext,
    metrics: MetricsClient,
    failure: tuple[str, str],
) -> tuple[Recommendation, str, Json]:
    resource, target = source["name"], source.get("target") or {}
    amount = target.get("averageValue")
    what = "utilization" if amount is None else "usage"

    def samples() -> PodMetricsInfo:
        try:
            return metrics.of_resource(scene.namespace, scene.names, resource, container)
        except MetricsError as problem:
            raise MetricsError(
                f"unable to get metrics for resource {resource}: {problem}"
            ) from None

    def yardstick() -> MetricTarget:
        if amount is not None:
            return AverageValueTarget(quantities.milli_value(amount))
        requested = calculate_requests(scene.pods, resource, container)
        return UtilizationTarget(requested, target["averageUtilization"])

    try:
        recommendation = _per_pod(scene, samples(), resource, yardstick)
    except MetricsError as problem:
        text = f"failed to get {resource} {what}: {problem}"
        raise MetricUnavailableError(failure[0], text, f"{failure[1]}: {text}") from None
    if amount is not None:
        return (
            recommendation,
            f"{resource} resource",
            {"averageValue": _text(recommendation.current)},
        )
    sort = "container resource" if container else "resource"
    current = {
        "averageUtilization": recommendation.current,
        "averageValue": _text(recommendation.average),
    }
    return recommendation, f"{resource} {sort} utilization (percentage of request)", current


def _pods(metric: Json, scene: MetricContext, metrics: MetricsClient) -> ReplicaProposal:
    source = metric["pods"]
    wanted = source["metric"]
    name, target = wanted["name"], quantities.milli_value(source["target"]["averageValue"])
    try:
        try:
            samples = metrics.of_pods(
                scene.namespace, scene.names, name, wanted.get("selector") or {}
            )
        except MetricsError as problem:
            raise MetricsError(f"unable to get metric {name}: {problem}") from None
        recommendation = _per_pod(scene, samples, "", lambda: AverageValueTarget(target))
    except MetricsError as problem:
        summary = f"failed to get pods metric value: {problem}"
        raise MetricUnavailableError("FailedGetPodsMetric", str(problem), summary) from None
    status = {"metric": wanted, "current": {"averageValue": _text(recommendation.current)}}
    return ReplicaProposal(recommendation, f"pods metric {name}", {"type": "Pods", "pods": status})


# --- metrics of something else


def _object(metric: Json, scene: MetricContext, metrics: MetricsClient) -> ReplicaProposal:
    source = metric["object"]
    wanted, described = source["metric"], source["describedObject"]
    name, kind = wanted["name"], described["kind"]
    is_shared = source["target"].get("averageValue") is not None

    def value() -> Milli:
        try:
            return metrics.of_object(
                scene.namespace, kind, described["name"], name, wanted.get("selector") or {}
            )
        except MetricsError as problem:
            where = f"{kind} {scene.namespace}/{described['name']}"
            raise MetricsError(f"unable to get metric {name}: {problem} on {where}") from None

    try:
        recommendation, current = _against(source["target"], scene, value)
    except MetricsError as problem:
        text = f"failed to get {name} object metric: {problem}" if is_shared else str(problem)
        summary = f"failed to get object metric value: {text}"
        raise MetricUnavailableError("FailedGetObjectMetric", str(problem), summary) from None
    # Upstream calls a shared number of an object external, too.
    told = f"external metric {_labelled(wanted)}" if is_shared else f"{kind} metric {name}"
    status = {"metric": wanted, "describedObject": described, "current": current}
    return ReplicaProposal(recommendation, told, {"type": "Object", "object": status})


def _external(metric: Json, scene: MetricContext, metrics: MetricsClient) -> ReplicaProposal:
    source = metric["external"]
    wanted = source["metric"]
    name, selector = wanted["name"], wanted.get("selector")

    def value() -> Milli:
        try:
            return sum_metric_values(metrics.external(scene.namespace, name, selector or {}))
        except MetricsError as problem:
            where = f"{scene.namespace}/{name}/{_selector_text(selector)}"
            raise MetricsError(f"unable to get external metric {where}: {problem}") from None

    try:
        recommendation, current = _against(source["target"], scene, value)
    except MetricsError as problem:
        is_shared = source["target"].get("averageValue") is not None
        what = f"{name} external metric" if is_shared else f"external metric {name}"
        summary = f"failed to get {name} external metric value: failed to get {what}: {problem}"
        raise MetricUnavailableError("FailedGetExternalMetric", str(problem), summary) from None
    status = {"metric": wanted, "current": current}
    return ReplicaProposal(
        recommendation,
        f"external metric {_labelled(wanted)}",
        {"type": "External", "external": status},
    )


def _against(
    target: Json, scene: MetricContext, value: Callable[[], Milli]
) -> tuple[Recommendation, Json]:
    """Compare one number with its target: as a whole, or divided among the pods."""
    if target.get("averageValue") is not None:
        shared = quantities.milli_value(target["averageValue"])
        recommendation = calc_average_value_replicas(
            scene.reported, value(), shared, scene.tolerance
        )
        return recommendation, {"averageValue": _text(recommendation.current)}
    wanted = quantities.milli_value(target["value"])
    recommendation = calc_value_replicas(
        scene.replicas, scene.candidates, value(), wanted, scene.tolerance
    )
    return recommendation, {"value": _text(recommendation.current)}


def _text(value: Milli) -> str:
    """Return thousandths as the API prints them."""
    return quantities.format_milli(value)


def _labelled(metric: Json) -> str:
    return f"{metric['name']}({_selector_text(metric.get('selector'))})"


def _selector_text(selector: Json | None) -> str:
    """Return a label selector as Go prints it in the middle of a sentence."""
    if selector is None:
        return "nil"
    needs = (
        (str(each.get("key")), str(each.get("operator")), each.get("values") or ())
        for each in selector.get("matchExpressions") or ()
    )
    return format_go_selector(selector.get("matchLabels") or {}, needs)


_SOURCES: dict[str, Callable[[Json, MetricContext, MetricsClient], ReplicaProposal]] = {
    "ContainerResource": _container_resource,
    "External": _external,
    "Object": _object,
    "Pods": _pods,
    "Resource": _resource,
}
