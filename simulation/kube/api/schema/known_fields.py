"""Field table: the fields of every built-in struct, with their types, in Go's declaration order.

A table has one entry per struct, such as `Capabilities: add=*s drop=*s`, and indents continuation lines. `a` is
any value, `b` a boolean, `i` an integer, `q` a quantity, `s` a string, `t` a time, and `x` an integer or a string.
`*` before a type makes it a list, and braces make it a map. If several API groups have a struct with the same
name, all but a kind get a prefix, as in `rbac.Subject`.
"""

from functools import cache

from simulation.kube.api.schema.generated_tables import FIELDS
from simulation.kube.api.schema.supplement import (
    EXTRA_FIELDS,
    FIELD_ORDER,
    GATEWAY_FIELDS,
    UNCHECKED_FIELDS,
)


def parse_table(text: str) -> dict[str, dict[str, str]]:
    """Return a table's values by struct and field. Later entries for a struct extend earlier ones."""
    table: dict[str, dict[str, str]] = {}
    for entry in filter(None, text.replace("\n  ", " ").splitlines()):
        struct, *words = entry.split()
        fields = table.setdefault(struct.removesuffix(":"), {})
        for word in words:
            field, _, value = word.partition("=")
            fields[field] = value
    return table


@cache
def struct_fields() -> dict[str, dict[str, str]]:
    """Return each struct's fields and their types."""
    return parse_table(FIELD_ORDER + FIELDS + GATEWAY_FIELDS + EXTRA_FIELDS + UNCHECKED_FIELDS)


def element_type(type: str) -> str:
    """Return the element type of a list or a map, or the type itself."""
    return type.removeprefix("*").removeprefix("{").removesuffix("}")


def unqualified(name: str) -> str:
    """Return the name of a struct or a definition without its prefix."""
    return name.rpartition(".")[2]
