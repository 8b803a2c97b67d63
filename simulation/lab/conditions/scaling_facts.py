"""Autoscaler facts that conditions can read: replica limits, the latest decision and the current preview.

`goal` and `used` refer to the first metric, as a percentage of the request or in thousandths.
"""

from collections.abc import Callable
from typing import Any

from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.rules.autoscaling.behavior import DESIRED_WITHIN_RANGE
from simulation.kube.rules.autoscaling.decision import Decision
from simulation.kube.rules.autoscaling.replica_calculator import Recommendation
from simulation.lab import autoscaler_preview
from simulation.lab.conditions.fields import Facts, Field


def _latest(none: Any, read: Callable[[Decision], Any]) -> Field:
    """Return a field that is read off the latest decision, and what it is before there is one."""

    def reading(facts: Facts, found: HorizontalPodAutoscaler) -> Any:
        decision = autoscaler_preview.latest_decision(facts.world, found)
        return none if decision is None else read(decision)

    return none, reading


def _present(none: Any, read: Callable[[Decision], Any]) -> Field:
    """Return a field that is read off what the autoscaler would make of this instant."""

    def reading(facts: Facts, found: HorizontalPodAutoscaler) -> Any:
        decision = autoscaler_preview.preview_decision(facts.world, found)
        return none if decision is None else read(decision)

    return none, reading


def _first(decision: Decision) -> Recommendation | None:
    return next(
        (each.recommendation for each in decision.sums if each.recommendation is not None), None
    )


def _used(decision: Decision) -> int:
    first = _first(decision)
    return first.current if first is not None else -1


def _goal(decision: Decision) -> int:
    first = _first(decision)
    return first.target if first is not None else 0


def _limited_by(decision: Decision) -> str:
    limited = decision.limited
    return limited.reason if limited is not None and limited.reason != DESIRED_WITHIN_RANGE else ""


AUTOSCALER: dict[str, Field] = {
    "name": ("", lambda facts, found: found.metadata.name),
    "exists": (False, lambda facts, found: True),
    "target": ("", lambda facts, found: found.spec.scale_target_ref.name),
    "min": (0, lambda facts, found: found.spec.min_replicas or 1),
    "max": (0, lambda facts, found: found.spec.max_replicas),
    "goal": _present(0, _goal),
    "pods": _latest(0, lambda decision: decision.current),
    "wanted": _latest(0, lambda decision: decision.wanted),
    "recommended": _latest(0, lambda decision: decision.recommended or 0),
    "used": _latest(-1, _used),
    "needed": _present(0, lambda decision: decision.recommended or 0),
    "held": _latest(False, lambda decision: decision.held_until is not None),
    "limited": _latest("", _limited_by),
    "working": _latest(False, lambda decision: decision.recommended is not None),
}
"""needed: what the sum comes to at this instant. held: it would shrink if it had not wanted more
lately. working: it could calculate a number at its latest look."""
