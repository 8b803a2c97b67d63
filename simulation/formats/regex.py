r"""Linear-time regular expressions.

Python's engine backtracks, which takes 2ⁿ steps for `(a|a)*b`, and patterns come from users. So a
pattern is compiled to an automaton (Thompson's construction), and all paths through it are followed
in parallel. `Pattern` finds the longest match, as POSIX tools do. `search` finds the match and the
capture groups that PCRE would.

Supports the syntax of grep -E, plus PCRE's groups and lazy quantifiers. \w and \b support all scripts,
including Korean. Lookaround and backreferences, such as (?=…) and \1, can't be matched this way.
"""

import re
from collections.abc import Callable
from functools import lru_cache

from simulation.formats.limits import (
    CAPTURE_STATES_MAX,
    CAPTURE_STEPS_MAX,
    PATTERN_DEPTH_MAX,
    PATTERN_STATES_MAX,
)
from simulation.kernel.budget import allow_slice, charge
from simulation.kernel.records import Record

CaptureOffsets = tuple[int, ...]
"""The start and end of each group, or -1 if it didn't match. Group 0 is the whole match."""
CharPredicate = Callable[[str], bool]
EDGE, WORD, OTHER = 0, 1, 2
"""The kinds of character beside a position: none, a word character or any other character."""


class InvalidPattern(Exception):
    """The string isn't a valid regular expression."""


class UnsupportedPattern(Exception):
    """The pattern is valid, but can't be matched in bounded time."""


CLASSES: dict[str, CharPredicate] = {
    "alpha": str.isalpha,
    "digit": "0123456789".__contains__,
    "alnum": str.isalnum,
    "upper": str.isupper,
    "lower": str.islower,
    "space": str.isspace,
    "blank": " \t".__contains__,
    "punct": lambda char: char.isprintable() and not char.isalnum() and not char.isspace(),
    "xdigit": "0123456789abcdefABCDEF".__contains__,
}
SHORTHAND_CLASSES: dict[str, CharPredicate] = {
    "d": CLASSES["digit"],
    "s": str.isspace,
    "w": lambda char: char.isalnum() or char == "_",
}
ASSERTIONS: dict[str, Callable[[int, int], bool]] = {
    "^": lambda before, after: before == EDGE,
    "$": lambda before, after: after == EDGE,
    "\\b": lambda before, after: (before == WORD) != (after == WORD),
    "\\B": lambda before, after: (before == WORD) == (after == WORD),
    "\\<": lambda before, after: before != WORD and after == WORD,
    "\\>": lambda before, after: before == WORD and after != WORD,
    "no word before": lambda before, after: before != WORD,
    "no word after": lambda before, after: after != WORD,
}
REPEAT = re.compile(r"\{([0-9]{1,3})?(,)?([0-9]{1,3})?\}")
WHOLE = {"line": ("^", "$"), "word": ("no word before", "no word after")}
"""The assertions that grep's -x and -w put around a pattern."""
LITERAL = re.compile(r"[\w /:=,@-]+")
"""A pattern that only matches itself, and needs no automaton."""
CHUNK_LENGTH = 4_096
"""The number of characters to match between budget charges."""
BASIC_TO_EXTENDED = {char: f"\\{char}" for char in "|()+?{}"}
BASIC_TO_EXTENDED |= {escaped: char for char, escaped in BASIC_TO_EXTENDED.items()}


def to_extended(pattern: str, is_extended: bool = False) -> str:
    r"""Convert a basic regular expression to an extended one: \| becomes |."""
    if is_extended:
        return pattern
    return re.sub(r"\\[|()+?{}]|[|()+?{}]", lambda match: BASIC_TO_EXTENDED[match.group()], pattern)


def _char_kind(char: str) -> int:
    if not char:
        return EDGE
    return WORD if char.isalnum() or char == "_" else OTHER


class Node:
    """A syntax tree node. Its kind is "char", "assert", "then", "or", "group" or "repeat"."""

    def __init__(
        self,
        kind: str,
        *parts: Node,
        test: CharPredicate | None = None,
        name: str = "",
        least: int = 0,
        most: int | None = None,
        is_lazy: bool = False,
        number: int = 0,
    ) -> None:
        self.kind, self.parts, self.test, self.name = kind, parts, test, name
        self.least, self.most, self.is_lazy = least, most, is_lazy
        self.number = number
        """A group's number, starting at 1."""


