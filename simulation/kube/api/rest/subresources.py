"""Handlers for subresources, such as scale, status and binding."""

from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from simulation.kernel.records import Record
from simulation.kube.api.reads import lookup_object
from simulation.kube.api.registry.binding import BINDING, as_binding, check_target
from simulation.kube.api.registry.catalog import subresources_of
from simulation.kube.api.registry.subresources import subresource_view
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites, json_response
from simulation.kube.api.rest.mutations import handle_update
from simulation.kube.api.rest.objects import check_response_format, object_response
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import (
    METHOD_NOT_ALLOWED,
    NO_SUCH_PATH,
    bad_request,
    check_available,
    error_response,
    success_response,
)
from simulation.kube.api.rest.submit import build_write, submit
from simulation.kube.api.rest.unstored import Metadata, decode_body
from simulation.kube.api.rest.write_options import parse_delete_options, parse_write_options
from simulation.kube.api.tokens import TokenSpec, request_token
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.store.writes import Refused, not_found

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

Outcome = ApiResponse | PendingWrites | Refused
VERBS = {"GET": "get", "PATCH": "patch", "POST": "create", "PUT": "update"}


class BindingTarget(Record):
    """The node in a Binding."""

    kind: str = "Node"
    name: str = ""


class Binding(Record):
    """The body of a request to assign a pod to a node."""

    metadata: Metadata = Metadata()
    target: BindingTarget = BindingTarget()


class Eviction(Record, rename="camel"):
    """The body of a request to evict a pod."""

    metadata: Metadata = Metadata()
    delete_options: dict[str, Any] = {}


class TokenRequest(Record):
    """The body of a request for a ServiceAccount token."""

    spec: TokenSpec = TokenSpec()


def handle_subresource(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> Outcome:
    """Handle any request for a subresource."""
    subresource = subresources_of(target.kind).get(target.subresource)
    if subresource is None or target.kind.namespaced != bool(target.namespace):
        return NO_SUCH_PATH
    if VERBS.get(request.method) not in subresource.verbs:
        return METHOD_NOT_ALLOWED
    if request.method == "POST":
        return CREATE_HANDLERS[subresource.name](cluster, server, request, target)
    if request.method == "GET":
        return _get(cluster, server, request, target)
    render = partial(_render, replace(request, body=""), target)
    return handle_update(cluster, server, request, target, render)


def handle_bindings(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> Outcome:
    """Handle a request to /api/v1/namespaces/NAME/bindings, where only the body names the pod."""
    if request.method != "POST" or target.name or not target.namespace:
        return METHOD_NOT_ALLOWED
    return _bind(cluster, server, request, replace(target, kind=KINDS["Pod"], subresource=BINDING))


def _get(cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo) -> Outcome:
    if refused := check_response_format(request) or check_available(cluster, server):
        return refused
    obj = lookup_object(cluster, target.kind.kind, target.namespace, target.name)
    if obj is None:
        return not_found(target.kind.qualified_plural, target.name)
    return _render(request, target, cluster, obj)


def _render(
    request: ApiRequest, target: RequestInfo, cluster: ApiCluster, obj: AnyObject
) -> ApiResponse:
    view = subresource_view(obj, target.subresource)
    if isinstance(view, Refused):
        return error_response(view)
    return object_response(cluster, request, target, view)


def _render_created(cluster: ApiCluster, obj: AnyObject) -> ApiResponse:
    return success_response({}, 201)


def _check_identity(meta: Metadata, target: RequestInfo, kind: str) -> Refused | None:
    """Return an error if the name or namespace in the body doesn't match the URL."""
    if not meta.name or (target.name and meta.name != target.name):
        return bad_request(f"name in URL does not match name in {kind} object")
    if meta.namespace not in ("", target.namespace):
        return bad_request(f"namespace in URL does not match namespace in {kind} object")
    return None


def _bind(cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo) -> Outcome:
    options = parse_write_options(request)
    if isinstance(options, Refused):
        return options
    binding = decode_body(request, "Binding", Binding)
    if isinstance(binding, Refused):
        return binding
    meta, node = binding.metadata, binding.target.name
    if refused := _check_identity(meta, target, "Binding"):
        return refused
    if refused := check_target(meta.name, binding.target.kind, node):
        return refused
    write = build_write(request, replace(target, name=meta.name), "patch", require_uid=meta.uid)
    # The router has authorized `create`, which is all that a Binding needs.
    write = as_binding(replace(write, requester=None), node, meta.annotations)
    return submit(cluster, server, write, _render_created, options.is_dry_run)


def _evict(cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo) -> Outcome:
    eviction = decode_body(request, "Eviction", Eviction)
    if isinstance(eviction, Refused):
        return eviction
    refused = _check_identity(eviction.metadata, target, "Eviction")
    options = refused or parse_delete_options(request, eviction.delete_options)
    if isinstance(options, Refused):
        return options
    write = build_write(request, target, "evict", **options.write_fields())
    return submit(cluster, server, write, _render_created, options.is_dry_run)


def _create_token(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> Outcome:
    if refused := check_available(cluster, server):
        return refused
    body = decode_body(request, "TokenRequest", TokenRequest)
    if isinstance(body, Refused):
        return body
    content = request_token(cluster, target.namespace, target.name, body.spec)
    return content if isinstance(content, Refused) else json_response(content, 201)


CREATE_HANDLERS = {BINDING: _bind, "eviction": _evict, "token": _create_token}
