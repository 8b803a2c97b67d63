"""Parser for URLs in Ingress annotations. Invalid URLs are ignored."""

from urllib.parse import urlsplit

from simulation.kernel.records import Record

PORTS = {"http": 80, "https": 443}


class Url(Record):
    """Where a URL leads."""

    scheme: str
    host: str
    port: int
    path: str
    query: str
    """With its question mark."""


def parse_url(text: str) -> Url | None:
    """Return the parts of a URL, or None if it's invalid."""
    try:
        found = urlsplit(text)
        host, port = found.hostname or "", found.port
    except ValueError:
        return None
    usual = PORTS.get(found.scheme, 0)
    query = f"?{found.query}" if found.query else ""
    return Url(found.scheme, host, port or usual, found.path or "/", query) if host else None
