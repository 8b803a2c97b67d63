"""Content negotiation: chooses a response from a request's Accept header. Objects are always sent as JSON."""

import re
from typing import NamedTuple

from clusterlab.kubeapi.errors import ApiError
from simulation.kube.api.rest.messages import JSON
from simulation.kube.api.rest.objects import METADATA, METADATA_LIST, TABLE

JSON_RANGES = (JSON, "application/*", "*/*")
DISCOVERY_KINDS = {("APIGroupDiscoveryList", "apidiscovery.k8s.io", "v2")}
OBJECT_KINDS = {(kind, "meta.k8s.io", "v1") for kind in (TABLE, METADATA, METADATA_LIST)}
NOT_JSON = re.compile(
    r"(?!/apis?(/|$)).*|/api/v1/(namespaces/[^/]+/)?\w+/[^/]+/(attach|exec|log|portforward|proxy)(/.*)?",
    re.DOTALL,
)
"""Paths that have only one response, whatever the client accepts."""


class MediaRange(NamedTuple):
    """One alternative in an Accept header."""

    media_type: str
    conversion: tuple[str, str, str]
    """The kind, group and version that the client wants instead of the plain response."""
    quality: float


def negotiate_kind(accept: str, path: str) -> str:
    """Return the kind that an Accept header asks for with `as=`, or "" for the plain response.

    The client's favorite among the responses that the path has wins. Raise ApiError if there is none.
    """
    if not accept.strip() or NOT_JSON.fullmatch(path):
        return ""
    served = DISCOVERY_KINDS if path.rstrip("/") in ("/api", "/apis") else OBJECT_KINDS
    alternatives = [_parse_range(each) for each in accept.split(",")]
    for each in sorted(alternatives, key=lambda each: (-each.quality, each.media_type.count("*"))):
        is_served = each.conversion in served or not any(each.conversion)
        if each.quality > 0 and each.media_type in JSON_RANGES and is_served:
            return each.conversion[0]
    raise ApiError(406, "NotAcceptable", f"only the following media types are accepted: {JSON}")


def _parse_range(text: str) -> MediaRange:
    media_type, *pairs = text.split(";")
    parameters = {
        name.strip().lower(): value.strip().strip('"')
        for name, _, value in (each.partition("=") for each in pairs)
    }
    kind, group, version, quality = (parameters.get(name, "") for name in ("as", "g", "v", "q"))
    is_number = re.fullmatch(r"[01]\.?[0-9]*|\.[0-9]+", quality)
    return MediaRange(
        media_type.strip().lower(), (kind, group, version), float(quality) if is_number else 1
    )
