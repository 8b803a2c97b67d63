"""Handler for pod logs. Follows pkg/registry/core/pod/rest/log.go."""

import re
from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.budget import charge
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Instant
from simulation.kube.api.connections import CONNECTED, check_connection
from simulation.kube.api.log_streams import (
    LogOptions,
    LogStream,
    encode_lines,
    open_stream,
    poll_stream,
    select_lines,
)
from simulation.kube.api.rest.messages import TEXT, ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import bad_request, check_available
from simulation.kube.objects.pod import Pod
from simulation.kube.store.writes import Refused, not_found

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

POLL_MS = 250
"""How often a followed log is read. Reading can mean running part of the container's script."""
INTEGER = re.compile(r"[-+]?[0-9]{1,19}")
OPTION_MINIMUMS = {"tailLines": 0, "limitBytes": 1, "sinceSeconds": 1}


class Cursor(Record, array_like=True):
    """The position in a followed log."""

    server: str
    silent_since: Instant
    stream: LogStream


def handle_logs(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Return a container's log, or the next part of it."""
    options = _parse_options(cluster, request, target)
    if isinstance(options, Refused):
        return options
    if request.cursor:
        return _follow(cluster, msgspec.json.decode(request.cursor, type=Cursor), options)
    container = find_container(cluster, server, request, target)
    if isinstance(container, Refused):
        return container
    pod, name = container
    if not pod.spec.node_name:
        return ApiResponse(204, b"", TEXT)
    is_previous = request.bool_param("previous")
    log = cluster.container_log(server, pod, name, is_previous)
    if isinstance(log, Refused):
        return log
    charge(len(log))
    body = encode_lines(cluster.calendar, select_lines(log, options), options)
    is_followed = request.bool_param("follow") and not is_previous
    stream = open_stream(cluster, pod, name, log, options) if is_followed else None
    if stream:
        return _stream_response(body, Cursor(server, CONNECTED, stream))
    return ApiResponse(200, body, TEXT)


def find_container(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> tuple[Pod, str] | Refused:
    """Return the pod and the name of the container that a log or exec request is for."""
    if refused := check_available(cluster, server):
        return refused
    pod, name = cluster.store.get(Pod, target.key), request.param("container")
    if pod is None:
        return not_found("pods", target.name)
    names = [each.name for each in pod.spec.all_containers]
    if not name and len(pod.spec.containers) > 1:
        return bad_request(
            f"a container name must be specified for pod {target.name}, choose one of: "
            f"[{' '.join(names)}]"
        )
    if name and name not in names:
        return bad_request(f"container {name} is not valid for pod {target.name}")
    return pod, name or pod.spec.containers[0].name


def _parse_options(
    cluster: ApiCluster, request: ApiRequest, target: RequestInfo
) -> LogOptions | Refused:
    numbers: dict[str, int] = {}
    causes = []
    for name, minimum in OPTION_MINIMUMS.items():
        if not (text := request.param(name)):
            continue
        if not INTEGER.fullmatch(text):
            return bad_request(f'{name} must be a whole number, not "{text}"')
        numbers[name] = int(text)
        if numbers[name] < minimum:
            rule = "greater than 0" if minimum else "greater than or equal to 0"
            causes.append((name, f"Invalid value: {text}: must be {rule}"))
    since = cluster.now - numbers["sinceSeconds"] * SECOND if "sinceSeconds" in numbers else 0
    if text := request.param("sinceTime"):
        try:
            since = cluster.calendar.instant_of(text)
        except ValueError:
            return bad_request(f'sinceTime must be a time like 2006-01-02T15:04:05Z, not "{text}"')
        if "sinceSeconds" in numbers:
            rule = "at most one of `sinceTime` or `sinceSeconds` may be specified"
            causes.append(("sinceTime", f"Forbidden: {rule}"))
    if causes:
        details = ", ".join(f"{field}: {problem}" for field, problem in causes)
        message = f'PodLogOptions "{target.name}" is invalid: {details}'
        return Refused(422, "Invalid", message, tuple(causes))
    tail, limit = numbers.get("tailLines", -1), numbers.get("limitBytes", 0)
    return LogOptions(since, tail, request.bool_param("timestamps"), limit)


def _follow(cluster: ApiCluster, cursor: Cursor, options: LogOptions) -> ApiResponse:
    silent_since = check_connection(cluster, cursor.server, cursor.silent_since)
    if silent_since is None:
        return _stream_response(b"", None)
    if silent_since != CONNECTED:
        return _stream_response(b"", Cursor(cursor.server, silent_since, cursor.stream))
    body, stream = poll_stream(cluster, cursor.server, cursor.stream, options)
    return _stream_response(body, Cursor(cursor.server, CONNECTED, stream) if stream else None)


def _stream_response(body: bytes, cursor: Cursor | None) -> ApiResponse:
    text = "" if cursor is None else msgspec.json.encode(cursor).decode()
    return ApiResponse(200, body, TEXT, cursor=text, is_stream=True, poll_ms=POLL_MS)
