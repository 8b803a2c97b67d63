"""Autoscaler decision: from metrics to a desired replica count.

A pure function of what the controller knows. Follows reconcileAutoscaler in
pkg/controller/podautoscaler/horizontal.go:

1. A target with zero replicas is left alone. One outside the limits is scaled to them, whatever the metrics
   say.
2. Each metric recommends a count, and the highest wins. If any metric fails, there is no scale-down.
3. Stabilization windows, rate policies and replica limits adjust the recommendation.

The decision keeps every intermediate result so that it can be displayed.
"""

from typing import Any

from simulation.formats import quantities
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Instant
from simulation.kube.objects.autoscaling import (
    HorizontalPodAutoscaler,
    HorizontalPodAutoscalerStatus,
)
from simulation.kube.objects.meta import Condition
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.autoscaling.behavior import (
    GROWTH_FACTOR,
    Behavior,
    NormalizedReplicas,
    ScalingPolicy,
    ScalingRules,
    TimestampedReplicas,
    apply_behavior_limits,
    apply_default_limits,
    scale_down_allowed_at,
    stabilize_recommendation,
    store_recommendation,
    store_scale_event,
)
from simulation.kube.rules.autoscaling.metric_sources import (
    Json,
    MetricContext,
    MetricsClient,
    MetricUnavailableError,
    compute_replicas_for_metric,
)
from simulation.kube.rules.autoscaling.replica_calculator import (
    Recommendation,
    StartupPeriods,
    Tolerance,
)
from simulation.kube.rules.pods import set_condition

WARNING = "Warning"
ABLE, ACTIVE, LIMITED = "AbleToScale", "ScalingActive", "ScalingLimited"


class Scale(Record):
    """What the scale subresource of a workload says."""

    replicas: int
    reported: int
    selector: str
    pods: tuple[Pod, ...] = ()
    rivals: tuple[str, ...] = ()
    """All autoscalers of these pods, if there are several."""


class ScalingHistory(Record):
    """One autoscaler's past recommendations and scale events. Lost when the process exits."""

    recommendations: tuple[TimestampedReplicas, ...] | None = None
    """None before the first look: then the present number counts as recommended."""
    added: tuple[TimestampedReplicas, ...] = ()
    removed: tuple[TimestampedReplicas, ...] = ()


class Notice(Record):
    """An event that a look leads to."""

    reason: str
    message: str
    type: str = WARNING


class MetricResult(Record):
    """The recommendation or the error for one metric."""

    metric: dict[str, Any]
    """Its entry in the spec."""
    recommendation: Recommendation | None = None
    trouble: str = ""


class Decision(Record):
    """The result of one autoscaler sync, with everything that led to it."""

    at: Instant
    current: int
    wanted: int
    least: int = 1
    most: int = 0
    sums: tuple[MetricResult, ...] = ()
    metric: str = ""
    """The metric that asked for most."""
    recommended: int | None = None
    """What the metrics ask for; None if nothing was calculated."""
    stabilized: NormalizedReplicas | None = None
    limited: NormalizedReplicas | None = None
    held_until: Instant | None = None
    """When the recommendation is forgotten that keeps it from shrinking, None if none does."""
    reason: str = ""
    """Why there will be another number, as the event says it."""
    conditions: tuple[Condition, ...] = ()
    measured: tuple[dict[str, Any], ...] = ()
    """For `status.currentMetrics`."""
    notices: tuple[Notice, ...] = ()
    failed: bool = False
    """Whether no number could be calculated, so that the status keeps the one it had."""
    trouble: str = ""
    """Why not."""
    memory: ScalingHistory = ScalingHistory()

    @property
    def scales(self) -> bool:
        """Tell whether the target gets another number."""
        return self.wanted != self.current


class AutoscalerFlags(Record):
    """The kube-controller-manager flags that affect autoscaling."""

    tolerance: float = 0.1
    patience: StartupPeriods = StartupPeriods()
    growth_factor: int = GROWTH_FACTOR


DEFAULTS = AutoscalerFlags()


