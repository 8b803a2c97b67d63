"""Removes the causes from a socket's frames. A lab that started before its task was protected still sends them."""

import zlib
from typing import Any

import msgspec

from clusterlab.labs.wire import OutgoingMessage, text_message
from simulation.projection.frame import CAUSE_TABLES

CAUSE = "cause"
FLOW_TABLES = ("call", "route")
"""Their rows say how many requests fail, and have a `CAUSE` that says why."""
QUOTED_CAUSES = [f'"{name}"'.encode() for name in (*CAUSE_TABLES, CAUSE)]


def without_causes(message: OutgoingMessage) -> OutgoingMessage:
    """Return a snapshot, a delta or a past moment without the tables that diagnose a failure."""
    is_compressed = message.get("bytes") is not None
    raw = zlib.decompress(message.raw) if is_compressed else message.raw
    if not any(name in raw for name in QUOTED_CAUSES):
        return message
    frame = msgspec.json.decode(raw)
    if "d" in frame:
        frame["d"] = [_strip(each[0], each) for each in frame["d"] if each[0] not in CAUSE_TABLES]
    if "state" in frame:
        frame["state"] = {
            name: _strip(name, rows)
            for name, rows in frame["state"].items()
            if name not in CAUSE_TABLES
        }
    text = text_message(frame)
    if is_compressed:
        return OutgoingMessage(type="websocket.send", bytes=zlib.compress(text.raw, 1))
    return text


def _strip(table: str, part: Any) -> Any:
    """Return a table's rows, or a change to them, without their causes."""
    if table in FLOW_TABLES and isinstance(part, list):
        return [_strip(table, each) for each in part]
    if table in FLOW_TABLES and isinstance(part, dict):
        return {key: "" if key == CAUSE else _strip(table, each) for key, each in part.items()}
    return part
