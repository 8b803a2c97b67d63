"""Changes one field of a manifest, as a learner might: omit it, misspell it, add it or get it wrong."""

import json
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from simulation.kernel.records import Json
from simulation.kube.api.schema.known_fields import element_type, parse_table, struct_fields
from simulation.kube.api.schema.supplement import ENUMS

Path = tuple[str | int, ...]
Vocabulary = dict[tuple[str, str], list[Any]]
"""Values that are valid somewhere, by struct and field."""

WRONG_VALUES: dict[str, list[Any]] = {
    "s": ["", "My value", "a.b", "/a/..", "x" * 64],
    "i": [-1, 0, 2, 200_000],
    "b": [True, False],
    "q": ["-1", "0", "0.5", "900Gi", "1GB"],
    "x": [-1, 0, 200_000, "80", "150%"],
}
ADDED_VALUES = {**WRONG_VALUES, "s": ["", "My value", "abc"], "*s": [["My value"]]}
SET_BY_SERVER = (
    *("creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation"),
    *("managedFields", "namespace", "resourceVersion", "selfLink", "uid"),
)
VALUES_PER_FIELD = 4


class Change(NamedTuple):
    """One change to a manifest. The verb is set, omit, rename, repeat, or keep for no change."""

    verb: str
    path: Path = ()
    value: Any = None

    def __str__(self) -> str:
        field = "".join(f"[{key}]" if isinstance(key, int) else f".{key}" for key in self.path)
        value = "" if self.value is None else json.dumps(self.value, sort_keys=True)
        return f"{self.verb} {field[1:]} {value}".strip()

    def apply(self, manifest: Json) -> Json:
        """Return a changed copy of a manifest."""
        copy: Json = json.loads(json.dumps(manifest))
        parent: Any = copy
        for key in self.path[:-1]:
            parent = parent[key]
        if self.verb == "set":
            parent[self.path[-1]] = self.value
        elif self.verb == "omit":
            del parent[self.path[-1]]
        elif self.verb == "rename":
            parent[self.value] = parent.pop(self.path[-1])
        elif self.verb == "repeat":
            parent.append(parent[self.path[-1]])
        return copy


def find_structs(type: str, value: Any, path: Path = ()) -> Iterator[tuple[str, Json, Path]]:
    """Yield the type, content and path of each struct in a value."""
    if type.startswith("*") and isinstance(value, list):
        for index, item in enumerate(value):
            yield from find_structs(type[1:], item, (*path, index))
    elif type in struct_fields() and isinstance(value, dict):
        yield type, value, path
        for field, item in value.items():
            yield from find_structs(struct_fields()[type].get(field, "a"), item, (*path, field))


def collect_vocabulary(manifests: Iterable[Json]) -> Vocabulary:
    """Return enum values and the manifests' own values. Moving these around combines fields that conflict."""
    vocabulary: Vocabulary = {
        (struct, field): list(values.split(",")[:VALUES_PER_FIELD])
        for struct, fields in parse_table(ENUMS).items()
        for field, values in fields.items()
    }
    for manifest in manifests:
        for struct, content, _ in find_structs(manifest["kind"], manifest):
            for field, value in content.items():
                known = vocabulary.setdefault((struct, field), [])
                limit = VALUES_PER_FIELD if isinstance(value, str) and field != "name" else 1
                if value not in known and len(known) < limit:
                    known.append(value)
    return vocabulary


def struct_changes(
    struct: str, content: Json, path: Path, vocabulary: Vocabulary
) -> Iterator[Change]:
    """Yield the changes to a struct's own fields."""
    skipped: tuple[str, ...] = () if path else ("apiVersion", "kind", "status")
    if struct == "ObjectMeta":
        skipped = SET_BY_SERVER
    fields = {name: type for name, type in struct_fields()[struct].items() if name not in skipped}
    for field, type in fields.items():
        where, values = (*path, field), vocabulary.get((struct, field), [])
        if field in content:
            yield Change("omit", where)
            yield from _value_changes(type, content[field], where)
        else:
            values = [*values, *ADDED_VALUES.get(type, [])]
            if not values and element_type(type) in struct_fields():
                values = [[{}] if type.startswith("*") else {}]
        yield from (Change("set", where, each) for each in values if each != content.get(field))
    # Decoding treats all fields alike, so one field per struct is enough.
    for field in [name for name in fields if name in content][-1:]:
        yield Change("rename", (*path, field), field.capitalize())
        yield Change("set", (*path, field), True if isinstance(content[field], str) else "yes")


def _value_changes(type: str, value: Any, path: Path) -> Iterator[Change]:
    if isinstance(value, list) and value:
        yield Change("set", path, [])
        yield Change("repeat", (*path, 0))
        yield from _value_changes(type.removeprefix("*"), value[0], (*path, 0))
    elif isinstance(value, dict):
        yield Change("set", path, {})
        for key in () if type in struct_fields() else value:
            yield Change("omit", (*path, key))
            yield Change("rename", (*path, key), f"my {key}")
            yield from _value_changes(element_type(type), value[key], (*path, key))
    else:
        values = WRONG_VALUES.get(type, [])
        if isinstance(value, str):
            values = [*values, value[:1].swapcase() + value[1:]]
        yield from (Change("set", path, each) for each in values if each != value)
