"""HorizontalPodAutoscaler types."""

from typing import Any

from simulation.kernel.records import Record
from simulation.kernel.units import Instant
from simulation.kube.objects.meta import Condition, KubeObject


class CrossVersionObjectReference(Record):
    """What is scaled."""

    kind: str = ""
    name: str = ""
    api_version: str = ""


class HorizontalPodAutoscalerSpec(Record):
    """Bounds and metrics."""

    scale_target_ref: CrossVersionObjectReference = CrossVersionObjectReference()
    min_replicas: int | None = None
    max_replicas: int = 0
    metrics: tuple[dict[str, Any], ...] = ()
    behavior: dict[str, Any] | None = None


class HorizontalPodAutoscalerStatus(Record):
    """What was measured, and what the autoscaler made of it."""

    observed_generation: int | None = None
    last_scale_time: Instant | None = None
    current_replicas: int = 0
    desired_replicas: int = 0
    current_metrics: tuple[dict[str, Any], ...] = ()
    conditions: tuple[Condition, ...] = ()


class HorizontalPodAutoscaler(KubeObject, frozen=True, gc=False, tag="HorizontalPodAutoscaler"):
    """Scales a workload by its load."""

    spec: HorizontalPodAutoscalerSpec = HorizontalPodAutoscalerSpec()
    status: HorizontalPodAutoscalerStatus = HorizontalPodAutoscalerStatus()
