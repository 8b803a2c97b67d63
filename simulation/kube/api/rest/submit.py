"""Submits a write: checks it with a dry run, then sends it through consensus if it changes anything."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kube.api.rbac.authorizer import request_attributes
from simulation.kube.api.registry.dry_run import dry_run
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites
from simulation.kube.api.rest.objects import object_response
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import check_available, error_for, error_response
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.rules.rbac import RequestAttributes
from simulation.kube.store.writes import Committed, Refused, Result, Write

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

Renderer = Callable[["ApiCluster", AnyObject], ApiResponse]
"""Builds the response to a successful write. Like a `Responder`, it must not hold on to the cluster."""


def build_write(
    request: ApiRequest, target: RequestInfo, verb: str, obj: AnyObject | None = None, **fields: Any
) -> Write:
    """Return a write with the request's user and field manager. By default, it targets the path's object."""
    if obj is None:
        meta = ObjectMeta(name=target.name, namespace=target.namespace)
        obj = Unsimulated(meta, target.kind.api_version, {}, target.kind.kind)
    name = obj.metadata.name or obj.metadata.generate_name
    because = Reason("written-as-asked", {"verb": verb, "kind": kind_of(obj), "name": name})
    manager = request.param("fieldManager") or request.client or "unknown"
    return Write(verb, obj, because, requester=request.user, manager=manager, **fields)


def object_renderer(request: ApiRequest, target: RequestInfo, code: int = 200) -> Renderer:
    """Return a renderer that responds with the object that was written."""
    return partial(_render_object, replace(request, body=""), target, code)


def _render_object(
    request: ApiRequest, target: RequestInfo, code: int, cluster: ApiCluster, obj: AnyObject
) -> ApiResponse:
    return object_response(cluster, request, target, obj, code)


def submit(
    cluster: ApiCluster,
    server: str,
    write: Write,
    render: Renderer,
    is_dry_run: bool = False,
    warnings: tuple[str, ...] = (),
) -> ApiResponse | PendingWrites:
    """Respond to a write immediately if it's a dry run, an error or a no-op. Otherwise, return it as pending.

    Without a quorum, the store can't be trusted, so the write is sent unchecked and times out.
    """
    meta = write.object.metadata
    attributes = request_attributes(write.verb, kind_of(write.object), meta.namespace, meta.name)
    pending = PendingWrites((write,), partial(_respond, attributes, render, warnings))
    if unavailable := check_available(cluster, server):
        return pending if server and not is_dry_run else error_response(unavailable)
    outcome = dry_run(cluster, write)
    if isinstance(outcome, Refused):
        return pending.respond(cluster, (outcome,))
    if outcome.is_change and not is_dry_run:
        return pending
    return pending.respond(cluster, (Committed(0, outcome.object, warnings=outcome.warnings),))


def _respond(
    attributes: RequestAttributes,
    render: Renderer,
    warnings: tuple[str, ...],
    cluster: ApiCluster,
    results: tuple[Result, ...],
) -> ApiResponse:
    (result,) = results
    if refused := error_for(result):
        return replace(error_response(refused, attributes), warnings=warnings)
    assert isinstance(result, Committed)
    return replace(render(cluster, result.object), warnings=(*warnings, *result.warnings))