def decide(
    autoscaler: HorizontalPodAutoscaler,
    scale: Scale,
    memory: ScalingHistory,
    metrics: MetricsClient,
    now: Instant,
    defaults: AutoscalerFlags = DEFAULTS,
) -> Decision:
    """Return what an autoscaler wants now, and why."""
    spec = autoscaler.spec
    least = 1 if spec.min_replicas is None else spec.min_replicas
    current, most = scale.replicas, spec.max_replicas
    if memory.recommendations is None:
        memory = ScalingHistory((TimestampedReplicas(current, now),))
    able = Condition(ABLE, "True", "SucceededGetScale", GOT_SCALE)
    begun = Decision(now, current, current, least, most, conditions=(able,), memory=memory)
    if current == 0 and least != 0:
        off = Condition(ACTIVE, "False", "ScalingDisabled", DISABLED)
        return _with(begun, conditions=(able, off))
    behavior = behavior_of(spec.behavior)
    if not least <= current <= most:
        above = current > most
        reason = (
            f"Current number of replicas {'above Spec.Max' if above else 'below Spec.Min'}Replicas"
        )
        return _rescaled(_with(begun, reason=reason), most if above else least, behavior)
    tolerance = tolerance_of(spec.behavior, defaults.tolerance)
    scene = MetricContext(
        autoscaler.metadata.namespace,
        current,
        scale.reported,
        scale.pods,
        now,
        tolerance,
        defaults.patience,
    )
    measured = _measured(begun, scale, spec.metrics, scene, metrics)
    if measured.failed or measured.recommended is None:
        return measured
    return _limited(measured, behavior, defaults)


GOT_SCALE = "the HPA controller was able to get the target's current scale"
DISABLED = "scaling is disabled since the replica count of the target is zero"


def _with(decision: Decision, **changes: Any) -> Decision:
    fields = {name: getattr(decision, name) for name in decision.__struct_fields__}
    return Decision(**{**fields, **changes})


def _rescaled(decision: Decision, wanted: int, behavior: Behavior | None) -> Decision:
    """Decide on a number, and note how many pods come or go: the policies of a behavior count them."""
    memory, current, now = decision.memory, decision.current, decision.at
    if behavior is not None and wanted > current:
        added = store_scale_event(memory.added, wanted - current, now, behavior.up)
        memory = ScalingHistory(memory.recommendations, added, memory.removed)
    elif behavior is not None and wanted < current:
        removed = store_scale_event(memory.removed, current - wanted, now, behavior.down)
        memory = ScalingHistory(memory.recommendations, memory.added, removed)
    return _with(decision, wanted=wanted, memory=memory)


def build_status(
    decision: Decision, status: HorizontalPodAutoscalerStatus
) -> HorizontalPodAutoscalerStatus:
    """Return the autoscaler's status after a decision has been applied to the target."""
    conditions = status.conditions
    for each in decision.conditions:
        conditions = set_condition(conditions, each, decision.at)
    if decision.scales:
        text = f"the HPA controller was able to update the target scale to {decision.wanted}"
        done = Condition(ABLE, "True", "SucceededRescale", text)
        conditions = set_condition(conditions, done, decision.at)
    return HorizontalPodAutoscalerStatus(
        last_scale_time=decision.at if decision.scales else status.last_scale_time,
        current_replicas=decision.current,
        desired_replicas=status.desired_replicas if decision.failed else decision.wanted,
        current_metrics=decision.measured,
        conditions=conditions,
    )


# --- measuring


def _measured(
    begun: Decision,
    scale: Scale,
    metrics: tuple[Json, ...],
    scene: MetricContext,
    source: MetricsClient,
) -> Decision:
    """Ask all metrics; the highest recommendation counts."""
    trouble = _selector_trouble(scale)
    if trouble is not None:
        told = _with(begun, notices=(Notice(trouble.reason, trouble.text),))
        return _failed(told, trouble, trouble.summary, trouble.text)
    sums: list[MetricResult] = []
    statuses: list[Json] = []
    notices: list[Notice] = []
    first: MetricUnavailableError | None = None
    best, name = 0, ""
    for metric in metrics:
        try:
            found = compute_replicas_for_metric(metric, scene, source)
        except MetricUnavailableError as problem:
            first = first or problem
            notices.append(Notice(problem.reason, problem.text))
            sums.append(MetricResult(metric, trouble=problem.text))
            # An entry of a metric that has no value: all that Go prints of it.
            statuses.append({"type": ""})
            continue
        sums.append(MetricResult(metric, found.recommendation))
        statuses.append(found.status)
        if best == 0 or found.recommendation.replicas > best:
            best, name = found.recommendation.replicas, found.name
    seen = _with(begun, sums=tuple(sums), measured=tuple(statuses), notices=tuple(notices))
    if first is not None and (len(notices) == len(metrics) or best < scene.replicas):
        text = f"{len(notices)} invalid out of {len(metrics)}"
        whole = f"invalid metrics ({text}), first error is: {first.summary}"
        message = f"the HPA was unable to compute the replica count: {first.text}"
        return _failed(seen, first, whole, message)
    valid = f"the HPA was able to successfully calculate a replica count from {name}"
    active = Condition(ACTIVE, "True", "ValidMetricFound", valid)
    return _with(seen, recommended=best, metric=name, conditions=(*seen.conditions, active))


