"""Semantic versions and constraints, as in github.com/Masterminds/semver."""

import re
from typing import Any

from simulation.formats.gotemplate.errors import CallError
from simulation.formats.gotemplate.limits import PATTERN_CHARACTERS_MAX
from simulation.formats.gotemplate.printing import quote
from simulation.formats.gotemplate.values import Functions, Int, Typed
from simulation.kernel.budget import charge

LABELS = r"[0-9A-Za-z-]++(?:\.[0-9A-Za-z-]++)*+"
PATTERN = rf"v?(N)(?:\.(N))?(?:\.(N))?(?:-({LABELS}))?(?:\+({LABELS}))?"
VERSION = re.compile(PATTERN.replace("N", "[0-9]{1,18}"))
PARTIAL = PATTERN.replace("N", "[0-9]{1,18}+|[xX*]")
CONSTRAINT = re.compile(rf"\s*+(!=|[<>]=?|=[<>]?|~>?|\^|)\s*+{PARTIAL}(?:\s*+,|\s++|\Z)")
HYPHEN_RANGE = re.compile(r"(?<![^\s,])([^\s,]++)\s++-\s++([^\s,]++)")


class Version(Typed):
    """A semantic version. Its minor and patch numbers are optional."""

    go_type = "*semver.Version"

    def __init__(self, text: str) -> None:
        charge(10)
        match = VERSION.fullmatch(text) if len(text) <= PATTERN_CHARACTERS_MAX else None
        if match is None:
            raise CallError("invalid semantic version")
        self.text, self.prerelease, self.metadata = text, match[4] or "", match[5] or ""
        self.numbers = tuple(int(number or 0) for number in match.groups()[:3])
        self.order = _order(self.numbers, self.prerelease)
        """Sorts versions by precedence."""

    def __str__(self) -> str:
        return self.String()

    def String(self) -> str:
        suffixes = (
            self.prerelease and f"-{self.prerelease}",
            self.metadata and f"+{self.metadata}",
        )
        return ".".join(map(str, self.numbers)) + "".join(suffixes)

    def Original(self) -> str:
        return self.text

    def Major(self) -> int:
        return self.numbers[0]

    def Minor(self) -> int:
        return self.numbers[1]

    def Patch(self) -> int:
        return self.numbers[2]

    def Prerelease(self) -> str:
        return self.prerelease

    def Metadata(self) -> str:
        return self.metadata

    def Compare(self, other: Version) -> Int:
        return Int((self.order > other.order) - (self.order < other.order))


def _order(numbers: tuple[int, ...], prerelease: str) -> tuple[Any, ...]:
    charge(len(prerelease))
    labels = [(0, int(each)) if each.isdigit() else (1, each) for each in prerelease.split(".")]
    return (numbers, not prerelease, labels)


def _allows(constraint: re.Match[str], version: Version) -> bool:
    """Return whether a version meets one comparison, whose missing numbers are wildcards."""
    operator, *parts, prerelease, _ = constraint.groups("")
    given = next((count for count, part in enumerate(parts) if not part.isdigit()), 3)
    numbers = (*map(int, parts[:given]), 0, 0, 0)[:3]
    if not given and operator not in ("", "="):
        # After any other operator, * stands for 0.0.0.
        given = 3
    bound = _order(numbers, prerelease)
    is_at_least = version.order >= bound
    if operator == "^":
        fixed = next((count for count, number in enumerate(numbers, 1) if number), 3)
        return is_at_least and version.numbers[: min(fixed, given)] == numbers[: min(fixed, given)]
    if operator.startswith("~") or (operator in ("", "=") and given < 3):
        fixed = 0 if given == 3 and not any(numbers) else min(given, 2)
        return is_at_least and version.numbers[:fixed] == numbers[:fixed]
    if operator in (">=", "=>", "<"):
        return is_at_least != (operator == "<")
    actual, wanted = (
        (version.order, bound) if given == 3 else (version.numbers[:given], numbers[:given])
    )
    if operator in (">", "<=", "=<"):
        return (actual > wanted) == (operator == ">")
    return (actual == wanted) != (operator == "!=")


def _comparisons(alternative: str) -> list[re.Match[str]]:
    text = HYPHEN_RANGE.sub(r">= \1, <= \2", alternative)
    comparisons: list[re.Match[str]] = []
    position = 0
    while position < len(text) or not comparisons:
        match = CONSTRAINT.match(text, position)
        if match is None:
            raise CallError(f"improper constraint: {quote(alternative)}")
        comparisons.append(match)
        position = match.end()
    return comparisons


def satisfies(constraint: str, text: str) -> bool:
    """Return whether a version meets a constraint. Raise CallError if either is invalid.

    A prerelease only meets an alternative that mentions one, as in ">=1.19-0".
    """
    charge(20 + 5 * len(constraint))
    if len(constraint) > PATTERN_CHARACTERS_MAX:
        raise CallError(f"improper constraint: {quote(constraint)}")
    alternatives = [_comparisons(each) for each in constraint.split("||")]
    version = Version(text)
    return any(
        all(_allows(each, version) for each in comparisons)
        for comparisons in alternatives
        if not version.prerelease or any(each[5] for each in comparisons)
    )


FUNCTIONS: Functions = {"semver": Version, "semverCompare": satisfies}
