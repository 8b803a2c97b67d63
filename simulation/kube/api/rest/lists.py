"""LIST handler, with pagination and chunked responses.

A page is the response to one request, and `limit` sets its length. The server produces a page in
chunks, called parts, so that a long page doesn't block the host. All pages and parts of a list are read
at the same resourceVersion.
"""

import base64
import re
from bisect import bisect_right
from itertools import islice
from operator import itemgetter
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from simulation.kernel.budget import charge, use_budget
from simulation.kernel.records import Json, Record
from simulation.kube.api.history import history_of, watched_history
from simulation.kube.api.rest import objects
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.read_versions import version_to_read
from simulation.kube.api.rest.selectors import Selector, selector_of
from simulation.kube.api.rest.status import bad_request, check_available
from simulation.kube.limits import LIST_PART_BYTES_MAX, LIST_PART_WORK_MAX
from simulation.kube.store.store import Items
from simulation.kube.store.writes import Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

INTEGER = re.compile(r"[-+]?[0-9]{1,18}")
LIST_EXPIRED = Refused(
    410,
    "Expired",
    "this version of the list is no longer available. Start a new list without continue or resourceVersion.",
)


class _Position(Record, omit_defaults=True):
    """A position in a list. Its encoded form serves as a continue token or a cursor."""

    version: int | None = None
    """The resourceVersion to read at, or None for the latest."""
    after: str = ""
    """The key of the last object that was sent to the client."""
    until: str = ""
    """The last key of the current page, if more pages follow. Only cursors set this."""

    def encode(self) -> str:
        return base64.urlsafe_b64encode(msgspec.json.encode(self)).decode().rstrip("=")


def serve_list(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Return the next part of a list."""
    selector = selector_of(request, target)
    if isinstance(selector, Refused):
        return selector
    start = (
        _decode_position(request.cursor)
        if request.cursor
        else _start_position(cluster, server, request, target)
    )
    if isinstance(start, Refused):
        return start
    get_history = watched_history if request.cursor else history_of
    history = get_history(cluster, target.kind.kind)
    version = history.version if start.version is None else start.version
    items = history.items_at(version)
    if items is None:
        return LIST_EXPIRED
    charge(len(items))
    start = replace(start, version=version)
    items = items[bisect_right(items, start.after, key=itemgetter(0)) :]
    if request.cursor:
        return _build_part(cluster, request, target, selector, items, start, b"")
    metadata: Json = {"resourceVersion": str(version)}
    if limit := _page_limit(request):
        keys = (key for key, obj in items if selector.matches(obj))
        page = list(islice(keys, limit + 1))
        if len(page) > limit:
            start = replace(start, until=page[limit - 1])
            metadata["continue"] = _Position(version, start.until).encode()
            if not (selector.labels or selector.fields):
                metadata["remainingItemCount"] = 1 + sum(1 for _ in keys)
    return _build_part(
        cluster, request, target, selector, items, start, _list_prefix(request, target, metadata)
    )


def continue_at_latest(token: str) -> str:
    """Return a continue token that reads the rest of a list from the latest version."""
    position = _decode_position(token)
    return token if isinstance(position, Refused) else _Position(None, position.after).encode()


def _build_part(
    cluster: ApiCluster,
    request: ApiRequest,
    target: RequestInfo,
    selector: Selector,
    items: Items,
    start: _Position,
    head: bytes,
) -> ApiResponse:
    """Return as many items as fit in a part. Every part but the last has at least one."""
    body = bytearray(head)
    separator = b"" if head else b","
    with use_budget() as budget:
        budget_floor = budget.left - LIST_PART_WORK_MAX
        for key, obj in items:
            if start.until and key > start.until:
                break
            if selector.matches(obj):
                body += separator + objects.encode_list_item(cluster, request, target, obj)
                separator = b","
                if budget.left <= budget_floor or len(body) >= LIST_PART_BYTES_MAX:
                    return ApiResponse(200, bytes(body), cursor=replace(start, after=key).encode())
    return ApiResponse(200, bytes(body + b"]}\n"))


def _list_prefix(request: ApiRequest, target: RequestInfo, metadata: Json) -> bytes:
    """Return a list's JSON up to its first item."""
    info = target.kind
    head: Json = {"kind": f"{info.kind}List", "apiVersion": info.api_version, "metadata": metadata}
    if request.accept_as in (objects.TABLE, objects.METADATA_LIST):
        head |= {"kind": request.accept_as, "apiVersion": objects.META_VERSION}
    if request.accept_as == objects.TABLE:
        head |= {"columnDefinitions": objects.column_definitions(info.kind), "rows": []}
    else:
        head["items"] = []
    return msgspec.json.encode(head).removesuffix(b"]}")


def _start_position(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> _Position | Refused:
    """Return where the requested page starts."""
    if error := _check_options(request):
        return error
    requested, match = request.param("resourceVersion"), request.param("resourceVersionMatch")
    if token := request.param("continue"):
        if requested not in ("", "0"):
            return bad_request("specifying resource version is not allowed when using continue")
        position = check_available(cluster, server) or _decode_position(token)
        return position if isinstance(position, Refused) else replace(position, until="")
    is_exact = match == "Exact" or (not match and _page_limit(request) > 0)
    version = version_to_read(cluster, server, target, requested, is_exact)
    return version if isinstance(version, Refused) else _Position(version)


def _check_options(request: ApiRequest) -> Refused | None:
    for name in ("limit", "timeoutSeconds"):
        if (text := request.param(name)) and not INTEGER.fullmatch(text):
            return bad_request(f'{name}: strconv.ParseInt: parsing "{text}": invalid syntax')
    requested, match = request.param("resourceVersion"), request.param("resourceVersionMatch")
    field = "resourceVersionMatch"
    if request.params("sendInitialEvents"):
        field, problem = "sendInitialEvents", "Forbidden: sendInitialEvents is forbidden for list"
    elif not match:
        return None
    elif not requested:
        problem = f"Forbidden: {field} is forbidden unless resourceVersion is provided"
    elif request.param("continue"):
        problem = f"Forbidden: {field} is forbidden when continue is provided"
    elif match not in ("Exact", "NotOlderThan"):
        problem = f'Unsupported value: "{match}": supported values: "Exact", "NotOlderThan", ""'
    elif (match, requested) == ("Exact", "0"):
        problem = f'Forbidden: {field} "exact" is forbidden for resourceVersion "0"'
    else:
        return None
    message = f'ListOptions.meta.k8s.io "" is invalid: {field}: {problem}'
    return Refused(422, "Invalid", message, ((field, problem),))


def _page_limit(request: ApiRequest) -> int:
    """Return the length of a page, or 0 for no limit. The watch cache ignores the limit at version 0."""
    if request.param("resourceVersion") == "0" and not request.param("continue"):
        return 0
    return max(0, int(request.param("limit") or 0))


def _decode_position(token: str) -> _Position | Refused:
    try:
        return msgspec.json.decode(base64.urlsafe_b64decode(f"{token}=="), type=_Position)
    except ValueError, msgspec.DecodeError, RecursionError:
        return bad_request("invalid continue token: continue key is not valid")
