"""API schema for `kubectl explain`: the shared field types, combined with the OpenAPI field data."""

import re
from functools import cache

from simulation.kernel.records import Record
from simulation.kube.api.schema.known_fields import element_type, format_type, struct_fields
from simulation.kubectl.cmd.explain.openapi_fields import OPENAPI_FIELDS

FIELD = re.compile(r"([^!=(]+)(!?)(?:=([^(]+))?(?:\((.*)\))?")


class Field(Record):
    """A field of a structure."""

    type: str = "s"
    is_required: bool = False
    values: tuple[str, ...] = ()

    @property
    def below(self) -> str:
        """The structure that it holds, or that a list or map of it holds."""
        return element_type(self.type.removeprefix("*"))

    @property
    def shown(self) -> str:
        """The type as `explain` prints it."""
        return format_type(self.type).replace("<Time>", "string").replace("Time", "string")


@cache
def load_schema() -> dict[str, dict[str, Field]]:
    """Return the fields of each structure, by structure name."""
    found = {
        name: {field: Field(type) for field, type in fields.items()}
        for name, fields in struct_fields().items()
    }
    for line in OPENAPI_FIELDS.replace("\n  ", " ").strip().splitlines():
        name, *words = line.split(" ")
        fields = found.setdefault(name.removesuffix(":"), {})
        for part in filter(None, map(FIELD.fullmatch, words)):
            field, mark, type, values = part.groups()
            known = fields.get(field, Field())
            told = tuple(values.split(",")) if values else ()
            fields[field] = Field(type or known.type, bool(mark), told)
    return found


def lookup_field(kind: str, path: tuple[str, ...]) -> Field | None:
    """Return the field at a path under a kind, or None. An empty path returns the kind itself."""
    found = Field(kind)
    for name in path:
        fields = load_schema().get(found.below, {})
        if name not in fields:
            return None
        found = fields[name]
    return found if found.below in load_schema() or path else None