def _failed(
    decision: Decision, trouble: MetricUnavailableError, summary: str, message: str
) -> Decision:
    inactive = Condition(ACTIVE, "False", trouble.reason, message)
    notices = (*decision.notices, Notice("FailedComputeMetricsReplicas", summary))
    conditions = (*decision.conditions, inactive)
    return _with(
        decision, failed=True, trouble=trouble.text, notices=notices, conditions=conditions
    )


def _selector_trouble(scale: Scale) -> MetricUnavailableError | None:
    if len(scale.rivals) > 1:
        text = (
            f"pods by selector {scale.selector} are controlled by multiple HPAs: "
            f"[{' '.join(scale.rivals)}]"
        )
        return MetricUnavailableError("AmbiguousSelector", text, text)
    return None


# --- limiting


def _limited(decision: Decision, behavior: Behavior | None, defaults: AutoscalerFlags) -> Decision:
    """Let windows, policies and bounds have their say."""
    wanted, current, now = decision.recommended or 0, decision.current, decision.at
    memory = decision.memory
    earlier = memory.recommendations or ()
    stabilized = stabilize_recommendation(wanted, current, earlier, now, behavior)
    if behavior is None:
        limited = apply_default_limits(
            stabilized.replicas, current, decision.least, decision.most, defaults.growth_factor
        )
    else:
        limited = apply_behavior_limits(
            stabilized.replicas,
            current,
            decision.least,
            decision.most,
            memory.added,
            memory.removed,
            now,
            behavior,
        )
    recommendations = store_recommendation(earlier, wanted, now, behavior)
    reason = f"{decision.metric} above target" if wanted > current else ""
    reason = "All metrics below target" if wanted < current else reason
    is_limited = "False" if limited.replicas == stabilized.replicas else "True"
    # Set in place: upstream's second word on AbleToScale takes the place of the first.
    conditions = (
        Condition(ABLE, "True", stabilized.reason, stabilized.message),
        *decision.conditions[1:],
        Condition(LIMITED, is_limited, limited.reason, limited.message),
    )
    judged = _with(
        decision,
        stabilized=stabilized,
        held_until=scale_down_allowed_at(stabilized, earlier, behavior),
        limited=limited,
        reason=reason,
        conditions=conditions,
        memory=ScalingHistory(recommendations, memory.added, memory.removed),
    )
    return _rescaled(judged, limited.replicas, behavior)


# --- reading a behavior


def behavior_of(content: Json | None) -> Behavior | None:
    """Parse `spec.behavior`. Return None if it's unset, in which case different rules apply."""
    if content is None:
        return None
    usual = Behavior()
    return Behavior(
        _rules(content.get("scaleUp") or {}, usual.up),
        _rules(content.get("scaleDown") or {}, usual.down),
    )


def _rules(content: Json, usual: ScalingRules) -> ScalingRules:
    window = content.get("stabilizationWindowSeconds")
    policies = tuple(
        ScalingPolicy(each["type"], each["value"], each["periodSeconds"] * SECOND)
        for each in content.get("policies") or ()
    )
    return ScalingRules(
        policies or usual.policies,
        content.get("selectPolicy") or usual.select,
        usual.window if window is None else window * SECOND,
    )


def tolerance_of(content: Json | None, usual: float) -> Tolerance:
    """Return how far a ratio may be from 1, upwards and downwards."""
    given = [((content or {}).get(way) or {}).get("tolerance") for way in ("scaleUp", "scaleDown")]
    up, down = (usual if each is None else float(quantities.parse_quantity(each)) for each in given)
    return Tolerance(up, down)
