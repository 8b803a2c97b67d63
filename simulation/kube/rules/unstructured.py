"""Field access for unstructured objects.

These objects were stored without validation, so a field of the wrong type is treated as missing.
"""

from typing import Any

from simulation.kernel.records import Json


def get_map(given: Any, name: str) -> Json:
    """Return a field that holds a map."""
    found = given.get(name) if isinstance(given, dict) else None
    return found if isinstance(found, dict) else {}


def get_maps(given: Any, name: str) -> list[Json]:
    """Return the maps in a list field."""
    found = given.get(name) if isinstance(given, dict) else None
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []


def get_strings(given: Any, name: str) -> list[str]:
    """Return the strings in a list field."""
    found = given.get(name) if isinstance(given, dict) else None
    return [each for each in found if isinstance(each, str)] if isinstance(found, list) else []


def get_string(given: Any, name: str, default: str = "") -> str:
    """Return a string field."""
    found = given.get(name) if isinstance(given, dict) else None
    return found if isinstance(found, str) and found else default


def get_int(given: Any, name: str, default: int = 0) -> int:
    """Return an integer field."""
    found = given.get(name) if isinstance(given, dict) else None
    return found if isinstance(found, int) and not isinstance(found, bool) else default
