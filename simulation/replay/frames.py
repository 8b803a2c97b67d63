"""Encodes, applies and compares a replay's frames."""

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from simulation.kernel.units import Instant
from simulation.projection.deltas import Row, Tables, apply, compute_delta

Frame = tuple[Instant, msgspec.Raw]
DIAGRAM_FIELDS = {
    "machine": ("power", "cut"),
    "member": ("role",),
    "pod": ("node", "status", "ready"),
    "workload": ("wanted", "ready"),
    "container": ("state",),
    "harm": (),
}
"""The tables and fields that affect the cluster diagram."""


def encode(before: Tables, after: Tables, has_files: bool = False) -> msgspec.Raw:
    """Return the changes between two states. The lab's files may be private, so they're usually left out."""
    changes = [
        [table, key, None, _without_command(table, row)]
        for table, key, _, row in compute_delta(before, after)
        if has_files or table != "file"
    ]
    return msgspec.Raw(msgspec.json.encode(changes))


def apply_frames(tables: Tables, frames: Iterable[Frame]) -> Tables:
    """Apply frames to the tables and return the result."""
    return apply(tables, [each for _, delta in frames for each in msgspec.json.decode(delta)])


def merge(frames: list[Frame]) -> Frame:
    """Return one frame that has the same effect as several."""
    changes = (each for _, delta in frames for each in msgspec.json.decode(delta))
    latest = {(each[0], each[1]): each for each in changes}
    return frames[-1][0], msgspec.Raw(msgspec.json.encode(list(latest.values())))


def have_equal_fields(first: Tables, second: Tables, fields: Mapping[str, tuple[str, ...]]) -> bool:
    """Return whether two states have equal values for `fields`, which maps table names to field names."""

    def select(tables: Tables, name: str) -> dict[str, list[Any]]:
        return {key: [*map(row.get, fields[name])] for key, row in tables.get(name, {}).items()}

    return all(select(first, name) == select(second, name) for name in fields)


def _without_command(table: str, row: Row | None) -> Row | None:
    """Redact a timeline row that quotes a command. A truncated quote could expose part of a Secret's value."""
    if table != "story" or row is None or "command" not in row["reason"]["params"]:
        return row
    return row | {"reason": row["reason"] | {"params": dict.fromkeys(row["reason"]["params"], "")}}
