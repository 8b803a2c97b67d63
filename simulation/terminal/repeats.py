"""Counts how often a line is repeated while the lab's clock is paused.

Randomness is a function of the instant, so a repeated request would always reach the same pod, but a learner who
sends two requests expects two draws. The counts aren't stored, and sessions, which are, always see 0. Reads
therefore leave no trace, and a replayed lab behaves the same way.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from simulation.kernel.units import Instant
from simulation.kube.network.hops import A_MARK, A_NOTE, NOTHING
from simulation.terminal.limits import REPEATS_MAX


class RepeatCounter:
    """Counts the lines typed at one instant."""

    def __init__(self) -> None:
        self.again = 0
        """How often the line that is being answered was typed before at this instant."""
        self.leaves = NOTHING
        """What a request leaves behind that is sent now."""
        self._at: Instant = -1
        self._counts: dict[tuple[str, ...], int] = {}

    @contextmanager
    def counted(self, more: int) -> Iterator[None]:
        """Answer a command of a line in which so many came before it, at the same instant."""
        self.again += more
        try:
            yield
        finally:
            self.again -= more

    @contextmanager
    def reading(self, now: Instant, words: Sequence[str]) -> Iterator[None]:
        """Count a line, and know how often it was typed before for as long as it is answered."""
        if now != self._at or len(self._counts) >= REPEATS_MAX:
            self._at, self._counts = now, {}
        key = tuple(words)
        self.again = self._counts.get(key, 0)
        self._counts[key] = self.again + 1
        self.leaves = A_NOTE
        try:
            yield
        finally:
            self.again, self.leaves = 0, NOTHING

    @contextmanager
    def acting(self) -> Iterator[None]:
        """Run a command that is part of the lab's history."""
        self.leaves = A_MARK
        try:
            yield
        finally:
            self.leaves = NOTHING
