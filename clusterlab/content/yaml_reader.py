"""Typed YAML reader that tracks line numbers and collects every error.

msgspec could do the type conversion, but it stops at the first error and doesn't know line numbers. Strings
are taken literally: `off` is a name here, not a boolean.
"""

import types
import typing
from collections.abc import Collection, Iterable
from functools import cache
from typing import Any, get_args, get_origin

import msgspec
import yaml

from clusterlab.content.problems import Problem, suggest_name
from simulation.formats import scenario_yaml
from simulation.scenarios.script import ScriptError, parse_duration, parse_script
from simulation.shell.errors import CommandError

Path = tuple[str | int, ...]
"""Keys and places that lead to a part: ("steps", 1, "do", "goal")."""
INVALID = object()
"""Sentinel for a value that couldn't be read. Its problem has already been recorded."""


@cache
def _fields_by_key(struct: type[msgspec.Struct]) -> dict[str, msgspec.structs.FieldInfo]:
    return {field.encode_name: field for field in msgspec.structs.fields(struct)}


def describe_yaml_error(problem: yaml.YAMLError) -> tuple[int, str]:
    """Return the line number and an author-friendly message for a YAML syntax error."""
    mark = getattr(problem, "problem_mark", None)
    said = getattr(problem, "problem", None) or str(problem)
    hint = (
        "Indent with spaces, not tabs."
        if "\\t" in said
        else "Check the indentation, and put values with special characters in 'quotes'."
    )
    return mark.line + 1 if mark else 1, f"Invalid YAML: {said}. {hint}"


def find_line(lines: dict[Path, int], path: Path) -> int:
    """Return the line of a part, or of the nearest one around it."""
    while path and path not in lines:
        path = path[:-1]
    return lines.get(path, 1)


class YamlReader:
    """Reads one file, recording its problems and the line number of each value."""

    def __init__(self, file: str) -> None:
        self.file = file
        self.problems: list[Problem] = []
        self.lines: dict[Path, int] = {}
        self.conditions: dict[Path, str] = {}

    def wrong(self, text: str, *path: str | int) -> None:
        """Note what is wrong with a part."""
        self.problems.append(Problem(self.file, find_line(self.lines, path), text))

    def check_name(self, name: str, known: Iterable[str], *path: str | int) -> None:
        """Record a problem unless a name is one of the known ones."""
        names, key = list(known), next(each for each in reversed(path) if isinstance(each, str))
        if name not in names:
            text = f'"{name}" is not a valid value for {key}. {suggest_name(name, names)}'
            self.wrong(text, *path)

    def check_names(self, names: Iterable[str], known: Collection[str], *path: str | int) -> None:
        """Check each name in a list."""
        for place, name in enumerate(names):
            self.check_name(name, known, *path, place)

    def check_script(self, lines: list[str], *path: str | int) -> None:
        """Record a problem for each command that doesn't parse."""
        for place, line in enumerate(lines):
            try:
                parse_script(line)
            except ScriptError as mistake:
                self.wrong(f'Cannot run "{line}": {mistake.text}', *path, place)

    def read(self, text: str, wanted: Any) -> Any:
        """Return a text as the type that is wanted, or INVALID."""
        try:
            root = scenario_yaml.compose(text)
        except yaml.YAMLError as problem:
            self.problems.append(Problem(self.file, *describe_yaml_error(problem)))
            return INVALID
        return self._built(root, wanted, ())

    def _built(self, node: Any, wanted: Any, path: Path) -> Any:
        self.lines.setdefault(path, node.start_mark.line + 1 if node is not None else 1)
        wanted, marks = _plain(wanted)
        if isinstance(wanted, type) and issubclass(wanted, msgspec.Struct):
            return self._struct(node, wanted, path)
        if get_origin(wanted) is dict:
            return self._mapping(node, get_args(wanted)[1], path)
        if get_origin(wanted) is list:
            return self._list(node, get_args(wanted)[0], path)
        if not isinstance(node, yaml.ScalarNode):
            return self._bad("Expected a single value, not a list or a mapping.", path)
        if "span" in marks:
            return self._span(node.value, path)
        if "condition" in marks and not node.value.strip():
            return self._bad("Expected a condition, such as '!machine(\"worker-3\").on'.", path)
        if "condition" in marks:
            self.conditions[path] = node.value
        if wanted is str:
            return node.value
        try:
            return msgspec.convert(node.value, wanted, strict=False)
        except msgspec.ValidationError:
            return self._bad(f'Expected {_NAMES[wanted]}, but found "{node.value}".', path)

    def _span(self, value: str, path: Path) -> Any:
        try:
            return parse_duration(value)
        except CommandError as problem:
            return self._bad(problem.text, path)

    def _struct(self, node: Any, wanted: type[msgspec.Struct], path: Path) -> Any:
        pairs = self._pairs(node, path)
        if pairs is None:
            return INVALID
        fields = _fields_by_key(wanted)
        found = {}
        for name, value in pairs.items():
            if name not in fields:
                self._bad(
                    f'Unknown key "{name}". {suggest_name(name, list(fields))}', (*path, name)
                )
                continue
            field = fields[name]
            found[field.name] = self._built(value, field.type, (*path, name))
        for name, field in fields.items():
            if field.required and name not in pairs:
                self._bad(f'The required key "{name}" is missing. Add it here.', path)
                found[field.name] = INVALID
        return INVALID if any(value is INVALID for value in found.values()) else wanted(**found)

    def _mapping(self, node: Any, wanted: Any, path: Path) -> Any:
        pairs = self._pairs(node, path)
        if pairs is None:
            return INVALID
        found = {name: self._built(value, wanted, (*path, name)) for name, value in pairs.items()}
        return INVALID if any(value is INVALID for value in found.values()) else found

    def _list(self, node: Any, wanted: Any, path: Path) -> Any:
        if not isinstance(node, yaml.SequenceNode):
            return self._bad("Expected a list, such as [first, second].", path)
        found = [self._built(each, wanted, (*path, n)) for n, each in enumerate(node.value)]
        return INVALID if any(value is INVALID for value in found) else found

    def _pairs(self, node: Any, path: Path) -> dict[str, Any] | None:
        if isinstance(node, yaml.ScalarNode) and not node.value:
            return {}
        if not isinstance(node, yaml.MappingNode):
            self._bad('Expected a mapping, written as "key: value".', path)
            return None
        pairs: dict[str, Any] = {}
        for key, value in node.value:
            name = str(key.value)
            self.lines[(*path, name)] = key.start_mark.line + 1
            if name in pairs:
                self._bad(f'The key "{name}" appears twice. Remove one.', (*path, name))
            pairs[name] = value
        return pairs

    def _bad(self, text: str, path: Path) -> Any:
        self.wrong(text, *path)
        return INVALID


_NAMES = {int: "a whole number", float: "a number", bool: "true or false"}


def _plain(wanted: Any) -> tuple[Any, tuple[Any, ...]]:
    """Return a type without its marks and without None, and the marks."""
    marks: tuple[Any, ...] = ()
    if get_origin(wanted) in (typing.Union, types.UnionType):
        wanted = next(each for each in get_args(wanted) if each is not type(None))
    if get_origin(wanted) is typing.Annotated:
        wanted, *rest = get_args(wanted)
        marks = tuple(rest)
    return wanted, marks
