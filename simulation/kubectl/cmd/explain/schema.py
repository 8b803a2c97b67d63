"""The fields of built-in kinds as `kubectl explain` sees them in the OpenAPI definitions."""

from collections.abc import Sequence

from simulation.kernel.records import Json, Record
from simulation.kube.api.schema.definitions import load_definitions, names_by_kind, referenced_name
from simulation.kube.api.schema.known_fields import unqualified


class Field(Record):
    """A field of a struct, or a whole kind."""

    schema: Json
    owner: str = ""
    """The unqualified name of the struct that declares this field."""
    is_required: bool = False

    @property
    def struct_name(self) -> str:
        """The OpenAPI definition name of the field's type or element type. Empty for a primitive type."""
        schema = self.schema
        while element := schema.get("items") or schema.get("additionalProperties"):
            schema = element
        return referenced_name(schema)

    @property
    def type_name(self) -> str:
        """The type as `explain` prints it."""
        return _format_type(self.schema)

    @property
    def enum_values(self) -> list[str]:
        """The allowed values, if the field is an enum."""
        return list(self.schema.get("enum", ()))

    @property
    def description(self) -> str:
        """The description from Kubernetes, if there is one."""
        return str(self.schema.get("description", ""))

    def subfields(self) -> dict[str, Field]:
        """Return the fields of this field's struct type, sorted by name."""
        definition = load_definitions().get(self.struct_name, {})
        owner, required = unqualified(self.struct_name), definition.get("required", ())
        fields = sorted(definition.get("properties", {}).items())
        return {name: Field(schema, owner, name in required) for name, schema in fields}


def _format_type(schema: Json) -> str:
    if "items" in schema:
        return f"[]{_format_type(schema['items'])}"
    if "additionalProperties" in schema:
        return f"map[string]{_format_type(schema['additionalProperties'])}"
    name = referenced_name(schema)
    type: str = (load_definitions()[name] if name else schema).get("type", "object")
    return (unqualified(name) or "Object") if type == "object" else type


def lookup_field(api_version: str, kind: str, path: Sequence[str]) -> Field | None:
    """Return the field at a path under a kind, or None. An empty path returns the kind itself."""
    definitions = load_definitions()
    name = names_by_kind(definitions).get((api_version, kind))
    if name is None:
        return None
    found: Field | None = Field(
        {"$ref": name, "description": definitions[name].get("description", "")}
    )
    for step in path:
        found = found.subfields().get(step) if found else None
    return found
