"""What an alert's socket gets: how customers fare, and nothing about the cluster. Only commands show that."""

import zlib

import msgspec
from django.dispatch import Signal

from clusterlab.labs.wire import OutgoingMessage, text_message
from simulation.projection.deltas import Row

check_dark = Signal()
"""Sent with a `link`. A receiver returns True if the link opens an alert's lab for its learner."""
WHOLE_TABLES = ("file", "settings")
ROUTE = "route"
MONITORED = ("host", "path", "rps", "ok", "slow", "latency_ms")


def darken(message: OutgoingMessage) -> OutgoingMessage:
    """Return a snapshot or a delta with only the learner's files, the lab's settings and each route's health."""
    is_compressed = message.get("bytes") is not None
    frame = msgspec.json.decode(zlib.decompress(message.raw) if is_compressed else message.raw)
    if frame.get("t") == "delta":
        changes = (each for each in frame["d"] if each[0] in (*WHOLE_TABLES, ROUTE))
        reduced = ([name, key, *(_reduce(name, e) for e in rows)] for name, key, *rows in changes)
        frame |= {"d": [each for each in reduced if each[2] != each[3]], "messages": []}
    elif frame.get("t") == "snapshot":
        frame["state"] = {
            name: {key: _reduce(name, row) for key, row in rows.items()}
            for name, rows in frame["state"].items()
            if name in (*WHOLE_TABLES, ROUTE)
        }
    else:
        return message
    return text_message(frame)


def _reduce(table: str, row: Row | None) -> Row | None:
    """The keys of a route's `failed` say why its requests fail."""
    if table != ROUTE or row is None:
        return row
    errors = sum(row["failed"].values())
    unknown = {"service": "", "pods": [], "failed": {"error": errors} if errors else {}}
    return {name: row[name] for name in MONITORED} | unknown
