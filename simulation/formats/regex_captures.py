"""Linear-time regular expression search with PCRE-style capture groups (a Pike VM).

Follows all paths through a pattern in parallel, in priority order, and each path carries its own captures.
The winning match is the one that a backtracking search would have found first.
"""

from functools import lru_cache

from simulation.formats.regex import (
    ASSERTIONS,
    EDGE,
    OTHER,
    WORD,
    CharPredicate,
    Node,
    Parser,
    UnsupportedPattern,
)
from simulation.kernel.budget import allow_slice, charge
from simulation.kernel.limits import CAPTURE_STATES_MAX, CAPTURE_STEPS_MAX
from simulation.kernel.records import Record

CaptureOffsets = tuple[int, ...]
"""Where each group begins and ends, -1 where it was not passed; the whole match is group 0."""


class SearchResult(Record):
    """What came of a search."""

    groups: tuple[str, ...] | None
    """The whole match and what each group captured; None if nothing matches."""
    steps: int


class Step:
    """One place of a pattern: a sign to read, a choice, a mark to set, or a condition."""

    __slots__ = ("condition", "mark", "test", "ways")

    def __init__(
        self,
        ways: tuple[int, ...] = (),
        test: CharPredicate | None = None,
        mark: int = -1,
        condition: str = "",
    ) -> None:
        self.ways, self.test, self.mark, self.condition = ways, test, mark, condition


class Program:
    """A compiled pattern."""

    def __init__(self, text: str, ignore_case: bool) -> None:
        parser = Parser(text.removeprefix("(?i)"), ignore_case, is_perl=True)
        pattern = parser.pattern()
        self.steps: list[Step] = []
        self._visits = 0
        self.marks = 2 * (parser.groups + 1)
        self.end = self._add(Step())
        closed = self._add(Step((self.end,), mark=1))
        self.start = self._add(Step((self._built(pattern, closed),), mark=0))

    def _add(self, step: Step) -> int:
        if len(self.steps) >= CAPTURE_STATES_MAX:
            raise UnsupportedPattern
        self.steps.append(step)
        return len(self.steps) - 1

    def _built(self, node: Node, then: int) -> int:
        """Compile a node that continues at the given step, and return the node's first step."""
        # Repeating an empty group adds no steps, so the limit on steps wouldn't stop it.
        self._visits += 1
        if self._visits > CAPTURE_STATES_MAX * 10:
            raise UnsupportedPattern
        if node.sort == "sign":
            return self._add(Step((then,), test=node.test))
        if node.sort == "assert":
            return self._add(Step((then,), condition=node.name))
        if node.sort == "then":
            for part in reversed(node.parts):
                then = self._built(part, then)
            return then
        if node.sort == "or":
            return self._add(Step(tuple(self._built(part, then) for part in node.parts)))
        if node.sort == "group":
            closed = self._add(Step((then,), mark=2 * node.number + 1))
            return self._add(Step((self._built(node.parts[0], closed),), mark=2 * node.number))
        return self._repeated(node, then)

    def _repeated(self, node: Node, then: int) -> int:
        inner = node.parts[0]

        def choice(again: int, further: int) -> tuple[int, ...]:
            return (further, again) if node.is_lazy else (again, further)

        if node.most is None:
            loop = self._add(Step())
            self.steps[loop].ways = choice(self._built(inner, loop), then)
            then = loop
        else:
            after = then
            for _ in range(node.most - node.least):
                then = self._add(Step(choice(self._built(inner, then), after)))
        for _ in range(node.least):
            then = self._built(inner, then)
        return then


class Search:
    """One search of a program in a text."""

    def __init__(self, program: Program, text: str, begin: int = 0) -> None:
        """begin: from where on a match may begin; what stands before it still does."""
        self.program, self.text, self.begin, self.steps = program, text, begin, 0

    def run(self) -> CaptureOffsets | None:
        """Return the marks of the match that begins first, or None; raise Unsupported if it is too long."""
        found: CaptureOffsets | None = None
        ways: list[tuple[int, CaptureOffsets]] = []
        for at in range(self.begin, len(self.text) + 1):
            fresh = [(self.program.start, (-1,) * self.program.marks)] if found is None else []
            ways, ended = self._followed([*ways, *fresh], at)
            found = ended or found
            if not ways and found is not None:
                break
        return found

    def _followed(
        self, ways: list[tuple[int, CaptureOffsets]], at: int
    ) -> tuple[list[tuple[int, CaptureOffsets]], CaptureOffsets | None]:
        """Return the ways that are open behind the next sign, and the marks if one has ended here."""
        allow_slice(2 + 2 * len(ways))
        further: list[tuple[int, CaptureOffsets]] = []
        seen: set[int] = set()
        before, after = _sort(self.text[at - 1 : at] if at else ""), _sort(self.text[at : at + 1])
        waiting = ways[::-1]
        while waiting:
            number, marks = waiting.pop()
            if number in seen:
                continue
            seen.add(number)
            self.steps += 1
            if self.steps > CAPTURE_STEPS_MAX:
                raise UnsupportedPattern
            if number == self.program.end:
                # Whatever was preferred less is given up.
                return further, marks
            step = self.program.steps[number]
            if step.test is not None:
                if at < len(self.text) and step.test(self.text[at]):
                    further.append((step.ways[0], marks))
                continue
            if step.condition and not ASSERTIONS[step.condition](before, after):
                continue
            if step.mark >= 0:
                marks = (*marks[: step.mark], at, *marks[step.mark + 1 :])
            waiting += [(way, marks) for way in reversed(step.ways)]
        return further, None


def _sort(sign: str) -> int:
    if not sign:
        return EDGE
    return WORD if sign.isalnum() or sign == "_" else OTHER


@lru_cache(maxsize=256)
def compile_pattern(text: str, ignore_case: bool = False) -> Program:
    """Compile a pattern. Raise InvalidPattern or UnsupportedPattern."""
    return Program(text, ignore_case)


def search_with_budget(
    pattern: str, text: str, ignore_case: bool, begin: int = 0
) -> CaptureOffsets | None:
    """Return the capture offsets of the first match. Charge the work budget even if the search is abandoned."""
    charge(5 + len(pattern) // 4)
    finding = Search(compile_pattern(pattern, ignore_case), text, begin)
    try:
        return finding.run()
    finally:
        charge(finding.steps * 2)


@lru_cache(maxsize=4_096)
def search(pattern: str, text: str, ignore_case: bool = False) -> SearchResult:
    """Return what a pattern captures in a string. Raise InvalidPattern or UnsupportedPattern."""
    finding = Search(compile_pattern(pattern, ignore_case), text)
    marks = finding.run()
    if marks is None:
        return SearchResult(None, finding.steps)
    spans = zip(marks[::2], marks[1::2], strict=True)
    return SearchResult(tuple(text[a:b] if 0 <= a <= b else "" for a, b in spans), finding.steps)
