r"""Linear-time matcher for grep's regular expressions.

Python's engine backtracks, which takes 2ⁿ steps for `(a|a)*b`. This matcher follows all paths in parallel, one
character at a time (Thompson's construction). It caches the set of states reached after each character, so later
lines cost one lookup per character. Every lookup and every path followed is charged to the work budget.

Supports the syntax of grep -E. Lookaheads and backreferences, (?=…) and \1, can't be matched this way.
"""

import re

from simulation.formats.regex import (
    ASSERTIONS,
    EDGE,
    OTHER,
    WORD,
    CharPredicate,
    InvalidPattern,
    Node,
    Parser,
    UnsupportedPattern,
)
from simulation.kernel.budget import charge
from simulation.shell.limits import PATTERN_STATES_MAX

__all__ = ("InvalidPattern", "Pattern", "UnsupportedPattern", "to_extended")

WHOLE = {"": (), "line": ("^", "$"), "word": ("no word before", "no word after")}
"""What must stand around a pattern: anything, or what -x and -w of grep want."""


CHUNK = 4_096
"""Characters that are matched between two charges."""
LITERAL = re.compile(r"[\w /:=,@-]+")
"""A pattern that only matches itself, and needs no automaton."""

SWAPPED = {sign: f"\\{sign}" for sign in "|()+?{}"}
SWAPPED |= {escaped: sign for sign, escaped in SWAPPED.items()}


def to_extended(pattern: str, is_extended: bool = False) -> str:
    r"""Convert a basic regular expression to an extended one: \| becomes |."""
    if is_extended:
        return pattern
    return re.sub(r"\\[|()+?{}]|[|()+?{}]", lambda found: SWAPPED[found.group()], pattern)


class Pattern:
    """A compiled pattern."""

    def __init__(self, text: str, ignore_case: bool = False, whole: str = "") -> None:
        """Read a pattern; raise Invalid or Unsupported.

        whole: "line" or "word" if nothing less may be found (`WHOLE`).
        """
        charge(20 + len(text) * 5)
        self._literal = text if LITERAL.fullmatch(text) and not (ignore_case or whole) else ""
        # State to what it does: a test and where it leads, or an assertion, or several ways.
        self._tests: list[tuple[CharPredicate, int] | None] = []
        self._ways: list[tuple[int, ...]] = []
        self._asserts: list[str] = []
        self._end = self._state()
        pattern = Parser(text, ignore_case).pattern()
        if whole:
            before, after = (Node("assert", name=each) for each in WHOLE[whole])
            pattern = Node("then", before, pattern, after)
        self._start = self._built(pattern, self._end)
        self._floating = _Ways()
        self._anchored = _Ways()

    # --- looking for it

    def matches(self, line: str) -> bool:
        """Tell whether a pattern is found in a line."""
        if self._literal:
            charge(len(line) >> 7)
            return self._literal in line
        ways = self._floating
        place = ways.number(frozenset(), EDGE)
        for start in range(0, len(line), CHUNK):
            chunk = line[start : start + CHUNK]
            charge(2 + len(chunk) // 6)
            for sign in chunk:
                held, place = ways.table.get((place, sign)) or self._step(ways, place, sign)
                if held:
                    return True
        return (ways.table.get((place, "")) or self._step(ways, place, ""))[0]

    def found(self, line: str) -> list[str]:
        """Return what is found in a line, the longest at each place, from left to right."""
        spans, at = [], 0
        while at <= len(line):
            end = self._longest(line, at)
            if end > at:
                spans.append(line[at:end])
            at = max(end, at + 1)
        return spans

    def _longest(self, line: str, begin: int) -> int:
        ways = self._anchored
        place = ways.number(frozenset((self._start,)), _sort(line[begin - 1 : begin]))
        end = -1
        charge(2)
        for at in range(begin, len(line) + 1):
            charge(1)
            sign = line[at : at + 1]
            held, place = ways.table.get((place, sign)) or self._step(ways, place, sign)
            if held:
                end = at
            if not ways.places[place][0]:
                break
        return end

    def _step(self, ways: "_Ways", place: int, sign: str) -> tuple[bool, int]:
        """Follow all ways over one sign, or to the end of the line; remember where they lead."""
        open_ways, before = ways.places[place]
        after = _sort(sign)
        waiting = list(open_ways)
        if ways is self._floating:
            waiting.append(self._start)
        seen: set[int] = set()
        further: set[int] = set()
        while waiting:
            state = waiting.pop()
            if state in seen:
                continue
            seen.add(state)
            test = self._tests[state]
            if test is not None:
                if sign and test[0](sign):
                    further.add(test[1])
            elif not self._asserts[state] or ASSERTIONS[self._asserts[state]](before, after):
                waiting += self._ways[state]
        charge(5 + len(seen))
        if len(ways.table) > PATTERN_STATES_MAX * 10:
            ways.forget()
        found = (self._end in seen, ways.number(frozenset(further), after))
        ways.table[place, sign] = found
        return found

    # --- building it, from the end

    def _state(
        self, test: CharPredicate | None = None, ways: tuple[int, ...] = (), condition: str = ""
    ) -> int:
        charge(2)
        if len(self._ways) >= PATTERN_STATES_MAX:
            raise UnsupportedPattern
        self._tests.append((test, ways[0]) if test is not None else None)
        self._ways.append(ways)
        self._asserts.append(condition)
        return len(self._ways) - 1

    def _built(self, node: Node, then: int) -> int:
        """Build the states for a node that continues at state `then`, and return the first."""
        charge(1)
        if node.sort == "sign":
            return self._state(node.test, (then,))
        if node.sort == "assert":
            return self._state(None, (then,), node.name)
        if node.sort == "then":
            for part in reversed(node.parts):
                then = self._built(part, then)
            return then
        if node.sort == "group":
            return self._built(node.parts[0], then)
        if node.sort == "or":
            return self._state(None, tuple(self._built(part, then) for part in node.parts))
        inner = node.parts[0]
        if node.most is None:
            again = self._state()
            self._ways[again] = (self._built(inner, again), then)
            then = again
        for _ in range((node.most or node.least) - node.least):
            then = self._state(None, (self._built(inner, then), then))
        for _ in range(node.least):
            then = self._built(inner, then)
        return then


class _Ways:
    """Which ways are open, each set of them with a number, and where each sign leads from there."""

    def __init__(self) -> None:
        self.forget()

    def forget(self) -> None:
        """Clear the cache, which has a size limit too."""
        self.table: dict[tuple[int, str], tuple[bool, int]] = {}
        self.places: list[tuple[frozenset[int], int]] = []
        self._numbers: dict[tuple[frozenset[int], int], int] = {}

    def number(self, open_ways: frozenset[int], before: int) -> int:
        """Return the number of a set of open ways after a sign of some sort."""
        place = (open_ways, before)
        if place not in self._numbers:
            self._numbers[place] = len(self.places)
            self.places.append(place)
        return self._numbers[place]


def _sort(sign: str) -> int:
    if not sign:
        return EDGE
    return WORD if sign.isalnum() or sign == "_" else OTHER
