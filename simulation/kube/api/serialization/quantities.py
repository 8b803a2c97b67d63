"""Canonical form of the quantities in a manifest.

The API server parses and reformats every quantity, so 0.5 comes back as 500m and 1024Mi as 1Gi. The structs
that the simulation reads hold integers. This module covers everything else: volumes, quotas, limits and
metrics.
"""

from typing import Any

from simulation.formats import quantities
from simulation.kube.api.schema.known_fields import element_type, struct_fields


def canonicalize_quantities(kind: str, content: dict[str, Any]) -> dict[str, Any]:
    """Return a manifest with its quantities in canonical form."""
    if kind not in struct_fields():
        return content
    result = _canonicalize_value(kind, content)
    assert isinstance(result, dict), f"a {kind} is an object"
    return result


def _canonicalize_value(type: str, value: Any) -> Any:
    if type == "q":
        return _canonicalize_quantity(value)
    if isinstance(value, list) and type.startswith("*"):
        return [_canonicalize_value(type[1:], each) for each in value]
    if not isinstance(value, dict):
        return value
    if type.startswith("{"):
        return {key: _canonicalize_value(element_type(type), each) for key, each in value.items()}
    fields = struct_fields().get(type, {})
    return {
        key: _canonicalize_value(fields[key], each) if key in fields else each
        for key, each in value.items()
    }


def _canonicalize_quantity(value: Any) -> Any:
    if isinstance(value, bool) or not isinstance(value, str | int | float):
        return value
    try:
        return quantities.canonicalize(value)
    except ValueError, ArithmeticError:
        return value
