"""Plain HTTP requests to an API server, sent directly or through a proxy. Without a token they are anonymous."""

import re
from typing import Any
from urllib.parse import parse_qsl, urlencode

import msgspec

from simulation.containers.apps.web_servers import error_page
from simulation.kernel.messages import phrase
from simulation.kube.api.authentication import authenticate_token
from simulation.kube.api.rbac.authorizer import check_access, request_attributes
from simulation.kube.api.rest import router
from simulation.kube.api.rest.lists import continue_at_latest
from simulation.kube.api.rest.messages import JSON, ApiRequest, ApiResponse
from simulation.kube.api.rest.paths import parse_request_path
from simulation.kube.api.rest.status import error_response, unsupported
from simulation.kube.network.hops import LOAD_BALANCER, REFUSED, Hop, Request, Trace
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.network.trace import trace_from_machine
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.rbac import RequestAttributes
from simulation.kube.store.writes import Refused, Requester, not_found
from simulation.kube.world import World
from simulation.kubectl.client import format_connection_error
from simulation.kubectl.errors import API_ENDPOINT
from simulation.shell.integers import is_unsigned_int

ANONYMOUS = Requester("system:anonymous", ("system:unauthenticated",))
SERVER = "kube-system/kube-apiserver-"
PROXY_PATH = re.compile(
    r"/api/v1/namespaces/([^/]+)/(pods|services)/(?:https?:)?([^/:]+)(?::([^/]*))?/proxy(/.*)?"
)
"""Paths of the proxy subresource, where a pod or a Service responds instead of the API server."""
UNKNOWN = Refused(401, "Unauthorized", "Unauthorized")
ONLY_READS = unsupported(
    "the lab's terminal can only send GET to the API. Use kubectl to make changes."
)
NO_LOGS = unsupported("reading logs with a token isn't simulated. Use kubectl logs instead.")
DROPPED_PARAMETERS = ("follow", "resourceVersionMatch", "watch")


def add_api_response(world: World, request: Request, done: Trace) -> Trace:
    """Fill in the response if the request reached an API server."""
    if not done.pod.startswith(SERVER):
        return done
    who = _sender(world, request.headers.get("authorization", ""))
    if who is None:
        return _refused(done, UNKNOWN)
    target = parse_request_path(request.path)
    if target is not None and target.subresource == "log":
        # Reading a log runs the container's script, which may be what sent this request.
        asked = request_attributes("get", target.kind.kind, target.namespace, target.name, "log")
        return _refused(done, check_access(world, who, asked) or NO_LOGS, asked)
    return _with_response(done, call_api_server(world, done.pod.removeprefix(SERVER), request, who))


def trace_api_endpoint(world: World, request: Request) -> Trace | None:
    """Trace a request to the kubeconfig's server address. Return None if it goes elsewhere."""
    if f"{request.host}:{request.port}" != API_ENDPOINT:
        return None
    first = Hop(0, LOAD_BALANCER, phrase("hop-api-balancer"))
    server = world.api.pick(world, "internet")
    if not server:
        return Trace(0, "", 1, (first, Hop(1, LOAD_BALANCER, phrase("hop-no-api-server"))), REFUSED)
    hops = (first, Hop(1, server, phrase("hop-api-responded")))
    return add_api_response(
        world, request, Trace(200, f"{SERVER}{server}", 1, hops, address=request.host)
    )


