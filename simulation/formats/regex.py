r"""Regular expression parser.

Python's engine backtracks, which takes 2ⁿ steps for `(a|a)*b`, and patterns come from users. Matchers
therefore build an automaton from this syntax tree and follow all paths in parallel, in bounded time.

Supports the syntax of grep -E, plus PCRE's groups and lazy quantifiers. Lookaround and backreferences,
such as (?=…) and \1, can't be matched this way.
"""

import re
from collections.abc import Callable

from simulation.kernel.limits import PATTERN_DEPTH_MAX

CharPredicate = Callable[[str], bool]
EDGE, WORD, OTHER = 0, 1, 2
"""What is next to a position in a line: nothing, a word character or another character."""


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
    "punct": lambda sign: sign.isprintable() and not sign.isalnum() and not sign.isspace(),
    "xdigit": "0123456789abcdefABCDEF".__contains__,
}
SHORT: dict[str, CharPredicate] = {
    "d": CLASSES["digit"],
    "s": str.isspace,
    "w": lambda sign: sign.isalnum() or sign == "_",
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


class Node:
    """A part of a pattern: "sign", "assert", "then", "or", "group", or "repeat" of its parts."""

    def __init__(
        self,
        sort: str,
        *parts: "Node",
        test: CharPredicate | None = None,
        name: str = "",
        least: int = 0,
        most: int | None = None,
        is_lazy: bool = False,
        number: int = 0,
    ) -> None:
        self.sort, self.parts, self.test, self.name = sort, parts, test, name
        self.least, self.most, self.is_lazy = least, most, is_lazy
        self.number = number
        """Of a group: which one it is, from 1 on."""


class Parser:
    """Parses an extended regular expression. Raises InvalidPattern or UnsupportedPattern.

    is_perl: a question mark after a quantifier makes it lazy, as in PCRE.
    """

    def __init__(self, text: str, ignore_case: bool, is_perl: bool = False) -> None:
        self.text, self.at, self.depth, self.ignore_case = text, 0, 0, ignore_case
        self.is_perl, self.groups = is_perl, 0

    def pattern(self) -> Node:
        """Return the whole pattern."""
        found = self._either()
        if self.at < len(self.text):
            raise InvalidPattern("Unmatched ) or \\)")
        return found

    def _peek(self) -> str:
        return self.text[self.at : self.at + 1]

    def _either(self) -> Node:
        self.depth += 1
        if self.depth > PATTERN_DEPTH_MAX:
            raise UnsupportedPattern
        ways = [self._sequence()]
        while self._peek() == "|":
            self.at += 1
            ways.append(self._sequence())
        self.depth -= 1
        return ways[0] if len(ways) == 1 else Node("or", *ways)

    def _sequence(self) -> Node:
        parts: list[Node] = []
        while self._peek() not in ("", "|", ")"):
            parts.append(self._repeated(self._single(not parts)))
        return Node("then", *parts)

    def _repeated(self, node: Node) -> Node:
        while True:
            sign = self._peek()
            if sign and sign in "*+?":
                self.at += 1
                least, most = {"*": (0, None), "+": (1, None), "?": (0, 1)}[sign]
            elif found := REPEAT.match(self.text, self.at):
                if not (found[1] or found[3]):
                    return node
                self.at = found.end()
                least = int(found[1] or 0)
                most = int(found[3]) if found[3] else None if found[2] else least
                if most is not None and most < least:
                    raise InvalidPattern("Invalid content of \\{\\}")
            else:
                return node
            is_lazy = self.is_perl and self._peek() == "?"
            self.at += is_lazy
            node = Node("repeat", node, least=least, most=most, is_lazy=is_lazy)

    def _single(self, first: bool) -> Node:
        sign = self._peek()
        self.at += 1
        if sign == "(":
            return self._group()
        if sign == "[":
            return self._bracket()
        if sign == "\\":
            return self._escaped()
        if sign in "^$":
            return Node("assert", name=sign)
        if sign == ".":
            return Node("sign", test=lambda each: True)
        return self._sign(sign.__eq__)

    def _group(self) -> Node:
        number = 0
        if self._peek() == "?":
            if self.text[self.at : self.at + 2] != "?:":
                raise UnsupportedPattern
            self.at += 2
        else:
            self.groups += 1
            number = self.groups
        inner = self._either()
        if self._peek() != ")":
            raise InvalidPattern("Unmatched ( or \\(")
        self.at += 1
        return Node("group", inner, number=number) if number else inner

    def _escaped(self) -> Node:
        letter = self._peek()
        self.at += 1
        if not letter:
            raise InvalidPattern("Trailing backslash")
        if f"\\{letter}" in ASSERTIONS:
            return Node("assert", name=f"\\{letter}")
        if letter.lower() in SHORT:
            test = SHORT[letter.lower()]
            return self._sign(test if letter.islower() else lambda sign: not test(sign))
        if letter.isalnum() and letter not in "tnrfv":
            raise UnsupportedPattern
        plain = {"t": "\t", "n": "\n", "r": "\r", "f": "\f", "v": "\v"}.get(letter, letter)
        return self._sign(plain.__eq__)

    def _bracket(self) -> Node:
        negated = self._peek() == "^"
        self.at += negated
        tests: list[CharPredicate] = []
        begun = self.at
        while self._peek() != "]" or self.at == begun:
            if not self._peek():
                raise InvalidPattern("Unmatched [, [^, [:, [., or [=")
            tests.append(self._member())
        self.at += 1
        anyone = self._folded(lambda sign: any(test(sign) for test in tests))
        return Node("sign", test=(lambda sign: not anyone(sign)) if negated else anyone)

    def _member(self) -> CharPredicate:
        if self.text.startswith("[:", self.at):
            name, closed, _ = self.text[self.at + 2 :].partition(":]")
            if not closed or name not in CLASSES:
                raise InvalidPattern("Invalid character class name")
            self.at += len(name) + 4
            return CLASSES[name]
        low = self.text[self.at]
        self.at += 1
        if low == "\\" and self._peek() and self._peek() in "dsw]\\-[^":
            # As in -P; a backslash before anything else stands for itself, as in -E.
            low = self._peek()
            self.at += 1
            if low in SHORT:
                return SHORT[low]
        if self._peek() != "-" or self.text[self.at + 1 : self.at + 2] in ("]", ""):
            return low.__eq__
        high = self.text[self.at + 1]
        self.at += 2
        if high < low:
            raise InvalidPattern("Invalid range end")
        return lambda sign: low <= sign <= high

    def _sign(self, test: CharPredicate) -> Node:
        return Node("sign", test=self._folded(test))

    def _folded(self, test: CharPredicate) -> CharPredicate:
        if not self.ignore_case:
            return test
        return lambda sign: test(sign) or test(sign.lower()) or test(sign.upper())
