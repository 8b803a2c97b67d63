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

WITHIN = "DesiredWithinRange"
TOO_FEW, TOO_MANY = "TooFewReplicas", "TooManyReplicas"
UP_LIMIT, DOWN_LIMIT = "ScaleUpLimit", "ScaleDownLimit"
UP_STABILIZED, DOWN_STABILIZED = "ScaleUpStabilized", "ScaleDownStabilized"
READY = "ReadyForNewScale"

MESSAGES = {
    WITHIN: "the desired count is within the acceptable range",
    TOO_FEW: "the desired replica count is less than the minimum replica count",
    TOO_MANY: "the desired replica count is more than the maximum replica count",
    UP_LIMIT: "the desired replica count is increasing faster than the maximum scale rate",
    DOWN_LIMIT: "the desired replica count is decreasing faster than the maximum scale rate",
    UP_STABILIZED: "recent recommendations were lower than current one, applying the lowest recent "
    "recommendation",
    DOWN_STABILIZED: "recent recommendations were higher than current one, applying the highest "
    "recent recommendation",
    READY: "recommended size matches current size",
}


class Policy(Record):
    """The number or percentage of pods that may change in a period."""

    type: str
    value: int
    period: Duration


class Rules(Record):
    """The policies and stabilization window for one direction."""

    policies: tuple[Policy, ...] = ()
    select: str = "Max"
    """Max takes the policy that changes most, Min the one that changes least."""
    window: Duration = 0

    @property
    def longest(self) -> Duration:
        """Return the longest period of a policy."""
        return max((each.period for each in self.policies), default=0)


class Behavior(Record):
    """The scaling rules for both directions."""

    up: Rules = Rules((Policy("Pods", 4, 15 * SECOND), Policy("Percent", 100, 15 * SECOND)))
    down: Rules = Rules((Policy("Percent", 100, 15 * SECOND),), window=DOWNSCALE_WINDOW)


class Dated(Record):
    """A number of replicas that was recommended, added or removed at a given time."""

    replicas: int
    at: Instant


class Verdict(Record):
    """A replica count after stabilization or limits, with the reason."""

    replicas: int
    reason: str

    @property
    def message(self) -> str:
        """Return Kubernetes' own words for the reason."""
        return MESSAGES[self.reason]


# --- windows


def stabilized(
    recommended: int,
    current: int,
    earlier: Sequence[Dated],
    now: Instant,
    behavior: Behavior | None,
) -> Verdict:
    """Adjust the newest recommendation using those within the stabilization window."""
    if behavior is None:
        recent = _since(earlier, now, DOWNSCALE_WINDOW)
        highest = max((recommended, *recent))
        return Verdict(highest, DOWN_STABILIZED if highest != recommended else READY)
    least = min((recommended, *_since(earlier, now, behavior.up.window)))
    most = max((recommended, *_since(earlier, now, behavior.down.window)))
    found = min(max(current, least), most)
    if found == recommended:
        return Verdict(found, READY)
    return Verdict(found, UP_STABILIZED if recommended >= current else DOWN_STABILIZED)


def released_at(
    found: Verdict, earlier: Sequence[Dated], behavior: Behavior | None
) -> Instant | None:
    """Return when the recommendation that blocks a scale-down expires, or None if there is none."""
    if found.reason != DOWN_STABILIZED:
        return None
    window = DOWNSCALE_WINDOW if behavior is None else behavior.down.window
    holding = [each.at for each in earlier if each.replicas >= found.replicas]
    return max(holding) + window if holding else None


def _since(earlier: Sequence[Dated], now: Instant, window: Duration) -> list[int]:
    return [each.replicas for each in earlier if now - each.at < window]


def remembered(
    earlier: Sequence[Dated], replicas: int, now: Instant, behavior: Behavior | None
) -> tuple[Dated, ...]:
    """Add a recommendation, replacing one that is outside every window."""
    longest = DOWNSCALE_WINDOW
    if behavior is not None:
        longest = max(behavior.up.window, behavior.down.window)
    return _stored(earlier, Dated(replicas, now), [now - each.at >= longest for each in earlier])


def recorded(
    changes: Sequence[Dated], replicas: int, now: Instant, rules: Rules
) -> tuple[Dated, ...]:
    """Add a scale event for one direction, replacing one that is outside every policy's period."""
    outdated = [now - each.at >= rules.longest for each in changes]
    return _stored(changes, Dated(replicas, now), outdated)


def _stored(earlier: Sequence[Dated], new: Dated, is_outdated: Sequence[bool]) -> tuple[Dated, ...]:
    """Put something into the last slot that is free, as upstream does, or behind all."""
    slots = list(earlier)
    free = [place for place, outdated in enumerate(is_outdated) if outdated]
    if free:
        slots[free[-1]] = new
    else:
        slots.append(new)
    return tuple(slots)


# --- rates and bounds


def changed_within(changes: Sequence[Dated], now: Instant, period: Duration) -> int:
    """Return how many pods were added, or removed, in a period."""
    return sum(_since(changes, now, period))


def policy_limits(
    current: int,
    added: Sequence[Dated],
    removed: Sequence[Dated],
    now: Instant,
    rules: Rules,
    upwards: bool,
) -> tuple[int, ...]:
    """Return up or down to which number each policy lets it go now."""
    found = []
    for policy in rules.policies:
        begun = current - changed_within(added, now, policy.period)
        begun += changed_within(removed, now, policy.period)
        if policy.type == "Pods":
            found.append(begun + policy.value if upwards else begun - policy.value)
        elif upwards:
            # Rounded up, or a few pods would never become more.
            found.append(math.ceil(begun * (1 + policy.value / 100)))
        else:
            found.append(int(begun * (1 - policy.value / 100)))
    return tuple(found)


def rate_limit(
    current: int,
    added: Sequence[Dated],
    removed: Sequence[Dated],
    now: Instant,
    rules: Rules,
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


def bounded(
    wanted: int, current: int, least: int, most: int, factor: int = GROWTH_FACTOR
) -> Verdict:
    """Apply the replica limits of an autoscaler that has no behavior."""
    growth = max(factor * current, GROWTH_LEAST)
    if wanted < least:
        return Verdict(least, TOO_FEW)
    if most > growth:
        return Verdict(growth, UP_LIMIT) if wanted > growth else Verdict(wanted, WITHIN)
    return Verdict(most, TOO_MANY) if wanted > most else Verdict(wanted, WITHIN)


def slowed(
    wanted: int,
    current: int,
    least: int,
    most: int,
    added: Sequence[Dated],
    removed: Sequence[Dated],
    now: Instant,
    behavior: Behavior,
) -> Verdict:
    """Apply a behavior's rate policies and the minimum and maximum replica counts."""
    if wanted > current:
        limit = max(rate_limit(current, added, removed, now, behavior.up, True), current)
        highest, reason = (limit, UP_LIMIT) if most > limit else (most, TOO_MANY)
        return Verdict(highest, reason) if wanted > highest else Verdict(wanted, WITHIN)
    if wanted < current:
        limit = min(rate_limit(current, added, removed, now, behavior.down, False), current)
        lowest, reason = (limit, DOWN_LIMIT) if least < limit else (least, TOO_FEW)
        return Verdict(lowest, reason) if wanted < lowest else Verdict(wanted, WITHIN)
    return Verdict(wanted, WITHIN)
