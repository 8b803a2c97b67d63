"""Static analysis of which files a container's script fills, and when."""

import re
import shlex

from simulation.containers import script_analysis
from simulation.containers.images.profiles import SHELLS
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Bytes, Duration, Instant
from simulation.shell.coreutils import dd

HINT = re.compile(r"\b(?:dd|fallocate|yes)\b|/dev/(?:zero|u?random)\b")
CHANGES = re.compile(r"[$`*]")
COUNTED = re.compile(
    r"for\s+\w+\s+in\s+(?:\$\(seq\s+(?:(\d{1,9})\s+)?(\d{1,9})\)|\{(\d{1,9})\.\.(\d{1,9})\})"
)
LISTED = re.compile(r"for\s+\w+\s+in\s+(.*)")
ENDLESS = 1 << 30
"""Rounds that no lab lives to see the end of."""


class Filled(Record):
    """A file that grows."""

    path: str
    size: Bytes
    """What each round adds."""
    after: Duration
    """From the start of the script until the first."""
    every: Duration = SECOND
    rounds: int = 1

    def size_at(self, age: Duration) -> Bytes:
        """Return how large it is when the script has run for so long."""
        return self.size * self._done(age)

    def next_after(self, age: Duration) -> Duration | None:
        """Return when it grows next, None if it has grown all that it will."""
        done = self._done(age)
        return self.after + done * self.every if done < self.rounds else None

    def _done(self, age: Duration) -> int:
        return min(self.rounds, 1 + (age - self.after) // self.every) if age >= self.after else 0


def read(words: tuple[str, ...]) -> tuple[Filled, ...]:
    """Return which files a command fills."""
    text = words[-1] if words and words[0] in SHELLS and len(words) > 1 else shlex.join(words)
    if not HINT.search(text):
        return ()
    found: list[Filled] = []
    elapsed, rounds, inner = 0, 0, list[Filled]()
    begun = 0
    for step in script_analysis.steps_of(text):
        if step.startswith(("while", "until", "for")):
            rounds, begun, inner = _rounds(step), elapsed, []
        elif step.split()[0] == "done":
            found += _again(inner, elapsed - begun, rounds)
            elapsed = begun + (elapsed - begun) * min(rounds, ENDLESS)
            rounds, inner = 0, []
        else:
            filling = dd.filled_by(dd.read(step))
            if filling is not None:
                into = inner if rounds else found
                into.append(Filled(filling.path, filling.size, elapsed))
        elapsed += script_analysis.sleep_duration(step)
    return (*found, *_again(inner, elapsed - begun, rounds))


def sizes(filled: tuple[Filled, ...], began: Instant, now: Instant) -> dict[str, Bytes]:
    """Return how large the files are by now that are there."""
    found: dict[str, Bytes] = {}
    for each in filled:
        size = each.size_at(now - began)
        if size:
            path, *changes = CHANGES.split(each.path)
            # One file stands for all whose names a loop makes up.
            name = f"{path}1" if changes else path
            found[name] = found.get(name, 0) + size if changes else size
    return found


def _again(inner: list[Filled], lasts: Duration, rounds: int) -> list[Filled]:
    """Return the files that a loop's iterations fill. A file with a fixed name is only overwritten."""
    every = max(lasts, SECOND)
    return [
        Filled(each.path, each.size, each.after, every, rounds)
        if CHANGES.search(each.path)
        else each
        for each in inner
    ]


def _rounds(step: str) -> int:
    counted = COUNTED.match(step)
    if counted is not None:
        first, last = counted[1] or counted[3] or "1", counted[2] or counted[4]
        return max(1, int(last) - int(first) + 1)
    listed = LISTED.match(step)
    return max(1, len(listed[1].split())) if listed is not None else ENDLESS