def trace_proxy_request(world: World, request: Request, who: Requester) -> Trace:
    """Trace a request that `kubectl proxy` sends to an API server, or through it to a pod."""
    first = Hop(0, f"localhost:{request.port}", phrase("hop-proxy", user=who.name))
    server = world.api.pick(world, "internet")
    if not server:
        return Trace(500, "", 1, (first,), body=format_connection_error(world, ""))
    hops = (first, Hop(1, server, phrase("hop-api-responded")))
    beyond = PROXY_PATH.fullmatch(request.path)
    if beyond is None:
        response = call_api_server(world, server, request, who)
        return _with_response(Trace(200, f"{SERVER}{server}", 1, hops), response)
    namespace, sort, name, port, path = beyond.groups()
    kind = "Pod" if sort == "pods" else "Service"
    asked = request_attributes("get", kind, namespace, name, "proxy")
    found = world.store.get(kind, f"{namespace}/{name}")
    refused = check_access(world, who, asked) or (None if found else not_found(sort, name))
    if refused is not None:
        return _refused(Trace(200, f"{SERVER}{server}", 1, hops), refused, asked)
    host, number = _place(found, port or "")
    inner = msgspec.structs.replace(request, host=host, port=number, path=path or "/")
    done = trace_from_machine(world, server, inner, hops)
    if done.code:
        return msgspec.structs.replace(done, path=inner.path)
    text = f"error trying to reach service: dial tcp {host}:{number}: connect: connection refused"
    # The server's node learns of a new Service only after a moment.
    front = get_service_map(world, server).fronts.get(f"{namespace}/{name}")
    if kind == "Service" and (front is None or not front.ready):
        text = f'no endpoints available for service "{name}"'
    why = Refused(503, "ServiceUnavailable", text)
    return _refused(done, why, asked)


def _place(found: Any, port: str) -> tuple[str, int]:
    """Return the address and port of a Pod or a Service that a path means; its first port if none."""
    if isinstance(found, Pod):
        listed = [each for one in found.spec.containers for each in one.ports]
        number = next((each.container_port for each in listed if port in ("", each.name)), 80)
        return found.status.pod_ip, int(port) if is_unsigned_int(port) else number
    number = next((each.port for each in found.spec.ports if port in ("", each.name)), 80)
    return found.spec.cluster_ip, int(port) if is_unsigned_int(port) else number


def call_api_server(world: World, server: str, request: Request, user: Requester) -> ApiResponse:
    """Return an API server's whole response to a request from inside the simulation."""
    method = "GET" if request.method == "HEAD" else request.method
    sent = ApiRequest(method, request.path or "/", _replayable_query(request.query), user=user)
    if method != "GET":
        asked = router.attributes_of(sent, parse_request_path(sent.path))
        return error_response(router.authorize(world, sent, asked) or ONLY_READS, asked)
    parts = []
    while True:
        part = router.handle(world, sent, server)
        assert isinstance(part, ApiResponse), "a GET needs no writes"
        if part.code != 200:
            return part
        parts.append(part.body)
        if not part.cursor:
            return msgspec.structs.replace(part, body=b"".join(parts))
        sent = msgspec.structs.replace(sent, cursor=part.cursor)


def _replayable_query(query: str) -> str:
    """Return a query that neither follows the cluster nor reads an old version.

    A checkpoint doesn't keep old versions, so the response would differ in a replay.
    """
    kept = [
        (name, continue_at_latest(value) if name == "continue" and value else value)
        for name, value in parse_qsl(query.removeprefix("?"), keep_blank_values=True)
        if name not in DROPPED_PARAMETERS and (name != "resourceVersion" or value == "0")
    ]
    return urlencode(kept)


def _refused(done: Trace, why: Refused, asked: RequestAttributes | None = None) -> Trace:
    return _with_response(done, error_response(why, asked))


def _with_response(done: Trace, response: ApiResponse) -> Trace:
    """Return a trace with a response. An API server indents JSON for curl."""
    body = response.body
    if response.content_type == JSON:
        body = msgspec.json.format(body).rstrip() + b"\n"
    headers = {**done.headers, "Content-Type": response.content_type}
    return msgspec.structs.replace(done, code=response.code, body=body.decode(), headers=headers)


def _sender(world: World, header: str) -> Requester | None:
    """Return the user for an Authorization header, or None if its token isn't valid."""
    return (
        authenticate_token(world, header.removeprefix("Bearer ").strip()) if header else ANONYMOUS
    )


def response_body(done: Trace) -> str:
    """Return a response's body: the app's own, nginx's error page, or a placeholder if it's unknown."""
    if done.body is not None:
        return done.body
    if done.code != 200:
        return error_page(done.code)
    text = f"{done.pod.rpartition('/')[2]} answered in {done.duration_ms} ms\n"
    return text if "Content-Type" in done.headers else f"{text}{phrase('response-assumed')}\n"