class Parser:
    """Parses an extended regular expression. Raises InvalidPattern or UnsupportedPattern.

    is_perl: a question mark after a quantifier makes it lazy, as in PCRE.
    """

    def __init__(self, text: str, ignore_case: bool, is_perl: bool = False) -> None:
        self.text, self.ignore_case, self.is_perl = text, ignore_case, is_perl
        self.position = 0
        self.depth = 0
        self.group_count = 0

    def parse(self) -> Node:
        """Return the whole pattern."""
        tree = self._alternation()
        if self.position < len(self.text):
            raise InvalidPattern("Unmatched ) or \\)")
        return tree

    def _peek(self) -> str:
        return self.text[self.position : self.position + 1]

    def _alternation(self) -> Node:
        self.depth += 1
        if self.depth > PATTERN_DEPTH_MAX:
            raise UnsupportedPattern
        branches = [self._sequence()]
        while self._peek() == "|":
            self.position += 1
            branches.append(self._sequence())
        self.depth -= 1
        return branches[0] if len(branches) == 1 else Node("or", *branches)

    def _sequence(self) -> Node:
        parts: list[Node] = []
        while self._peek() not in ("", "|", ")"):
            parts.append(self._quantifiers(self._atom()))
        return Node("then", *parts)

    def _quantifiers(self, node: Node) -> Node:
        """Wrap a node in a repeat for each `*`, `+`, `?` or `{m,n}` that follows it."""
        while True:
            char = self._peek()
            if char and char in "*+?":
                self.position += 1
                min_count, max_count = {"*": (0, None), "+": (1, None), "?": (0, 1)}[char]
            elif match := REPEAT.match(self.text, self.position):
                low, comma, high = match.groups()
                if not (low or high):
                    return node
                self.position = match.end()
                min_count = int(low or 0)
                if high:
                    max_count = int(high)
                else:
                    max_count = None if comma else min_count
                if max_count is not None and max_count < min_count:
                    raise InvalidPattern("Invalid content of \\{\\}")
            else:
                return node
            is_lazy = self.is_perl and self._peek() == "?"
            if is_lazy:
                self.position += 1
            node = Node("repeat", node, least=min_count, most=max_count, is_lazy=is_lazy)

    def _atom(self) -> Node:
        char = self._peek()
        self.position += 1
        if char == "(":
            return self._group()
        if char == "[":
            return self._bracket()
        if char == "\\":
            return self._escape()
        if char in "^$":
            return Node("assert", name=char)
        if char == ".":
            return Node("char", test=lambda each: True)
        return self._char(char.__eq__)

    def _group(self) -> Node:
        """Parse what follows an opening parenthesis.

        Of the `(?` forms, only `(?:`, `(?i)` and `(?i:` are supported.
        """
        number, outer_ignore_case = 0, self.ignore_case
        if self.is_perl and self.text.startswith("?i)", self.position):
            # The flag lasts until the enclosing group ends.
            self.position += 3
            self.ignore_case = True
            return Node("then")
        if self.is_perl and self.text.startswith("?i:", self.position):
            self.position += 3
            self.ignore_case = True
        elif self._peek() == "?":
            if self.text[self.position : self.position + 2] != "?:":
                raise UnsupportedPattern
            self.position += 2
        else:
            self.group_count += 1
            number = self.group_count
        inner = self._alternation()
        if self._peek() != ")":
            raise InvalidPattern("Unmatched ( or \\(")
        self.position += 1
        self.ignore_case = outer_ignore_case
        return Node("group", inner, number=number) if number else inner

    def _escape(self) -> Node:
        letter = self._peek()
        self.position += 1
        if not letter:
            raise InvalidPattern("Trailing backslash")
        if f"\\{letter}" in ASSERTIONS:
            return Node("assert", name=f"\\{letter}")
        if letter.lower() in SHORTHAND_CLASSES:
            test = SHORTHAND_CLASSES[letter.lower()]
            return self._char(test if letter.islower() else lambda char: not test(char))
        if letter.isalnum() and letter not in "tnrfv":
            raise UnsupportedPattern
        literal = {"t": "\t", "n": "\n", "r": "\r", "f": "\f", "v": "\v"}.get(letter, letter)
        return self._char(literal.__eq__)

    def _bracket(self) -> Node:
        negated = self._peek() == "^"
        if negated:
            self.position += 1
        tests: list[CharPredicate] = []
        start = self.position
        while self._peek() != "]" or self.position == start:
            if not self._peek():
                raise InvalidPattern("Unmatched [, [^, [:, [., or [=")
            tests.append(self._bracket_item())
        self.position += 1
        matches_any = self._case_folded(lambda char: any(test(char) for test in tests))
        return Node("char", test=(lambda char: not matches_any(char)) if negated else matches_any)

    def _bracket_item(self) -> CharPredicate:
        if self.text.startswith("[:", self.position):
            name, closed, _ = self.text[self.position + 2 :].partition(":]")
            if not closed or name not in CLASSES:
                raise InvalidPattern("Invalid character class name")
            self.position += len(name) + 4
            return CLASSES[name]
        low = self.text[self.position]
        self.position += 1
        if low == "\\" and self._peek() and self._peek() in "dsw]\\-[^":
            # These escapes work as in grep -P. Any other backslash is literal, as in grep -E.
            low = self._peek()
            self.position += 1
            if low in SHORTHAND_CLASSES:
                return SHORTHAND_CLASSES[low]
        if self._peek() != "-" or self.text[self.position + 1 : self.position + 2] in ("]", ""):
            return low.__eq__
        high = self.text[self.position + 1]
        self.position += 2
        if high < low:
            raise InvalidPattern("Invalid range end")
        return lambda char: low <= char <= high

    def _char(self, test: CharPredicate) -> Node:
        return Node("char", test=self._case_folded(test))

    def _case_folded(self, test: CharPredicate) -> CharPredicate:
        if not self.ignore_case:
            return test
        return lambda char: test(char) or test(char.lower()) or test(char.upper())


