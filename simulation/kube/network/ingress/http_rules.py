"""HTTPRoute rules: the conditions, backends and filters that Ingress rules don't have."""

from bisect import bisect
from collections.abc import Callable, Mapping
from itertools import accumulate
from urllib.parse import parse_qsl

from msgspec import UNSET, UnsetType

from simulation.formats.regex import InvalidPattern, UnsupportedPattern, search
from simulation.kernel.records import Record
from simulation.kernel.units import Duration

NO_BACKEND = "-/-:0"
"""The backend of a rule that forwards nothing, because it only redirects or all its weights are 0."""
MISSING_FILTER = "MissingFilter"
"""The error of a rule whose filter refers to an object that doesn't exist."""
REGEX = "RegularExpression"


class ValueMatch(Record):
    """A condition on a header or a query parameter."""

    name: str
    value: str
    is_regex: bool = False

    def accepts(self, value: str | None) -> bool:
        """Return whether a request's value meets the condition."""
        if value is None:
            return False
        return matches_regex(self.value, value) if self.is_regex else value == self.value


class HeaderEdit(Record):
    """One step of a header filter."""

    action: str
    """set, add or remove."""
    name: str
    value: str = ""


class UrlFilter(Record):
    """A rewrite, or a redirect if it has a URL to redirect to."""

    new_host: str
    full_path: str | None
    prefix: str | None
    redirect_to: str
    redirect_code: int


class WeightedBackend(Record):
    """A Service port and its share of a rule's requests."""

    name: str
    weight: int = 1
    error: str = ""
    """Why the reference is invalid. Its share of the requests gets a 500."""
    request_edits: tuple[HeaderEdit, ...] = ()
    response_edits: tuple[HeaderEdit, ...] = ()
    url_filter: UrlFilter | UnsetType = UNSET
    """Only set for a Gateway that has its own proxy."""


class HttpRule(Record):
    """One match of an HTTPRoute's rule, on one listener."""

    excluded_hosts: tuple[str, ...]
    """The hostnames whose requests go to other listeners."""
    method: str
    headers: tuple[ValueMatch, ...]
    query: tuple[ValueMatch, ...]
    backends: tuple[WeightedBackend, ...]
    new_host: str
    full_path: str | None
    prefix: str | None
    """Like `full_path`, this replaces part of the path in a rewrite or a redirect."""
    timeout_ms: Duration | UnsetType = UNSET
    """Only set for a Gateway that has its own proxy. 0 turns the timeout off."""

    def accepts(self, method: str, headers: Mapping[str, str], query: str) -> bool:
        """Return whether a request meets all conditions. A repeated parameter's first value counts."""
        values = dict(reversed(parse_qsl(query, keep_blank_values=True))) if self.query else {}
        return (
            self.method in ("", method)
            and all(header.accepts(headers.get(header.name.lower())) for header in self.headers)
            and all(each.accepts(values.get(each.name)) for each in self.query)
        )

    def rewrite(self, matched: str, path: str) -> str:
        """Return a request's path after the rule's filters."""
        if self.prefix is not None:
            return self.prefix.rstrip("/") + path.removeprefix(matched.rstrip("/")) or "/"
        if self.full_path is not None:
            return self.full_path or "/"
        return path

    def active_backends(self) -> list[WeightedBackend]:
        """Return the backends that get requests. A rule without any fails them all."""
        active = [backend for backend in self.backends if backend.weight]
        return active or [WeightedBackend(NO_BACKEND, error="NoBackends")]

    def pick_backend(self, roll: Callable[[int], int]) -> WeightedBackend:
        """Pick a backend by weight. `roll(n)` returns a random number from 0 to n - 1."""
        backends = self.active_backends()
        bounds = list(accumulate(backend.weight for backend in reversed(backends)))
        return backends[-1 - bisect(bounds, roll(bounds[-1]))]


def matches_regex(pattern: str, text: str) -> bool:
    """Return whether a whole text matches. An invalid expression matches nothing."""
    try:
        return search(f"^(?:{pattern})$", text).groups is not None
    except InvalidPattern, UnsupportedPattern:
        return False


def edit_headers(headers: Mapping[str, str], edits: tuple[HeaderEdit, ...]) -> dict[str, str]:
    """Apply header filters. Names are case-insensitive."""
    by_name = {name.lower(): (name, value) for name, value in headers.items()}
    for edit in edits:
        existing = by_name.pop(edit.name.lower(), None)
        if edit.action == "remove":
            continue
        value = edit.value
        if existing and edit.action == "add":
            _, existing_value = existing
            value = f"{existing_value},{value}"
        by_name[edit.name.lower()] = (edit.name, value)
    return dict(by_name.values())
