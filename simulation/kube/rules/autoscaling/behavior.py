"""Scaling behavior: stabilization windows, rate policies and replica limits.

Without a `behavior`, only two rules apply: the autoscaler scales down to the highest recommendation of the
last five minutes, and it never more than doubles. Follows pkg/controller/podautoscaler/horizontal.go.
"""

import math
from collections.abc import Sequence

from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.limits import INT32_MAX

DOWNSCALE_WINDOW: Duration = 300 * SECOND
"""--horizontal-pod-autoscaler-downscale-stabilization."""

GROWTH_FACTOR, GROWTH_LEAST = 2, 4
"""scaleUpLimitFactor and scaleUpLimitMinimum: at most twice the pods, four are always allowed."""

DESIRED_WITHIN_RANGE = "DesiredWithinRange"
TOO_FEW, TOO_MANY = "TooFewReplicas", "TooManyReplicas"
UP_LIMIT, DOWN_LIMIT = "ScaleUpLimit", "ScaleDownLimit"
UP_STABILIZED, DOWN_STABILIZED = "ScaleUpStabilized", "ScaleDownStabilized"
READY_FOR_NEW_SCALE = "ReadyForNewScale"

MESSAGES = {
    DESIRED_WITHIN_RANGE: "the desired count is within the acceptable range",
    TOO_FEW: "the desired replica count is less than the minimum replica count",
    TOO_MANY: "the desired replica count is more than the maximum replica count",
    UP_LIMIT: "the desired replica count is increasing faster than the maximum scale rate",
    DOWN_LIMIT: "the desired replica count is decreasing faster than the maximum scale rate",
    UP_STABILIZED: "recent recommendations were lower than current one, applying the lowest recent "
    "recommendation",
    DOWN_STABILIZED: "recent recommendations were higher than current one, applying the highest "
    "recent recommendation",
    READY_FOR_NEW_SCALE: "recommended size matches current size",
}


class ScalingPolicy(Record):
    """The number or percentage of pods that may change in a period."""

    type: str
    value: int
    period: Duration


class ScalingRules(Record):
    """The policies and stabilization window for one direction."""

    policies: tuple[ScalingPolicy, ...] = ()
    select: str = "Max"
    """Max takes the policy that changes most, Min the one that changes least."""
    window: Duration = 0

    @property
    def longest(self) -> Duration:
        """Return the longest period of a policy."""
        return max((each.period for each in self.policies), default=0)


class Behavior(Record):
    """The scaling rules for both directions."""

    up: ScalingRules = ScalingRules(
        (ScalingPolicy("Pods", 4, 15 * SECOND), ScalingPolicy("Percent", 100, 15 * SECOND))
    )
    down: ScalingRules = ScalingRules(
        (ScalingPolicy("Percent", 100, 15 * SECOND),), window=DOWNSCALE_WINDOW
    )


class TimestampedReplicas(Record):
    """A number of replicas that was recommended, added or removed at a given time."""

    replicas: int
    at: Instant


class NormalizedReplicas(Record):
    """A replica count after stabilization or limits, with the reason."""

    replicas: int
    reason: str

    @property
    def message(self) -> str:
        """Return Kubernetes' own words for the reason."""
        return MESSAGES[self.reason]


# --- windows


def stabilize_recommendation(
    recommended: int,
    current: int,
    earlier: Sequence[TimestampedReplicas],
    now: Instant,
    behavior: Behavior | None,
) -> NormalizedReplicas:
    """Adjust the newest recommendation using those within the stabilization window."""
    if behavior is None:
        recent = _since(earlier, now, DOWNSCALE_WINDOW)
        highest = max((recommended, *recent))
        return NormalizedReplicas(
            highest, DOWN_STABILIZED if highest != recommended else READY_FOR_NEW_SCALE
        )
    least = min((recommended, *_since(earlier, now, behavior.up.window)))
    most = max((recommended, *_since(earlier, now, behavior.down.window)))
    found = min(max(current, least), most)
    if found == recommended:
        return NormalizedReplicas(found, READY_FOR_NEW_SCALE)
    return NormalizedReplicas(found, UP_STABILIZED if recommended >= current else DOWN_STABILIZED)


def scale_down_allowed_at(
    found: NormalizedReplicas, earlier: Sequence[TimestampedReplicas], behavior: Behavior | None
) -> Instant | None:
    """Return when the recommendation that blocks a scale-down expires, or None if there is none."""
    if found.reason != DOWN_STABILIZED:
        return None
    window = DOWNSCALE_WINDOW if behavior is None else behavior.down.window
    holding = [each.at for each in earlier if each.replicas >= found.replicas]
    return max(holding) + window if holding else None


def _since(earlier: Sequence[TimestampedReplicas], now: Instant, window: Duration) -> list[int]:
    return [each.replicas for each in earlier if now - each.at < window]


