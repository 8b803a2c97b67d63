"""Render the engine's compact field tables from OpenAPI definitions. `tools/schema.py` runs this."""

import json
import textwrap
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from typing import Any

from clusterlab.kubeapi.protobuf import FIELDS_FILE
from simulation.kernel.records import Json
from simulation.kube.api.schema.definitions import reachable_definitions, referenced_name
from simulation.kube.api.schema.known_fields import unqualified

HEADER = '''"""Field tables generated from kubernetes.json.xz by `python -m tools.schema`. Don't edit this file.

Derived from the OpenAPI definitions of Kubernetes, Copyright The Kubernetes Authors, under Apache-2.0.
"""

# fmt: off
'''
DOCSTRINGS = {
    "FIELDS": "Each struct's fields and types, in the notation of `known_fields.py`.",
    "FORMATS": "Fields that hold 64-bit integers or bytes.",
    "VERSIONS": "The API version of each struct that isn't in v1.",
    "MERGE_KEYS": "Lists that a strategic merge patch merges, and the key of their items, if any.",
    "REPLACE_FIELDS": "Structs that a strategic merge patch replaces as a whole.",
    "RETAIN_KEYS_FIELDS": "Structs for which a patch lists the fields to keep, such as a volume's source.",
    "LIST_KEYS": "Lists whose items have separate owners, and the keys of an item. A set has no keys.",
    "ATOMIC_STRUCTS": "Structs that have one owner for all their fields.",
    "MAP_TYPES": "Fields that are atomic or granular regardless of their struct.",
}
SCALARS = {"boolean": "b", "integer": "i", "string": "s"}
NAMED_SCALARS = {"IntOrString": "x", "MicroTime": "t", "Quantity": "q", "Time": "t"}


def struct_names(structs: Iterable[str], kinds: list[str]) -> dict[str, str]:
    """Return each definition's name in the tables: its last part, with its API group if that is ambiguous."""
    names = {name: unqualified(name) for name in structs}
    counts = Counter(names.values())
    return {
        name: short if counts[short] == 1 or name in kinds else f"{name.split('.')[-3]}.{short}"
        for name, short in names.items()
    }


def type_code(schema: Json, names: dict[str, str]) -> str:
    """Return a field's type in the notation of `known_fields.py`."""
    if name := referenced_name(schema):
        return names.get(name) or NAMED_SCALARS.get(unqualified(name), "a")
    if "items" in schema:
        return f"*{type_code(schema['items'], names)}"
    if "additionalProperties" in schema:
        return f"{{{type_code(schema['additionalProperties'], names)}}}"
    return SCALARS.get(schema["type"], "a")


def declared_fields(message: str, messages: Json) -> Iterator[str]:
    """Yield a struct's fields in Go's declaration order, which the schema lacks but the protobuf table has."""
    for field, type, mode in messages.get(message, {}).values():
        yield from declared_fields(type, messages) if mode == "inline" else [field]


def ordered_fields(name: str, definition: Json, messages: Json) -> list[str]:
    """Return a definition's fields in declaration order."""
    type_meta = ["kind", "apiVersion"] if "x-kubernetes-group-version-kind" in definition else []
    declared = declared_fields(".".join(name.split(".")[-3:]), messages)
    fields = definition["properties"]
    return [each for each in dict.fromkeys([*type_meta, *declared, *fields]) if each in fields]


def field_markers(schema: Json) -> Iterator[tuple[str, Any]]:
    """Yield the tables that list a field, each with the field's value there. A set's value is None."""
    element = schema.get("items") or schema.get("additionalProperties") or schema
    if element.get("format") in ("byte", "int64"):
        yield "FORMATS", element["format"]
    strategies = schema.get("x-kubernetes-patch-strategy", "").split(",")
    if "merge" in strategies:
        yield "MERGE_KEYS", schema.get("x-kubernetes-patch-merge-key", "")
    if "replace" in strategies:
        yield "REPLACE_FIELDS", None
    if "retainKeys" in strategies:
        yield "RETAIN_KEYS_FIELDS", None
    if schema.get("x-kubernetes-list-type") in ("map", "set"):
        yield "LIST_KEYS", tuple(sorted(schema.get("x-kubernetes-list-map-keys", ())))
    if "x-kubernetes-map-type" in schema:
        yield "MAP_TYPES", schema["x-kubernetes-map-type"]


def render_literal(table: dict[Any, Any]) -> str:
    """Return a table as a dict literal, or as a set literal if it has no values."""
    lines = (
        f"    {key!r},\n" if value is None else f"    {key!r}: {value!r},\n"
        for key, value in sorted(table.items())
    )
    return "{\n" + "".join(lines).replace("'", '"') + "}"


def render_tables(definitions: Json, kinds: list[str]) -> str:
    """Return the source of `generated_tables.py` for the definitions named in `kinds` and their structs."""
    messages = json.loads(FIELDS_FILE.read_bytes())["messages"]
    reachable = reachable_definitions(kinds, definitions)
    names = struct_names((name for name in reachable if "properties" in reachable[name]), kinds)
    entries = []
    tables: dict[str, dict[Any, Any]] = defaultdict(dict)
    for name, struct in names.items():
        definition, version = definitions[name], name.split(".")[-2]
        fields = definition["properties"]
        order = ordered_fields(name, definition, messages)
        entry = f"{struct}: " + " ".join(
            f"{each}={type_code(fields[each], names)}" for each in order
        )
        entries.append(textwrap.fill(entry, 100, subsequent_indent="  ", break_on_hyphens=False))
        if version != "v1":
            tables["VERSIONS"][struct] = version
        if definition.get("x-kubernetes-map-type") == "atomic":
            tables["ATOMIC_STRUCTS"][struct] = None
        for field, schema in fields.items():
            for table, value in field_markers(schema):
                tables[table][struct, field] = value
    literals = {table: render_literal(values) for table, values in tables.items()}
    literals["FIELDS"] = "\n".join(['"""', *sorted(entries), '"""'])
    return HEADER + "".join(
        f'\n{table} = {literals[table]}\n"""{text}"""\n' for table, text in DOCSTRINGS.items()
    )
