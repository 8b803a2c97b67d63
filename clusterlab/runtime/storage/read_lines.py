"""Read-only terminal lines. They aren't in a lab's journal, so they're stored separately for its replays."""

import secrets
from typing import Any

import msgspec

from clusterlab.runtime import limits
from clusterlab.runtime.actors import CLASS_ACTOR
from clusterlab.runtime.models import Link, StoredLine
from simulation.kernel.units import Instant


class ReadLine(msgspec.Struct):
    """A `line` query, with the length of the journal and the lab's time when it ran."""

    seq: int
    at: Instant
    query: dict[str, Any]
    id: str = ""
    """Distinguishes a line that was typed twice from a write that was retried."""


def is_read_only(answer: dict[str, Any]) -> bool:
    """Return whether the answer to a `line` query is all that the line does."""
    return not any(map(answer.get, ("waits", "records", "orders", "edit", "more")))


class ReadLog:
    """Collects a lab's lines until its host stores them."""

    def __init__(self) -> None:
        self.unsaved: list[tuple[str, bytes]] = []

    def add(self, actor: str, seq: int, at: Instant, query: dict[str, Any]) -> None:
        """Note a line, unless the page ran it for its own use."""
        if query.get("is_lookup") or len(self.unsaved) >= limits.READ_LINES_MAX:
            return
        fields: dict[str, Any] = {
            key: query[key] for key in ("line", "server", "inside", "status") if key in query
        }
        content = msgspec.json.encode(ReadLine(seq, at, fields, secrets.token_hex(4)))
        if len(content) <= limits.READ_LINE_BYTES_MAX:
            self.unsaved.append((actor, content))


def save(lab: str, lines: list[tuple[str, bytes]]) -> None:
    """Store the lines of those who control a lab. What a viewer types stays private."""
    links = Link.objects.filter(lab=lab, role__in=(Link.OWNER, Link.OPERATOR))
    actors = {CLASS_ACTOR, *(each.actor for each in links)}
    stored = StoredLine.objects.filter(lab=lab)
    # A write that timed out may have succeeded since.
    known = {bytes(each.content) for each in stored.order_by("-id")[: len(lines)]}
    new = [line for actor, line in lines if actor in actors and line not in known]
    if links and new and stored.count() < limits.READ_LINES_MAX:
        StoredLine.objects.bulk_create(StoredLine(lab_id=lab, content=each) for each in new)


def load(lab: str) -> list[ReadLine]:
    """Return a lab's lines in order."""
    rows = StoredLine.objects.filter(lab=lab).order_by("id")
    return [msgspec.json.decode(each.content, type=ReadLine) for each in rows]
