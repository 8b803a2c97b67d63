"""Converts dates between a lab's clock and its real clients' clocks.

Clients compute ages from their own clock, and print `<invalid>` for a date in the future. So when a lab has run
ahead, the dates that the cluster maintains move back on the way out, and forward again on the way in. Users' own
data, such as specs, annotations and a custom resource's status, never changes.
"""

import math
import re
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any

import msgspec

DATE = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)((?:\.\d+)?(?:Z|[+-]\d\d:\d\d))")
DATE_FIELD_ENDINGS = ("Time", "Timestamp", "At", "time", "timestamp")
BUILT_IN_PATH = re.compile(r"/api/|/apis/(\w+|[\w.]+\.k8s\.io)/")
WRAPPERS = ("items", "rows", "object")
SLACK_S = 10
"""How far a lab can fall back before dates follow. Dates that jitter would show up in `kubectl diff`."""


def next_offset(offset_s: int, lead_s: float) -> int:
    """Return how far to move dates for a lab that is `lead_s` ahead. Clients tolerate up to two seconds."""
    return offset_s if offset_s - SLACK_S <= lead_s <= offset_s + 1 else max(0, math.ceil(lead_s))


def shift_dates(path: str, body: bytes, seconds: int) -> bytes:
    """Move the dates in an object, a list, a table or a watch event."""
    try:
        content = msgspec.json.decode(body)
        _shift_object(content, seconds, bool(BUILT_IN_PATH.match(path)))
        return msgspec.json.encode(content) + b"\n"
    except msgspec.DecodeError, RecursionError:
        return body


def _shift_object(obj: Any, seconds: int, is_built_in: bool) -> None:
    if isinstance(obj, list):
        for each in obj:
            _shift_object(each, seconds, is_built_in)
    elif isinstance(obj, dict):
        for name, value in obj.items():
            if name in WRAPPERS:
                _shift_object(value, seconds, is_built_in)
            elif name == "metadata" or (
                is_built_in and (name in ("status", "series") or isinstance(value, str))
            ):
                obj[name] = _shifted(name, value, seconds)


def _shifted(name: str, value: Any, seconds: int) -> Any:
    if isinstance(value, list):
        return [_shifted(name, each, seconds) for each in value]
    if isinstance(value, dict) and name not in ("annotations", "labels", "fieldsV1"):
        return {key: _shifted(key, each, seconds) for key, each in value.items()}
    if (
        isinstance(value, str)
        and name.endswith(DATE_FIELD_ENDINGS)
        and (date := DATE.fullmatch(value))
    ):
        with suppress(ValueError, OverflowError):
            return (
                datetime.fromisoformat(date[1]) + timedelta(seconds=seconds)
            ).isoformat() + date[2]
    return value
