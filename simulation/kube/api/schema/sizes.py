"""Charges the work budget for the size of a JSON value."""

from typing import Any

from simulation.kernel.budget import charge


def charge_for_size(value: Any, per_value: int = 1, bytes_per_unit: int = 100) -> int:
    """Charge for a value as if nothing in it were shared, and return how deeply it is nested."""
    depth, level = 0, [value]
    while level:
        below: list[Any] = []
        characters = 0
        for each in level:
            if isinstance(each, str):
                characters += len(each)
            elif isinstance(each, dict):
                charge(per_value * (1 + len(each)))
                below += (*each, *each.values())
            elif isinstance(each, list):
                charge(per_value * (1 + len(each)))
                below += each
        charge(characters // bytes_per_unit)
        depth, level = depth + bool(below), below
    return depth
