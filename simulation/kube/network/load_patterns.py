"""Load patterns (ramp, wave and spike) and the distribution of keep-alive connections.

A pattern is divided into steps, so it causes a few dozen events instead of changing continuously. Its rate is
a pure function of time.
"""

from typing import Protocol

import msgspec

from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.network.flows import RESPONDS, Target

CONSTANT, RAMP, SPIKE, WAVE = "", "ramp", "spike", "wave"
SHAPES = (RAMP, SPIKE, WAVE)

STEPS = 40
"""Of a ramp, and of each wave."""
STEP_LEAST: Duration = SECOND
WHOLE = 1_000


class LoadPattern(Record):
    """A change from one rate to another, in requests per second."""

    shape: str
    low: int
    high: int
    begun: Instant
    over: Duration
    """How long a ramp or a spike takes, and each wave."""

    @property
    def returns(self) -> bool:
        """Tell whether it goes back to where it came from."""
        return self.shape in (SPIKE, WAVE)

    @property
    def step(self) -> Duration:
        """Return the time between two changes."""
        return self.over if self.shape == SPIKE else max(STEP_LEAST, self.over // STEPS)

    def rate_at(self, now: Instant) -> int:
        """Return what users ask for at an instant."""
        elapsed = (now - self.begun) // self.step * self.step
        if self.shape == SPIKE:
            return self.high if elapsed < self.over else self.low
        way = self.high - self.low
        if self.shape == RAMP:
            return self.high if elapsed >= self.over else self.low + way * elapsed // self.over
        part = elapsed % self.over * 2 * WHOLE // self.over
        risen = min(part, 2 * WHOLE - part)
        # Slow at the bottom and at the top, as days are.
        return self.low + way * risen * risen * (3 * WHOLE - 2 * risen) // WHOLE**3

    def is_over(self, now: Instant) -> bool:
        """Tell whether the rate stays as it is from now on."""
        return self.shape != WAVE and now - self.begun >= self.over


class Kept(Protocol):
    """A route whose users may keep their connections."""

    keeps: bool
    held: dict[str, dict[str, int]]


def weight_targets(route: Kept, backend: str, targets: list[Target]) -> list[Target]:
    """Return endpoints weighted by their share of a route's requests. Shares are equal without keep-alive."""
    if not route.keeps:
        return targets
    answering = [each.pod for each in targets if each.state == RESPONDS]
    held = route.held[backend] = redistribute_connections(route.held.get(backend, {}), answering)
    return [msgspec.structs.replace(each, weight=held.get(each.pod, 0)) for each in targets]


def redistribute_connections(held: dict[str, int], answering: list[str]) -> dict[str, int]:
    """Return each pod's share of the connections after pods were added or removed.

    Broken connections are reopened evenly across all responding pods. A new pod gets no other connections.
    """
    if not answering:
        return held
    kept = {pod: held[pod] for pod in answering if pod in held}
    lost = sum(held.values()) - sum(kept.values()) if held else WHOLE * len(answering)
    if not lost:
        return kept
    each, left = divmod(lost, len(answering))
    return {pod: kept.get(pod, 0) + each + (number < left) for number, pod in enumerate(answering)}
