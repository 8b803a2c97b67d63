"""OpenAPI v3 definitions of the built-in kinds, with their descriptions.

`python -m tools.schema` writes the data file. It takes megabytes of memory once loaded, so only the OpenAPI
endpoints and `kubectl explain` use it. Callers must not modify the definitions, because they are cached.
"""

import json
import lzma
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path

from simulation.kernel.records import Json

DATA_FILE = Path(__file__).with_name("kubernetes.json.xz")
REFERENCE_PREFIX = "#/components/schemas/"


@cache
def load_definitions() -> dict[str, Json]:
    """Return the definitions by name, such as "io.k8s.api.apps.v1.Deployment"."""
    definitions: dict[str, Json] = json.loads(lzma.decompress(DATA_FILE.read_bytes()))[
        "definitions"
    ]
    return definitions


def names_by_kind(definitions: Mapping[str, Json]) -> dict[tuple[str, str], str]:
    """Return the definition name for each API version and kind, such as ("apps/v1", "Deployment")."""
    return {
        (f"{each['group']}/{each['version']}".removeprefix("/"), each["kind"]): name
        for name, definition in definitions.items()
        for each in definition.get("x-kubernetes-group-version-kind", ())
    }


def reachable_definitions(names: Iterable[str], definitions: Mapping[str, Json]) -> dict[str, Json]:
    """Return the named definitions and all that they refer to, sorted by name."""
    found: set[str] = set()
    pending = list(names)
    while pending:
        name = pending.pop()
        if name not in found:
            found.add(name)
            pending += _references(definitions[name])
    return {name: definitions[name] for name in sorted(found)}


def _references(schema: Json) -> Iterator[str]:
    if "$ref" in schema:
        yield schema["$ref"].removeprefix(REFERENCE_PREFIX)
    elements = [schema[key] for key in ("items", "additionalProperties") if key in schema]
    for child in (*schema.get("properties", {}).values(), *schema.get("allOf", ()), *elements):
        yield from _references(child)
