"""Translates the engine's own errors for a check. What a real kubectl, Docker or shell prints stays in English.

By the time that an error reaches a check, it's only English text, so it's matched against the engine's templates.
"""

from functools import cache
from string import Formatter

from django.utils.translation import gettext, gettext_noop

from simulation.kernel.message_catalog import LINES, PARTS
from simulation.lab.catalogs import REASONS

UNCATALOGED = (
    gettext_noop("This command is interactive, so it only works when you type it in the terminal."),
    gettext_noop("unknown function {name}"),
    gettext_noop("unknown field {name}"),
    gettext_noop("unknown variable {name}"),
    gettext_noop("the expression exceeds the cost limit; use fewer nested loops or smaller lists"),
    gettext_noop("the document is a string or a list, not an object"),
    gettext_noop("the file is larger than {limit} bytes"),
    gettext_noop("the file contains more than {limit} objects"),
)
"""Errors that the engine has no catalog entry for."""
FIXED_CHARACTERS_MIN = 12
"""A template with less fixed text, such as "{a} and {b}", would also match other programs' output."""
PREFIXES = ("error: ", "Error: ", "")


def translate_error(text: str) -> str:
    """Return an error or a command's output, with ClusterLab's own lines in the active language."""
    return "\n".join(map(_translate_line, text.split("\n")))


def _translate_line(line: str) -> str:
    for prefix in filter(line.startswith, PREFIXES):
        for template, fixed, names in _list_templates():
            if (values := _match(line.removeprefix(prefix), fixed)) is not None:
                params = dict(zip(names, map(_translate_value, values), strict=True))
                return prefix + gettext(template).format_map(params)
    return line


def _translate_value(value: str) -> str:
    """A value can be a phrase from the catalog. It's only matched one level deep, which limits the work."""
    for template, fixed, names in _list_templates():
        if template in PARTS.values() and (values := _match(value, fixed)) is not None:
            return gettext(template).format_map(dict(zip(names, values, strict=True)))
    return value


@cache
def _list_templates() -> list[tuple[str, list[str], list[str]]]:
    """Return each template with the texts around its parameters, and their names. The most specific comes first."""
    found = []
    for template in dict.fromkeys(
        (*UNCATALOGED, *LINES.values(), *PARTS.values(), *REASONS.values())
    ):
        fixed = [""]
        names: list[str] = []
        for text, name, _, _ in Formatter().parse(template):
            fixed[-1] += text
            if name is not None:
                fixed, names = [*fixed, ""], [*names, name]
        if len("".join(fixed)) >= FIXED_CHARACTERS_MIN:
            found.append((template, fixed, names))
    return sorted(found, key=lambda each: -len("".join(each[1])))


def _match(line: str, fixed: list[str]) -> list[str] | None:
    """Return the values between a template's fixed texts, or None if the line doesn't fit."""
    first, *others = fixed
    if not others:
        return [] if line == first else None
    if not (line.startswith(first) and line[len(first) :].endswith(others[-1])):
        return None
    rest, values = line.removeprefix(first).removesuffix(others[-1]), []
    for text in filter(None, others[:-1]):
        value, found, rest = rest.partition(text)
        if not found:
            return None
        values.append(value)
    return [*values, rest] if len(values) + 1 == len(others) else None
