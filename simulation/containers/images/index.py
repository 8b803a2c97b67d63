"""Image index: loads image entries, and finds the entry for a repository and tag."""

import re
from collections.abc import Iterable
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
import yaml

from simulation.containers.images.names import canonical_name
from simulation.containers.images.schema import NEVER, ImageEntry, Size, Time
from simulation.formats.quantities import int_value
from simulation.kernel.records import Json
from simulation.kernel.units import MILLISECOND, SECOND

FOLDER = Path(__file__).parent
TIME = re.compile(r"(\d{1,6}(?:\.\d{1,3})?)(ms|s|m)")
TIME_UNITS = {"ms": MILLISECOND, "s": SECOND, "m": 60 * SECOND}
SIZE = re.compile(r"\d{1,6}(?:\.\d{1,3})?(?:[KMG]i|[kMG])?")

WORD_LISTS = frozenset(
    (
        *("aliases", "incomplete", "tags", "versions", "suffixes", "programs", "lacks", "paths"),
        *("ports", "port_flags"),
    )
)
"""Lists that can also be written as words with spaces between them."""
NOT_INHERITED = ("name", "aliases", "tags", "versions", "suffixes")
ADDITIVE_LISTS = ("programs", "paths")
ADDITIVE_MAPS = ("env", "files", "pages", "calls")


class ImageIndex:
    """Image entries by repository. An entry replaces an earlier one with the same name."""

    def __init__(self, entries: Iterable[Json] = (), parent: ImageIndex | None = None) -> None:
        self.parent = parent
        self.exact: dict[str, Json] = {}
        self.patterns: dict[str, Json] = {}
        self.decoded: dict[tuple[int, tuple[str, ...]], ImageEntry] = {}
        self.registries: set[str] = set()
        self.entries: list[Json] = []
        for entry in entries:
            self.add(entry)

    def add(self, fields: Json) -> Json:
        """Add an entry, and return its fields together with the inherited ones."""
        fields = split_word_lists(fields)
        if "extends" in fields:
            inherited_fields = self.fields_of(canonical_name(fields["extends"])) or {}
            fields = merge(
                {k: v for k, v in inherited_fields.items() if k not in NOT_INHERITED}, fields
            )
        self.entries.append(fields)
        for name in map(canonical_name, (fields["name"], *fields.get("aliases", ()))):
            (self.patterns if "*" in name else self.exact)[name] = fields
            self.registries.add(name.partition("/")[0])
        return fields

    def fields_of(self, name: str) -> Json | None:
        """Return the undecoded entry for a canonical repository name."""
        indexes = [self, self.parent] if self.parent else [self]
        exact_matches = (index.exact[name] for index in indexes if name in index.exact)
        patterns = (each for index in indexes for each in index.patterns.items())
        pattern_matches = (fields for pattern, fields in patterns if fnmatchcase(name, pattern))
        return next(exact_matches, None) or next(pattern_matches, None)

    def find(self, repository: str, tag: str) -> ImageEntry | None:
        """Return the entry for an image, or None if there is none."""
        fields = self.fields_of(canonical_name(repository))
        if fields is None:
            return None
        pattern_matches = tuple(each for each in fields.get("by_tag", ()) if fnmatchcase(tag, each))
        key = (id(fields), pattern_matches)
        if key not in self.decoded:
            self.decoded[key] = decode_entry(fields, pattern_matches)
        return self.decoded[key]

    def names(self) -> list[str]:
        """Return every entry's canonical names and patterns."""
        return [*self.exact, *self.patterns, *(self.parent.names() if self.parent else ())]

    def has_registry(self, host: str) -> bool:
        """Return whether any entry is in a registry."""
        return host in self.registries or (
            self.parent is not None and self.parent.has_registry(host)
        )


@cache
def built_in_index() -> ImageIndex:
    """Return the entries that ship with ClusterLab. Each is decoded when it's first used."""
    paths = sorted(FOLDER.glob("data/*.yaml"))
    return ImageIndex(each for path in paths for each in load_data(path))


def load_data(path: Path) -> Any:
    """Parse a bundled YAML file. Every scalar is a string, so that the tag 1.10 isn't read as 1.1."""
    loader = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
    return yaml.load(path.read_text(encoding="utf-8"), loader)


def split_word_lists(fields: Json) -> Json:
    """Return an entry's fields with each word list as a list."""
    return {
        name: value.split() if name in WORD_LISTS and isinstance(value, str) else value
        for name, value in fields.items()
    }


def merge(fields: Json, changes: Json) -> Json:
    """Merge `changes` into an entry's fields. Additive lists and maps are extended instead of replaced."""
    merged = {**fields, **changes}
    for name in fields.keys() & changes.keys():
        if name in ADDITIVE_LISTS:
            merged[name] = [*fields[name], *changes[name]]
        elif name in ADDITIVE_MAPS:
            merged[name] = {**fields[name], **changes[name]}
    return merged


def decode_entry(fields: Json, tag_patterns: tuple[str, ...] = ()) -> ImageEntry:
    """Decode an entry with some of its `by_tag` sections. Raise msgspec.ValidationError if it's invalid."""
    for pattern in tag_patterns:
        fields = merge(fields, split_word_lists(fields["by_tag"][pattern]))
    return msgspec.convert(fields, ImageEntry, strict=False, dec_hook=_decode_quantity)


def _decode_quantity(target_type: type, value: Any) -> int:
    text = value if isinstance(value, str) else ""
    if target_type is Size:
        if not SIZE.fullmatch(text):
            raise ValueError("Expected a size such as 64Mi")
        return Size(int_value(text))
    match = TIME.fullmatch(text)
    if match is None and text != "never":
        raise ValueError("Expected a time such as 300ms, 2s or 1m")
    return Time(NEVER if match is None else round(float(match[1]) * TIME_UNITS[match[2]]))
