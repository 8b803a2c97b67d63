"""Decoding for request bodies that are never stored, such as a Binding or a review."""

from typing import Any

import msgspec

from simulation.kernel.budget import charge_value
from simulation.kernel.records import Record
from simulation.kube.api.rest.messages import ApiRequest
from simulation.kube.api.rest.status import bad_request
from simulation.kube.store.writes import Refused


class Metadata(Record, rename="camel"):
    """The metadata fields that an unstored request body can set."""

    name: str = ""
    namespace: str = ""
    uid: str = ""
    annotations: dict[str, str] = {}


def decode_body[T](request: ApiRequest, kind: str, struct: type[T]) -> T | Refused:
    """Return a request's body as a struct, or the error. Unknown fields and nulls are ignored."""
    content = request.json()
    charge_value(content)
    sent_kind = (content.get("kind") if isinstance(content, dict) else None) or kind
    problem = f'{sent_kind} in version "v1" cannot be handled as a {kind}'
    if sent_kind != kind:
        return bad_request(problem)
    try:
        return msgspec.convert(_without_nulls(content), struct)
    except msgspec.ValidationError as error:
        return bad_request(f"{problem}: {error}")


def _without_nulls(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    return {key: _without_nulls(each) for key, each in value.items() if each is not None}
