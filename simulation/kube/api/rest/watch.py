"""Watch handler: streams a kind's changes, one part for each cursor.

Follows staging/apiserver/pkg/storage/cacher. A watch stays with the API server that accepted it. It's quiet
while that server has no quorum, and it ends when the server stops or loses its watch cache.
"""

from bisect import bisect_right
from collections.abc import Iterator
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from simulation.kernel.records import Json, Record
from simulation.kernel.units import MINUTE, Instant
from simulation.kube.api.connections import CONNECTED, check_connection
from simulation.kube.api.history import (
    TIMED_KINDS,
    ObjectChange,
    VirtualHistory,
    watched_history,
    with_version,
)
from simulation.kube.api.registry.custom_resources import custom_kinds
from simulation.kube.api.rest import objects
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import RequestInfo, parse_request_path
from simulation.kube.api.rest.selectors import Selector, SelectorError, selector_of
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED, check_available, error_response
from simulation.kube.limits import CHANGES_KEPT_MAX, WATCH_PART_BYTES_MAX
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.store.view import View
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

INITIAL_EVENTS_END = {"k8s.io/initial-events-end": "true"}
NOT_OLDER_THAN = "NotOlderThan"
NO_CACHE = Refused(429, "TooManyRequests", "storage is (re)initializing")
VIRTUAL_POLL_MS = 500
"""How often a virtual kind is checked. Finding its changes means computing all of its objects."""
BOOKMARK_VERSIONS = CHANGES_KEPT_MAX // 4
"""The maximum number of versions between bookmarks, so that a client's version doesn't expire.

A bookmark is also sent every minute.
"""


class Cursor(Record, array_like=True):
    """A watch's position. Equal watches that are up to date have equal cursors."""

    server: str
    version: int
    bookmark_period: int | None
    """The period in which the latest bookmark was due. None if the client doesn't want bookmarks."""
    initial_after: str | None = None
    """The key of the last initial event sent, or None once all initial events have been sent."""
    silent_since: Instant = CONNECTED


_CURSOR_DECODER = msgspec.json.Decoder(Cursor)


