"""Usage lines such as `delay NODE [NODE] 200ms [--one-way]`, and the parser for the words that they describe.

A placeholder determines its argument's kind. The kind determines how the word is parsed, what Tab offers
and what the fuzzers try.
"""

import re
from collections.abc import Callable
from functools import partial

from simulation.formats.quantities import int_value, milli_value
from simulation.kernel.messages import message
from simulation.kernel.records import Record
from simulation.lab.limits import NUMBER_DIGITS_MAX
from simulation.shell.errors import CommandError

PLACEHOLDERS = {
    "machine": r"NODE([|,]\S+)?",
    "server": "SERVER",
    "vm": "VM",
    "image": "IMAGE",
    "process": "PROCESS",
    "pod": "POD",
    "container": "CONTAINER",
    "host": "HOST",
    "gateway": "GATEWAY",
    "route": r"http://\S+",
    "metric": r"[a-z_]+",
    "ms": r"\d+ms",
    "percent": r"\d+%",
    "bytes": r"\d+[MG]i",
    "rate": r"\d+/s",
    "number": r"\d+",
}
"""The pattern of each kind's placeholders."""


class Argument(Record):
    """A positional argument in a usage line."""

    placeholder: str
    kind: str
    is_optional: bool


def arguments_of(usage: str) -> list[Argument]:
    """Return the positional arguments of a usage line."""
    arguments = []
    for word in usage.split()[1:]:
        if not word.startswith("[--"):
            name = word.strip("[]")
            kinds = [kind for kind, pattern in PLACEHOLDERS.items() if re.fullmatch(pattern, name)]
            assert kinds, f"{usage}: {name} isn't in PLACEHOLDERS"
            arguments.append(Argument(name, kinds[0], name != word))
    return arguments


def flags_of(usage: str) -> list[str]:
    """Return the flags of a usage line that take no value."""
    return re.findall(r"\[(--[a-z-]+)\]", usage)


def parse_words(usage: str, words: list[str]) -> list[str | int | bool]:
    """Return a value for each argument, then for each flag. An omitted argument is an empty string."""
    verb, arguments, flags = usage.split()[0], arguments_of(usage), flags_of(usage)
    positional = [word for word in words if word not in flags]
    for word in positional:
        if word.startswith("--"):
            raise CommandError(
                message("unexpected-option", command=verb, option=word, usage=usage), 2
            )
    required_count = sum(not each.is_optional for each in arguments)
    if not required_count <= len(positional) <= len(arguments):
        raise CommandError(message("wrong-arguments", command=verb, usage=usage), 2)
    for index in reversed(range(len(arguments))):
        if arguments[index].is_optional and len(positional) < len(arguments):
            later_count = len(arguments) - 1 - index
            positional.insert(len(positional) - later_count, "")
    return [
        *map(_parse_value, arguments, positional, strict=False),
        *(flag in words for flag in flags),
    ]


def format_words(usage: str, values: list[str | int | bool]) -> list[str]:
    """Return the words that `parse_words` would turn into these values."""
    arguments = arguments_of(usage)
    words = [_format_value(*each) for each in zip(arguments, values, strict=False)]
    flags = zip(flags_of(usage), values[len(arguments) :], strict=True)
    return [word for word in words if word] + [flag for flag, is_on in flags if is_on]


def _format_value(argument: Argument, value: str | int) -> str:
    if argument.kind == "number":
        return f"{value}m"
    return f"{value}{_UNITS.get(argument.kind, '')}"


def _parse_value(argument: Argument, text: str) -> str | int:
    if argument.kind not in _NUMBER_PARSERS:
        return text
    try:
        return _NUMBER_PARSERS[argument.kind](text)
    except ValueError:
        key = "invalid-number" if argument.kind == "number" else "invalid-amount"
        raise CommandError(message(key, text=text, example=argument.placeholder), 2) from None


def _parse_integer(unit: str, text: str) -> int:
    number = text.removesuffix(unit)
    if not (number.isascii() and number.isdigit()) or len(number) > NUMBER_DIGITS_MAX:
        raise ValueError(text)
    return int(number)


_NUMBER_PARSERS: dict[str, Callable[[str], int]] = {
    "ms": partial(_parse_integer, "ms"),
    "percent": partial(_parse_integer, "%"),
    "bytes": int_value,
    "number": milli_value,
}
_UNITS = {"ms": "ms", "percent": "%"}
