"""Conditional expressions in `[ … ]` and `[[ … ]]`: and, or, not and parentheses.

The caller evaluates the individual tests. As in bash, evaluation short-circuits.
"""

from collections.abc import Callable, Sequence

from simulation.shell.lexer import nesting_error
from simulation.shell.limits import SHELL_DEPTH_MAX

OF_TWO = ("=", "==", "!=", "=~", "<", ">", "-eq", "-ne", "-lt", "-le", "-gt", "-ge")
OF_ONE = ("-L", "-d", "-e", "-f", "-h", "-n", "-r", "-s", "-w", "-x", "-z")
WRONG = 2
"""The status of a condition that is none."""

Test = Callable[[list[str]], int]
"""Takes one to three words; returns 0 if it holds, 1 if not, WRONG if it cannot be answered."""


def evaluate_condition(words: Sequence[str], test: Test) -> tuple[int, str]:
    """Return a condition's exit status and its error message, if any."""
    if not words:
        return 1, ""
    reader = _Reader(words, test)
    status = reader.any_of(0)
    if reader.at == len(words):
        return status, ""
    if len(words) > 3:
        return WRONG, "too many arguments"
    sort, sign = ("unary", words[0]) if len(words) == 2 else ("binary", words[1])
    return WRONG, f"{sign}: {sort} operator expected"


class _Reader:
    """Goes through the words from the left to the right."""

    def __init__(self, words: Sequence[str], test: Test) -> None:
        self.words, self.test, self.at = words, test, 0
        self.passed = 0
        """Above 0 within what is not tested."""

    def follows(self, signs: Sequence[str], further: int = 0) -> bool:
        """Tell whether one of these signs comes next, or further on."""
        return self.words[self.at + further : self.at + further + 1] in [[each] for each in signs]

    def any_of(self, depth: int) -> int:
        """Answer tests with or between them."""
        return self.chain(("||", "-o"), lambda: self.all_of(depth), 0)

    def all_of(self, depth: int) -> int:
        """Answer tests with and between them."""
        return self.chain(("&&", "-a"), lambda: self.single(depth), 1)

    def chain(self, signs: Sequence[str], read: Callable[[], int], settled: int) -> int:
        """Answer tests until one of them has settled the answer, and pass over the rest."""
        status = read()
        while self.follows(signs):
            self.at += 1
            is_settled = status in (settled, WRONG)
            self.passed += is_settled
            other = read()
            self.passed -= is_settled
            status = status if is_settled else other
        return status

    def single(self, depth: int) -> int:
        """Evaluate one test or a parenthesized expression."""
        if depth > SHELL_DEPTH_MAX:
            raise nesting_error()
        left = len(self.words) - self.at
        if left > 1 and not self.follows(OF_TWO, 1):
            if self.follows("!"):
                self.at += 1
                status = self.single(depth + 1)
                return status if status == WRONG else int(not status)
            if self.follows("("):
                self.at += 1
                status = self.any_of(depth + 1)
                self.at += self.follows(")")
                return status
        size = 3 if self.follows(OF_TWO, 1) else 2 if self.follows(OF_ONE) else 1
        words = list(self.words[self.at : self.at + size])
        self.at += len(words)
        return self.test(words) if words and not self.passed else 0
