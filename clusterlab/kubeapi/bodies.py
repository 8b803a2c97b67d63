"""Request bodies: converts each format that clients send to JSON that a lab can store."""

import math
import re
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

import msgspec

from clusterlab.kubeapi import limits
from clusterlab.kubeapi.errors import ApiError, bad_request
from clusterlab.kubeapi.protobuf import ProtobufError, UnknownKind, decode_protobuf
from simulation.formats.limits import MANIFEST_BYTES_MAX, MANIFEST_DEPTH_MAX
from simulation.formats.yaml_loader import LoadError, load_value
from simulation.kernel.budget import Budget, BudgetExceeded, charge, use_budget
from simulation.kube.api.rest.messages import JSON
from simulation.kube.limits import OBJECT_BYTES_MAX

YAML = "application/yaml"
PROTOBUF = "application/vnd.kubernetes.protobuf"
APPLY_PATCH = "application/apply-patch+yaml"
PATCH_TYPES = {
    "application/json-patch+json": "json",
    "application/merge-patch+json": "merge",
    "application/strategic-merge-patch+json": "strategic",
    APPLY_PATCH: "apply",
}
TOO_DEEP = f"the request body is nested more than {MANIFEST_DEPTH_MAX} levels deep"
LONE_SURROGATE = re.compile(
    r"\\u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|(\\u[dD][89a-fA-F]\w\w)|\\.", re.ASCII
)
"""Matches every escape in JSON text. Group 1 is half of a surrogate pair without its other half."""


class Body(NamedTuple):
    """A decoded request body."""

    json: str
    patch_type: str


def decode_body(method: str, content_type: str, raw: bytes) -> Body:
    """Convert a body to JSON text that a lab can store. Raise ApiError if that's impossible."""
    media_type = content_type.partition(";")[0].strip().lower()
    if method == "PATCH":
        if media_type not in PATCH_TYPES:
            raise _unknown_format(PATCH_TYPES)
        patch_type, parse = PATCH_TYPES[media_type], PARSERS.get(media_type, _parse_json)
    elif not raw:
        return Body("", "")
    elif media_type in ("", JSON, YAML, PROTOBUF):
        patch_type, parse = "", PARSERS.get(media_type, _parse_json)
    else:
        raise _unknown_format((JSON, YAML, PROTOBUF))
    try:
        with use_budget(Budget(limits.BODY_WORK_MAX)):
            charge(len(raw) // 20)
            value = parse(raw)
            _check_value(value, ())
    except BudgetExceeded:
        raise _too_large("the body contains too many values") from None
    encoded = msgspec.json.encode(value)
    if len(encoded) > OBJECT_BYTES_MAX:
        raise _too_large(
            f"limit is {OBJECT_BYTES_MAX}, and the body is {len(encoded)} bytes as JSON"
        )
    return Body("" if value is None else encoded.decode(), patch_type)


def _parse_json(raw: bytes) -> Any:
    text = _decode_text(raw)
    try:
        return msgspec.json.decode(text)
    except RecursionError:
        raise bad_request(TOO_DEEP) from None
    except msgspec.DecodeError as error:
        problem = str(error).removeprefix("JSON is malformed: ")[:200]
    for escape in LONE_SURROGATE.finditer(text):
        charge(1)
        if escape[1]:
            problem = f"{escape[1]} is only half of a surrogate pair (character {escape.start()})"
            break
    raise bad_request(f"the request body isn't valid JSON: {problem}")


def _parse_yaml(raw: bytes) -> Any:
    text = _decode_text(raw)
    try:
        # kubectl and Helm send JSON as YAML, and the JSON parser is a hundred times faster.
        return msgspec.json.decode(text)
    except msgspec.DecodeError, RecursionError:
        if len(raw) > MANIFEST_BYTES_MAX:
            raise _too_large(
                f"limit is {MANIFEST_BYTES_MAX} for YAML. Send JSON instead."
            ) from None
    try:
        return load_value("body", text)
    except LoadError as error:
        found = error.problem
        problem = re.sub(r"^yaml: (line \d+: )?", "", found.text)[:200]
        place = f"line {found.line}, column {found.column}"
        raise bad_request(f"error decoding YAML: {place}: {problem}") from None


def _parse_protobuf(raw: bytes) -> Any:
    try:
        return decode_protobuf(raw)
    except ProtobufError as error:
        raise bad_request(f"error decoding protobuf: {error}") from None
    except UnknownKind as error:
        text = f"{error} can't be sent as protobuf. Send it as {JSON} instead."
        raise ApiError(415, "UnsupportedMediaType", text) from None


PARSERS: dict[str, Callable[[bytes], Any]] = {
    YAML: _parse_yaml,
    APPLY_PATCH: _parse_yaml,
    PROTOBUF: _parse_protobuf,
}


def _decode_text(raw: bytes) -> str:
    try:
        return raw.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise bad_request(f"line {line} of the request body isn't valid UTF-8") from None


def _check_value(value: Any, path: tuple[str | int, ...]) -> None:
    """Raise ApiError if a value is nested too deeply, or contains a number that doesn't fit in 64 bits."""
    if isinstance(value, dict | list):
        if len(path) >= MANIFEST_DEPTH_MAX:
            raise bad_request(f"{TOO_DEEP}, at {_format_path(path)}")
        charge(3 * len(value))
        for key, each in value.items() if isinstance(value, dict) else enumerate(value):
            if not isinstance(each, str):
                _check_value(each, (*path, key))
    elif isinstance(value, int) and not -(2**63) <= value < 2**63:
        raise bad_request(f"the integer at {_format_path(path)} doesn't fit in 64 bits")
    elif isinstance(value, float) and not math.isfinite(value):
        raise bad_request(f"the number at {_format_path(path)} must be finite, but is {value}")


def _format_path(path: tuple[str | int, ...]) -> str:
    text = "".join(f"[{each}]" if isinstance(each, int) else f".{each[:100]}" for each in path)
    return text.removeprefix(".")[:300] or "the top level"


def _too_large(reason: str) -> ApiError:
    return ApiError(413, "RequestEntityTooLarge", f"Request entity too large: {reason}")


def _unknown_format(accepted: Iterable[str]) -> ApiError:
    text = "the body of the request was in an unknown format - accepted media types include: "
    return ApiError(415, "UnsupportedMediaType", text + ", ".join(accepted))
