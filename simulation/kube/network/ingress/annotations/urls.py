"""Parser for URLs in Ingress annotations. Invalid URLs are ignored."""

from simulation.formats.addresses import split_url
from simulation.kernel.records import Record

PORTS = {"http": 80, "https": 443}


class Url(Record):
    """A parsed URL."""

    scheme: str
    host: str
    port: int
    path: str
    query: str
    """Includes the leading question mark."""


def parse_url(text: str) -> Url | None:
    """Return the parts of a URL, or None if it's invalid."""
    try:
        parts = split_url(text)
        host, port = parts.hostname or "", parts.port
    except ValueError:
        return None
    default_port = PORTS.get(parts.scheme, 0)
    query = f"?{parts.query}" if parts.query else ""
    return Url(parts.scheme, host, port or default_port, parts.path or "/", query) if host else None
