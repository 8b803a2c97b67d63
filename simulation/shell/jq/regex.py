"""jq's regular expression functions."""

from collections.abc import Callable, Iterator
from typing import Any

from simulation.formats.regex import (
    CaptureOffsets,
    InvalidPattern,
    UnsupportedPattern,
    search_with_budget,
)
from simulation.kernel.budget import charge
from simulation.kernel.messages import not_simulated, phrase
from simulation.shell.jq.interpreter import (
    Env,
    Interpreter,
    JqError,
    JqLimitError,
    Pair,
    require_string,
    to_string,
)
from simulation.shell.jq.parser import Node


def find_matches(text: Any, pattern: Any, flags: Any = "") -> list[CaptureOffsets]:
    """Return the first match of a pattern, or all matches with the g flag."""
    if isinstance(pattern, list):
        pattern, flags = pattern[0], pattern[1] if len(pattern) > 1 else ""
    spans: list[CaptureOffsets] = []
    begin, whole = 0, require_string(text, "match")
    try:
        while begin <= len(whole):
            marks = search_with_budget(
                require_string(pattern, "match"), whole, "i" in (flags or ""), begin
            )
            if marks is None:
                break
            spans.append(marks)
            begin = max(marks[1], begin + 1 if marks[0] == marks[1] else 0)
            if "g" not in (flags or ""):
                break
    except InvalidPattern as problem:
        raise JqError(f"{pattern} (at offset 0) is not a valid regex: {problem}") from None
    except UnsupportedPattern:
        raise JqLimitError(
            not_simulated(phrase("this-pattern", program="jq"), phrase("simpler-pattern")), 5
        ) from None
    return spans


def _matches(text: Any, pattern: Any, flags: Any = "") -> list[dict[str, Any]]:
    return [
        {
            "offset": marks[0],
            "length": marks[1] - marks[0],
            "string": text[marks[0] : marks[1]],
            "captures": [
                {
                    "offset": a,
                    "length": b - a if a >= 0 else 0,
                    "string": text[a:b] if a >= 0 else None,
                    "name": None,
                }
                for a, b in zip(marks[2::2], marks[3::2], strict=True)
            ],
        }
        for marks in find_matches(text, pattern, flags)
    ]


def match(machine: Interpreter, pair: Pair, given: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    """Yield a match object for each match."""
    values = [machine.first(each, pair[1], env) for each in given]
    for each in _matches(pair[1], *values):
        yield None, each


def scan(machine: Interpreter, pair: Pair, given: tuple[Node, ...], env: Env) -> Iterator[Pair]:
    """Yield each matched string, or its capture groups if the pattern has any."""
    for each in _matches(pair[1], machine.first(given[0], pair[1], env), "g"):
        yield None, [one["string"] for one in each["captures"]] or each["string"]


def make_sub(every: bool) -> Callable[..., str]:
    """Return a function that replaces every match (gsub) or only the first (sub)."""

    def new_text(text: Any, pattern: Any, new: Any, flags: Any = "") -> str:
        done, end = "", 0
        for marks in find_matches(text, pattern, f"{flags}g" if every else flags):
            done += text[end : marks[0]] + to_string(new)
            end = marks[1]
        return done + str(text)[end:]

    return new_text


def split(value: Any, sign: Any, flags: Any = None) -> list[str]:
    """Split a string on a separator, or on a pattern if flags are given."""
    text = require_string(value, "split")
    if flags is None:
        charge(len(text) * 2 if not sign else text.count(sign) * 3 + len(text) // 8)
        return text.split(sign) if sign else list(text)
    parts, begin = [], 0
    for marks in find_matches(text, sign, f"{flags or ''}g"):
        parts.append(text[begin : marks[0]])
        begin = marks[1]
    return [*parts, text[begin:]]
