"""Plain HTTP requests to an API server, sent directly or through a proxy. Without a token they are anonymous."""

import base64
import json
import re
from typing import Any

import msgspec

from simulation.containers.apps.web_servers import error_page
from simulation.kernel.messages import phrase
from simulation.kube.api.rbac.authorizer import check_access, request_attributes
from simulation.kube.api.rbac.users import service_account_user
from simulation.kube.api.rest.handler import handle_get
from simulation.kube.api.rest.paths import parse_request_path
from simulation.kube.api.rest.status import render_status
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


def add_api_response(world: World, request: Request, done: Trace) -> Trace:
    """Fill in the response if the request reached an API server."""
    if not done.pod.startswith(SERVER):
        return done
    who = _sender(world, request.headers.get("authorization", ""))
    return _told(world, request, done, who)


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
        return _told(world, request, Trace(200, f"{SERVER}{server}", 1, hops), who)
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


def _refused(done: Trace, why: Refused, asked: RequestAttributes) -> Trace:
    headers = {**done.headers, "Content-Type": "application/json"}
    body = _indented(render_status(why, asked))
    return msgspec.structs.replace(done, code=why.code, body=body, headers=headers)


def _indented(body: str) -> str:
    """Return JSON as an API server writes it for curl (responsewriters, isPrettyPrint)."""
    return f"{json.dumps(json.loads(body), indent=2, ensure_ascii=False)}\n"


def _told(world: World, request: Request, done: Trace, who: Requester | None) -> Trace:
    """Return an answer with what an API server says to somebody; nobody is one without a valid token."""
    place, path = parse_request_path(request.path), request.path or "/"
    verb = "get" if place is None or place.name else "list"
    asked = (
        RequestAttributes(verb, url=path)
        if place is None
        else request_attributes(verb, place.kind.kind, place.namespace, place.name)
    )
    refused = check_access(world, who, asked) if who is not None else UNKNOWN
    said = refused or handle_get(world, done.pod.removeprefix(SERVER), path + request.query)
    if said is None:
        return done
    if isinstance(said, Refused):
        return _refused(done, said, asked)
    is_json = said[:1] == "{"
    headers = {
        **done.headers,
        "Content-Type": "application/json" if is_json else "text/plain; charset=utf-8",
    }
    body = _indented(said) if is_json else said
    return msgspec.structs.replace(done, code=200, body=body, headers=headers)


def _sender(world: World, header: str) -> Requester | None:
    """Return whom a token stands for, None if it is none of a ServiceAccount that is there."""
    if not header:
        return ANONYMOUS
    claims = _claims(header.removeprefix("Bearer ").strip())
    about = claims.get("kubernetes.io")
    account = about.get("serviceaccount") if isinstance(about, dict) else None
    if not isinstance(about, dict) or not isinstance(account, dict):
        return None
    namespace, name, ends = str(about.get("namespace")), str(account.get("name")), claims.get("exp")
    found = world.store.get("ServiceAccount", f"{namespace}/{name}")
    is_over = not isinstance(ends, int) or ends <= world.calendar.date_of(world.now).timestamp()
    if found is None or found.metadata.uid != account.get("uid") or is_over:
        return None
    return service_account_user(namespace, name)


def _claims(token: str) -> dict[str, Any]:
    """Return what a JSON Web Token says, nothing if it is none."""
    _, _, rest = token.partition(".")
    payload = rest.partition(".")[0]
    try:
        found = json.loads(base64.urlsafe_b64decode(payload + "=" * (-len(payload) % 4)))
    except (ValueError, RecursionError):
        return {}
    return found if isinstance(found, dict) else {}


def response_body(done: Trace) -> str:
    """Return a response's body: the app's own, nginx's error page, or a placeholder if it's unknown."""
    if done.body is not None:
        return done.body
    if done.code != 200:
        return error_page(done.code)
    text = f"{done.pod.rpartition('/')[2]} answered in {done.duration_ms} ms\n"
    return text if "Content-Type" in done.headers else f"{text}{phrase('response-assumed')}\n"
