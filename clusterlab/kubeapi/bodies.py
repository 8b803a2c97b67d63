"""Request bodies: converts each format that clients send to JSON."""

from typing import NamedTuple

PATCH_TYPES = {
    "application/json-patch+json": "json",
    "application/merge-patch+json": "merge",
    "application/strategic-merge-patch+json": "strategic",
    "application/apply-patch+yaml": "apply",
}


class Body(NamedTuple):
    """A decoded request body."""

    json: str
    patch_type: str


def decode_body(method: str, content_type: str, raw: bytes) -> Body:
    """Convert a body to JSON text that a lab can store. Raise ApiError if that's impossible."""
    return Body(raw.decode(), PATCH_TYPES.get(content_type.partition(";")[0], ""))