def handle_watch(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Return the next part of a watch."""
    if not request.cursor:
        return _start(cluster, server, request, target)
    cursor = _CURSOR_DECODER.decode(request.cursor)
    silent_since = check_connection(cluster, cursor.server, cursor.silent_since)
    if silent_since is None or not cluster.server_health.has_cache(cursor.server):
        return _stream_response(b"", None)
    cursor = replace(cursor, silent_since=silent_since)
    if silent_since != CONNECTED:
        return _stream_response(b"", cursor)
    try:
        return _PartWriter(cluster, request, target, cursor).write()
    except SelectorError as error:
        # A CRD can stop declaring a field that the watch selects.
        return error.refused


def finish_removed_kind(cluster: ApiCluster, request: ApiRequest) -> ApiResponse | Refused:
    """Return the next part of a watch whose CRD was deleted. The watch ends after its remaining events."""
    cursor, defined = _CURSOR_DECODER.decode(request.cursor), KINDS.custom
    # The remaining events can only be rendered with the definitions that the watch last saw.
    KINDS.use_custom_kinds(custom_kinds(View(cluster.store, cursor.version)))
    try:
        target = parse_request_path(request.path)
        if target:
            part = handle_watch(cluster, cursor.server, request, target)
        else:
            part = _stream_response(b"", None)
    finally:
        KINDS.use_custom_kinds(defined)
    return part if isinstance(part, Refused) or part.body else _stream_response(b"", None)


def _start(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Validate a watch and return its first part.

    By default, one without a version starts with the existing objects.
    """
    if target.kind.kind == "ComponentStatus":
        return METHOD_NOT_ALLOWED
    selector = selector_of(request, target)
    if isinstance(selector, Refused):
        return selector
    if refused := _check_options(request) or objects.check_response_format(request):
        return refused
    requested_version = request.param("resourceVersion")
    # Only a watch without a version needs a consistent read.
    if not (server and requested_version) and (refused := check_available(cluster, server)):
        return refused
    if not cluster.server_health.has_cache(server):
        return NO_CACHE
    version = int(requested_version or 0)
    is_explicit = bool(request.params("sendInitialEvents"))
    has_initial = request.bool_param("sendInitialEvents") if is_explicit else not version
    period = _bookmark_period(cluster) if request.bool_param("allowWatchBookmarks") else None
    cursor = Cursor(server, version, period, "" if has_initial else None)
    writer = _PartWriter(cluster, request, target, cursor)
    if has_initial or not version:
        writer.skip_to_present()
    return replace(writer.write(), warnings=objects.deprecation_warnings(target))


def _check_options(request: ApiRequest) -> Refused | None:
    version, match = request.param("resourceVersion"), request.param("resourceVersionMatch")
    if version and not (version.isascii() and version.isdigit() and len(version) < 19):
        text = f'resourceVersion: Invalid value: "{version}": must be a version that this server returned'
        return Refused(400, "BadRequest", text)
    if request.params("sendInitialEvents") and match != NOT_OLDER_THAN:
        text = f"sendInitialEvents requires setting resourceVersionMatch to {NOT_OLDER_THAN}"
    elif match and not request.params("sendInitialEvents"):
        text = "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"
    else:
        return None
    message = f'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: {text}'
    return Refused(422, "Invalid", message, (("resourceVersionMatch", f"Forbidden: {text}"),))


class _PartWriter:
    """Collects the events of one part, and moves the cursor past them."""

    def __init__(
        self, cluster: ApiCluster, request: ApiRequest, target: RequestInfo, cursor: Cursor
    ) -> None:
        self._cluster, self._request, self._target = cluster, request, target
        self._history = watched_history(cluster, target.kind.kind)
        self._cursor, self._body = cursor, bytearray()

    def skip_to_present(self) -> None:
        """Move the cursor to the latest version that its server knows."""
        self._cursor = replace(self._cursor, version=self._visible_version())

    def write(self) -> ApiResponse:
        """Return the next part. It's only empty if nothing is new."""
        version, history = self._cursor.version, self._history
        if version < history.oldest:
            return _expired_response(f"too old resource version: {version} ({history.oldest})")
        if version > history.version:
            return _expired_response(
                f"resource version {version} is ahead of this lab ({history.version}), which may have "
                "gone back in time. List the objects again."
            )
        if self._cursor.initial_after is not None:
            self._add_initial_events(self._cursor.initial_after)
        if self._cursor.initial_after is None:
            self._add_changes()
            period = _bookmark_period(self._cluster)
            if self._cursor.bookmark_period not in (None, period):
                self._body += _encode_bookmark(self._request, self._target, self._cursor.version)
                self._cursor = replace(self._cursor, bookmark_period=period)
        poll_ms = VIRTUAL_POLL_MS if isinstance(history, VirtualHistory) else 0
        return _stream_response(bytes(self._body), self._cursor, poll_ms)

    def _add_initial_events(self, after: str) -> None:
        """Add an ADDED event for each of the next objects that existed when the watch started."""
        cursor, selector = self._cursor, self._selector()
        items = self._history.items_at(cursor.version) or []
        for key, obj in items[bisect_right(items, after, key=lambda item: item[0]) :]:
            if selector.matches(obj):
                self._add("ADDED", obj)
                if len(self._body) >= WATCH_PART_BYTES_MAX:
                    self._cursor = replace(cursor, initial_after=key)
                    return
        if self._request.bool_param("sendInitialEvents") and cursor.bookmark_period is not None:
            self._body += _encode_bookmark(
                self._request, self._target, cursor.version, INITIAL_EVENTS_END
            )
        self._cursor = replace(cursor, initial_after=None)

    def _add_changes(self) -> None:
        sent_version, until = self._cursor.version, self._visible_version()
        changes = self._history.changes_since(sent_version)
        events = _events(changes, self._selector(), until) if changes else ()
        for version, event_type, obj in events:
            # A cursor can't point between two changes with the same version.
            if len(self._body) >= WATCH_PART_BYTES_MAX and version > sent_version:
                until = sent_version
                break
            self._add(event_type, obj)
            sent_version = version
        self._cursor = replace(self._cursor, version=until)

    def _add(self, event_type: str, obj: AnyObject) -> None:
        encoded = objects.render_object(self._cluster, self._request, self._target, obj)
        self._body += _encode_event(event_type, encoded)

    def _selector(self) -> Selector:
        selector = selector_of(self._request, self._target)
        if isinstance(selector, Refused):
            raise SelectorError(selector.message)
        return selector

    def _visible_version(self) -> int:
        """Return the latest version that the server knows. It stays behind if it has no quorum."""
        cluster, server = self._cluster, self._cursor.server
        seen = cluster.api.state.servers[server].seen_version
        is_current = (
            seen >= cluster.store.version
            or self._target.kind.kind in TIMED_KINDS
            or cluster.api.can_write_from(server)
        )
        return max(self._cursor.version, self._history.version if is_current else seen)


def _events(
    changes: list[ObjectChange], selector: Selector, until: int
) -> Iterator[tuple[int, str, AnyObject]]:
    """Yield each event's version, type and object. An object that stops matching counts as deleted."""
    for version, old, new in changes:
        if version > until:
            return
        matched = old is not None and selector.matches(old)
        if new is not None and selector.matches(new):
            yield version, "MODIFIED" if matched else "ADDED", new
        elif old is not None and matched:
            yield version, "DELETED", with_version(old, version)


def _bookmark_period(cluster: ApiCluster) -> int:
    return cluster.now // MINUTE + cluster.store.version // BOOKMARK_VERSIONS


def _encode_bookmark(
    request: ApiRequest,
    target: RequestInfo,
    version: int,
    annotations: dict[str, str] | None = None,
) -> bytes:
    metadata: Json = {"resourceVersion": str(version)}
    content: Json = {"kind": target.kind.kind, "apiVersion": target.kind.api_version}
    content["metadata"] = {**metadata, "annotations": annotations} if annotations else metadata
    if request.accept_as:
        content |= {"kind": objects.METADATA, "apiVersion": objects.META_VERSION}
    if request.accept_as == objects.TABLE:
        # A Table's own metadata has no annotations, so they go into a row.
        columns = objects.column_definitions(target.kind.kind)
        rows = [{"cells": [""] * len(columns), "object": content}] if annotations else []
        table = {"metadata": metadata, "columnDefinitions": columns, "rows": rows}
        content = {"kind": objects.TABLE, "apiVersion": objects.META_VERSION, **table}
    return _encode_event("BOOKMARK", msgspec.json.encode(content))


def _expired_response(message: str) -> ApiResponse:
    status = error_response(Refused(410, "Expired", message)).body
    return _stream_response(_encode_event("ERROR", msgspec.json.format(status, indent=-1)), None)


def _encode_event(event_type: str, encoded: bytes) -> bytes:
    return b'{"type":"%s","object":%s}\n' % (event_type.encode(), encoded)


def _stream_response(body: bytes, cursor: Cursor | None, poll_ms: int = 0) -> ApiResponse:
    text = "" if cursor is None else msgspec.json.encode(cursor).decode()
    return ApiResponse(200, body, cursor=text, is_stream=True, poll_ms=poll_ms)
