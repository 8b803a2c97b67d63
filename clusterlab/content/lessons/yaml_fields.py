"""The fields of a YAML file, with their places in its text."""

from collections.abc import Iterator
from dataclasses import dataclass

import yaml

FieldPath = tuple[str | int, ...]
"""The number of a document, followed by keys and list indexes."""


@dataclass(frozen=True)
class Field:
    """A scalar or an empty collection. `start` and `end` enclose its value, without any quotes."""

    path: FieldPath
    value: str
    start: int
    end: int

    @property
    def keys(self) -> list[str]:
        """The path without its indexes."""
        return [part for part in self.path if isinstance(part, str)]

    def replace(self, text: str, value: str) -> str:
        """Return the file's text with another value in this field."""
        return text[: self.start] + value + text[self.end :]


@dataclass(frozen=True)
class FieldChange:
    """A field that was added, removed or given another value."""

    path: FieldPath
    old: Field | None
    new: Field | None


def read_fields(text: str) -> dict[FieldPath, Field]:
    """Return a file's fields in order. Invalid YAML has none."""
    try:
        documents = list(yaml.compose_all(text, yaml.SafeLoader))
        found = [field for n, node in enumerate(documents) for field in _fields(node, (n,))]
    except yaml.YAMLError, RecursionError:
        return {}
    return {field.path: field for field in found if len(field.path) > 1}


def _fields(node: yaml.Node, path: FieldPath) -> Iterator[Field]:
    start, end = node.start_mark.index, node.end_mark.index
    if isinstance(node, yaml.ScalarNode):
        quotes = int(node.style in ("'", '"'))
        yield Field(path, node.value, start + quotes, end - quotes)
    elif not node.value:
        yield Field(path, "{}" if isinstance(node, yaml.MappingNode) else "[]", start, end)
    elif isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield from _fields(value, (*path, str(key.value)))
    else:
        for index, item in enumerate(node.value):
            yield from _fields(item, (*path, index))


def compare_fields(before: str, after: str) -> list[FieldChange]:
    """Return the fields that differ between two versions of a file. Comments and layout don't count."""
    old, new = read_fields(before), read_fields(after)
    return [
        FieldChange(path, old.get(path), new.get(path))
        for path in new | old
        if path not in old or path not in new or old[path].value != new[path].value
    ]