class State:
    """A state of the automaton: it tests a character, asserts, sets a capture offset or branches."""

    __slots__ = ("assertion", "mark", "targets", "test")

    def __init__(
        self, *targets: int, test: CharPredicate | None = None, mark: int = -1, assertion: str = ""
    ) -> None:
        self.targets, self.test, self.mark, self.assertion = targets, test, mark, assertion


class Program:
    """A nondeterministic automaton. State 0 accepts, and earlier targets have priority.

    marks: the number of capture offsets, or 0 to ignore groups.
    is_charged: whether compiling is charged to the budget, which it mustn't be behind a cache.
    """

    def __init__(
        self, tree: Node, states_max: int, marks: int = 0, is_charged: bool = False
    ) -> None:
        self.states_max, self.marks, self.is_charged = states_max, marks, is_charged
        self.visits = 0
        self.states = [State()]
        self.start = self._compile(Node("group", tree), 0)

    def _add(self, state: State) -> int:
        if len(self.states) >= self.states_max:
            raise UnsupportedPattern
        self.states.append(state)
        return len(self.states) - 1

    def _compile(self, node: Node, then: int) -> int:
        """Compile a node that continues at state `then`, and return the node's first state."""
        # Repeating an empty group adds no states, so the limit on states wouldn't stop it.
        self.visits += 1
        if self.is_charged:
            charge(3)
        elif self.visits > self.states_max * 10:
            raise UnsupportedPattern
        if node.kind in ("char", "assert"):
            return self._add(State(then, test=node.test, assertion=node.name))
        if node.kind == "or":
            return self._add(State(*(self._compile(part, then) for part in node.parts)))
        if node.kind == "repeat":
            return self._repeat(node, then)
        if node.kind == "group" and self.marks:
            end = self._add(State(then, mark=2 * node.number + 1))
            return self._add(State(self._compile(node.parts[0], end), mark=2 * node.number))
        for part in reversed(node.parts):
            then = self._compile(part, then)
        return then

    def _repeat(self, node: Node, then: int) -> int:
        inner, after = node.parts[0], then
        # Earlier targets have priority, and a lazy quantifier prefers leaving to repeating.
        order = -1 if node.is_lazy else 1
        if node.most is None:
            then = self._add(State())
            self.states[then].targets = (self._compile(inner, then), after)[::order]
        for _ in range((node.most or node.least) - node.least):
            then = self._add(State(*(self._compile(inner, then), after)[::order]))
        for _ in range(node.least):
            then = self._compile(inner, then)
        return then


