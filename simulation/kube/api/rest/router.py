"""The API server's request interface: authorizes a request and passes it to its handler.

Handling a request never changes the cluster. A request that needs a change returns `PendingWrites`, which the
caller sends through consensus.
"""

from typing import TYPE_CHECKING

from simulation.kube.api.rbac.authorizer import check_access, request_attributes
from simulation.kube.api.rest import (
    custom_schemas,
    get,
    mutations,
    pod_logs,
    reviews,
    subresources,
    watch,
)
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites
from simulation.kube.api.rest.paths import RequestInfo, parse_request_path
from simulation.kube.api.rest.status import (
    METHOD_NOT_ALLOWED,
    NO_SUCH_PATH,
    error_response,
    unsupported,
)
from simulation.kube.rules.rbac import RequestAttributes
from simulation.kube.store.writes import Refused
from simulation.machines.links import INTERNET

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

WRITE_VERBS = {"POST": "create", "PUT": "update", "PATCH": "patch", "DELETE": "delete"}
CONNECT_SUBRESOURCES = ("attach", "exec", "portforward")
"""Subresources that open a connection to a container. They need the verb `create`, even over GET."""
UNSUPPORTED_SUBRESOURCES = {
    "attach": "attach isn't supported in ClusterLab. Use kubectl logs -f or kubectl exec instead.",
    "exec": "exec needs a WebSocket connection. Use kubectl 1.30 or later.",
    "portforward": "port-forward from your computer isn't supported in ClusterLab, because simulated "
    "pods have no real sockets. Run the same kubectl port-forward command in the lab's own terminal, "
    "then open http://localhost:PORT in the lab's Browser tab.",
    "proxy": "proxying to pods, Services and nodes isn't supported in ClusterLab, because they have no "
    "real sockets. Use the Browser tab or curl in the lab's own terminal.",
}


def handle(
    cluster: ApiCluster, request: ApiRequest, server: str = ""
) -> ApiResponse | PendingWrites:
    """Handle a request on an API server. By default, the load balancer chooses the server."""
    if request.accept_as == custom_schemas.CUSTOM_SCHEMAS:
        return custom_schemas.handle_custom_schemas(cluster, request)
    server = server or cluster.api.pick_server(cluster, INTERNET)
    if reviews.is_review(request):
        return reviews.handle_review(cluster, server, request)
    target = parse_request_path(request.path)
    if target is None and request.cursor and request.bool_param("watch"):
        part = watch.finish_removed_kind(cluster, request)
        return error_response(part) if isinstance(part, Refused) else part
    attributes = attributes_of(request, target)
    if refused := authorize(cluster, request, attributes):
        return error_response(refused, attributes)
    outcome: ApiResponse | PendingWrites | Refused
    if target is None:
        is_get = request.method == "GET"
        outcome = get.handle_other_path(cluster, server, request) if is_get else NO_SUCH_PATH
    else:
        outcome = _route(cluster, server, request, target, attributes.verb)
    return error_response(outcome, attributes) if isinstance(outcome, Refused) else outcome


def attributes_of(request: ApiRequest, target: RequestInfo | None) -> RequestAttributes:
    """Return what a request asks to do, in RBAC's terms."""
    if target is None:
        return RequestAttributes(request.method.lower(), url=request.path or "/")
    name = target.name
    if target.subresource in CONNECT_SUBRESOURCES:
        verb = "create"
    elif request.method == "GET" and name:
        verb = "get"
    elif request.method == "GET":
        verb = "watch" if request.bool_param("watch") else "list"
    else:
        verb = WRITE_VERBS.get(request.method, request.method.lower())
        if verb == "delete" and not name:
            verb = "deletecollection"
    return request_attributes(verb, target.kind.kind, target.namespace, name, target.subresource)


def authorize(
    cluster: ApiCluster, request: ApiRequest, attributes: RequestAttributes
) -> Refused | None:
    """Return a Forbidden error if the client or its user may not make the request."""
    if request.read_only and attributes.verb not in ("get", "list", "watch"):
        return Refused(403, "Forbidden", request.read_only)
    return check_access(cluster, request.user, attributes) if request.user is not None else None


def _route(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo, verb: str
) -> ApiResponse | PendingWrites | Refused:
    if request.method != "GET" and request.method not in WRITE_VERBS:
        return METHOD_NOT_ALLOWED
    if target.subresource in UNSUPPORTED_SUBRESOURCES:
        return unsupported(UNSUPPORTED_SUBRESOURCES[target.subresource])
    if (target.kind.kind, target.subresource, verb) == ("Pod", "log", "get"):
        return pod_logs.handle_logs(cluster, server, request, target)
    if target.kind.kind == "Binding":
        return subresources.handle_bindings(cluster, server, request, target)
    if target.subresource:
        return subresources.handle_subresource(cluster, server, request, target)
    if verb == "watch":
        return watch.handle_watch(cluster, server, request, target)
    if request.method == "GET":
        return get.handle_read(cluster, server, request, target)
    return mutations.handle_write(cluster, server, request, target)