def store_recommendation(
    earlier: Sequence[TimestampedReplicas], replicas: int, now: Instant, behavior: Behavior | None
) -> tuple[TimestampedReplicas, ...]:
    """Add a recommendation, replacing one that is outside every window."""
    longest = DOWNSCALE_WINDOW
    if behavior is not None:
        longest = max(behavior.up.window, behavior.down.window)
    return _stored(
        earlier, TimestampedReplicas(replicas, now), [now - each.at >= longest for each in earlier]
    )


def store_scale_event(
    changes: Sequence[TimestampedReplicas], replicas: int, now: Instant, rules: ScalingRules
) -> tuple[TimestampedReplicas, ...]:
    """Add a scale event for one direction, replacing one that is outside every policy's period."""
    outdated = [now - each.at >= rules.longest for each in changes]
    return _stored(changes, TimestampedReplicas(replicas, now), outdated)


def _stored(
    earlier: Sequence[TimestampedReplicas], new: TimestampedReplicas, is_outdated: Sequence[bool]
) -> tuple[TimestampedReplicas, ...]:
    """Put something into the last slot that is free, as upstream does, or behind all."""
    slots = list(earlier)
    free = [place for place, outdated in enumerate(is_outdated) if outdated]
    if free:
        slots[free[-1]] = new
    else:
        slots.append(new)
    return tuple(slots)


# --- rates and bounds


def replicas_changed_in_period(
    changes: Sequence[TimestampedReplicas], now: Instant, period: Duration
) -> int:
    """Return how many pods were added, or removed, in a period."""
    return sum(_since(changes, now, period))


def policy_limits(
    current: int,
    added: Sequence[TimestampedReplicas],
    removed: Sequence[TimestampedReplicas],
    now: Instant,
    rules: ScalingRules,
    upwards: bool,
) -> tuple[int, ...]:
    """Return up or down to which number each policy lets it go now."""
    found = []
    for policy in rules.policies:
        begun = current - replicas_changed_in_period(added, now, policy.period)
        begun += replicas_changed_in_period(removed, now, policy.period)
        if policy.type == "Pods":
            found.append(begun + policy.value if upwards else begun - policy.value)
        elif upwards:
            # Rounded up, or a few pods would never become more.
            found.append(math.ceil(begun * (1 + policy.value / 100)))
        else:
            found.append(int(begun * (1 - policy.value / 100)))
    return tuple(found)


def calculate_scale_limit(
    current: int,
    added: Sequence[TimestampedReplicas],
    removed: Sequence[TimestampedReplicas],
    now: Instant,
    rules: ScalingRules,
    upwards: bool,
) -> int:
    """Return the highest or lowest replica count that the policies allow now."""
    if rules.select == "Disabled":
        return current
    limits = policy_limits(current, added, removed, now, rules, upwards)
    takes_highest = upwards == (rules.select != "Min")
    if not limits:
        return -INT32_MAX if takes_highest else INT32_MAX
    return max(limits) if takes_highest else min(limits)


def apply_default_limits(
    wanted: int, current: int, least: int, most: int, factor: int = GROWTH_FACTOR
) -> NormalizedReplicas:
    """Apply the replica limits of an autoscaler that has no behavior."""
    growth = max(factor * current, GROWTH_LEAST)
    if wanted < least:
        return NormalizedReplicas(least, TOO_FEW)
    if most > growth:
        return (
            NormalizedReplicas(growth, UP_LIMIT)
            if wanted > growth
            else NormalizedReplicas(wanted, DESIRED_WITHIN_RANGE)
        )
    return (
        NormalizedReplicas(most, TOO_MANY)
        if wanted > most
        else NormalizedReplicas(wanted, DESIRED_WITHIN_RANGE)
    )


def apply_behavior_limits(
    wanted: int,
    current: int,
    least: int,
    most: int,
    added: Sequence[TimestampedReplicas],
    removed: Sequence[TimestampedReplicas],
    now: Instant,
    behavior: Behavior,
) -> NormalizedReplicas:
    """Apply a behavior's rate policies and the minimum and maximum replica counts."""
    if wanted > current:
        limit = max(calculate_scale_limit(current, added, removed, now, behavior.up, True), current)
        highest, reason = (limit, UP_LIMIT) if most > limit else (most, TOO_MANY)
        return (
            NormalizedReplicas(highest, reason)
            if wanted > highest
            else NormalizedReplicas(wanted, DESIRED_WITHIN_RANGE)
        )
    if wanted < current:
        limit = min(
            calculate_scale_limit(current, added, removed, now, behavior.down, False), current
        )
        lowest, reason = (limit, DOWN_LIMIT) if least < limit else (least, TOO_FEW)
        return (
            NormalizedReplicas(lowest, reason)
            if wanted < lowest
            else NormalizedReplicas(wanted, DESIRED_WITHIN_RANGE)
        )
    return NormalizedReplicas(wanted, DESIRED_WITHIN_RANGE)