class _Dfa:
    """A deterministic automaton that is built as it runs, so most characters cost one lookup.

    Each of its states is a set of the program's states, plus the kind of the previous character.
    """

    def __init__(self, program: Program, is_anchored: bool) -> None:
        self.program = program
        self.restart = () if is_anchored else (program.start,)
        self.table: dict[tuple[int, str], tuple[bool, int]] = {}
        self.states: list[tuple[frozenset[int], int]] = []
        self._state_ids: dict[tuple[frozenset[int], int], int] = {}

    def state_id(self, active: frozenset[int], before: int) -> int:
        """Return the number of a state."""
        state = (active, before)
        if state not in self._state_ids:
            self._state_ids[state] = len(self.states)
            self.states.append(state)
        return self._state_ids[state]

    def step(self, source: int, char: str) -> tuple[bool, int]:
        """Return whether a match ends before a character, and the state after the character."""
        active, before = self.states[source]
        after = _char_kind(char)
        stack = [*active, *self.restart]
        seen: set[int] = set()
        next_states: set[int] = set()
        while stack:
            number = stack.pop()
            if number in seen:
                continue
            seen.add(number)
            state = self.program.states[number]
            if state.test is not None:
                if char and state.test(char):
                    next_states.add(state.targets[0])
            elif not state.assertion or ASSERTIONS[state.assertion](before, after):
                stack += state.targets
        charge(5 + len(seen))
        if len(self.table) > PATTERN_STATES_MAX * 10:
            self.table, self.states, self._state_ids = {}, [], {}
            source = self.state_id(active, before)
        is_match = 0 in seen  # The program's state 0 accepts.
        result = (is_match, self.state_id(frozenset(next_states), after))
        self.table[source, char] = result
        return result


class Pattern:
    """A POSIX extended regular expression. All of its work is charged to the budget."""

    def __init__(self, text: str, ignore_case: bool = False, whole: str = "") -> None:
        """Raise InvalidPattern or UnsupportedPattern. `whole` is empty or a key of WHOLE."""
        charge(20 + len(text) * 5)
        self._literal = text if LITERAL.fullmatch(text) and not (ignore_case or whole) else ""
        tree = Parser(text, ignore_case).parse()
        if whole:
            before, after = (Node("assert", name=each) for each in WHOLE[whole])
            tree = Node("then", before, tree, after)
        program = Program(tree, PATTERN_STATES_MAX, is_charged=True)
        self._unanchored, self._anchored = _Dfa(program, False), _Dfa(program, True)

    def matches(self, line: str) -> bool:
        """Return whether the pattern occurs in a line."""
        if self._literal:
            charge(len(line) >> 7)
            return self._literal in line
        dfa = self._unanchored
        state = dfa.state_id(frozenset(), EDGE)
        for start in range(0, len(line), CHUNK_LENGTH):
            chunk = line[start : start + CHUNK_LENGTH]
            charge(2 + len(chunk) // 6)
            for char in chunk:
                is_match, state = dfa.table.get((state, char)) or dfa.step(state, char)
                if is_match:
                    return True
        matches_at_end, _ = dfa.table.get((state, "")) or dfa.step(state, "")
        return matches_at_end

    def find_all(self, line: str) -> list[str]:
        """Return the longest nonempty matches in a line, from left to right."""
        spans, position = [], 0
        while position <= len(line):
            end = self._longest_match_end(line, position)
            if end > position:
                spans.append(line[position:end])
            position = max(end, position + 1)
        return spans

    def _longest_match_end(self, line: str, begin: int) -> int:
        dfa, end = self._anchored, -1
        state = dfa.state_id(frozenset((dfa.program.start,)), _char_kind(line[begin - 1 : begin]))
        charge(2)
        for position in range(begin, len(line) + 1):
            charge(1)
            char = line[position : position + 1]
            is_match, state = dfa.table.get((state, char)) or dfa.step(state, char)
            if is_match:
                end = position
            active, _ = dfa.states[state]
            if not active:
                break
        return end


Threads = list[tuple[int, CaptureOffsets]]
"""Paths through a program in priority order, each with its state and its own captures."""


class _PikeVm:
    """One search. The winning thread is the one that backtracking would have found first."""

    def __init__(self, program: Program, text: str) -> None:
        self.program, self.text, self.steps = program, text, 0

    def run(self, begin: int = 0) -> CaptureOffsets | None:
        """Return the first match at or after `begin`. Raise UnsupportedPattern if it takes too long."""
        best_match: CaptureOffsets | None = None
        threads: Threads = []
        for position in range(begin, len(self.text) + 1):
            new_threads = (
                [(self.program.start, (-1,) * self.program.marks)] if best_match is None else []
            )
            threads, match = self._step([*threads, *new_threads], position)
            best_match = match or best_match
            if not threads and best_match is not None:
                break
        return best_match

    def _step(self, threads: Threads, at: int) -> tuple[Threads, CaptureOffsets | None]:
        """Return the threads that survive the next character, and the match that ends here."""
        allow_slice(2 + 2 * len(threads))
        next_states: Threads = []
        seen: set[int] = set()
        before, after = (
            _char_kind(self.text[at - 1 : at] if at else ""),
            _char_kind(self.text[at : at + 1]),
        )
        stack = threads[::-1]
        while stack:
            number, marks = stack.pop()
            if number in seen:
                continue
            seen.add(number)
            self.steps += 1
            if self.steps > CAPTURE_STEPS_MAX:
                raise UnsupportedPattern
            if number == 0:
                # Threads with a lower priority are dropped.
                return next_states, marks
            state = self.program.states[number]
            if state.test is not None:
                if at < len(self.text) and state.test(self.text[at]):
                    next_states.append((state.targets[0], marks))
            elif not state.assertion or ASSERTIONS[state.assertion](before, after):
                if state.mark >= 0:
                    marks = (*marks[: state.mark], at, *marks[state.mark + 1 :])
                stack += [(target, marks) for target in reversed(state.targets)]
        return next_states, None


class SearchResult(Record):
    """The result of a search, and the steps that it took."""

    groups: tuple[str, ...] | None
    """The whole match and what each group captured, or None if nothing matches."""
    steps: int


@lru_cache(maxsize=256)
def compile_pattern(text: str, ignore_case: bool = False) -> Program:
    """Compile a pattern in PCRE's or RE2's syntax. Raise InvalidPattern or UnsupportedPattern."""
    parser = Parser(text, ignore_case, is_perl=True)
    tree = parser.parse()
    return Program(tree, CAPTURE_STATES_MAX, 2 * (parser.group_count + 1))


def search_with_budget(
    pattern: str, text: str, ignore_case: bool, begin: int = 0
) -> CaptureOffsets | None:
    """Return the capture offsets of the first match. Charge the budget even if the search fails."""
    charge(5 + len(pattern) // 4)
    machine = _PikeVm(compile_pattern(pattern, ignore_case), text)
    try:
        return machine.run(begin)
    finally:
        charge(machine.steps * 2)


@lru_cache(maxsize=4_096)
def search(pattern: str, text: str, ignore_case: bool = False) -> SearchResult:
    """Return what a pattern captures in a string. Raise InvalidPattern or UnsupportedPattern."""
    machine = _PikeVm(compile_pattern(pattern, ignore_case), text)
    marks = machine.run()
    if marks is None:
        return SearchResult(None, machine.steps)
    spans = zip(marks[::2], marks[1::2], strict=True)
    groups = tuple(text[start:end] if 0 <= start <= end else "" for start, end in spans)
    return SearchResult(groups, machine.steps)
