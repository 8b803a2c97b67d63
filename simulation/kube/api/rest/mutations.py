"""Handlers for POST, PUT, PATCH and DELETE."""

from functools import partial
from typing import TYPE_CHECKING

from simulation.kube.api.patches.managed_fields import expose_managed_fields
from simulation.kube.api.registry.manifests import decode_new_object
from simulation.kube.api.registry.update import is_create
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites, json_response
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED
from simulation.kube.api.rest.submit import build_write, submit
from simulation.kube.api.schema.strict import prune_unknown_fields
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.writes import Patch, Refused

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


def handle_write(
    cluster: "ApiCluster", server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | PendingWrites | Refused:
    """Handle a write to an object or a collection."""
    if bool(target.name) == (request.method == "POST"):
        return METHOD_NOT_ALLOWED
    body, kind = request.json(), target.kind.kind
    is_strict = request.param("fieldValidation") == "Strict"
    if request.method in ("POST", "PUT") or request.patch_type == "apply":
        body = {"apiVersion": target.kind.api_version, "kind": kind, **body}
        body["metadata"] = {**body.get("metadata", {}), "namespace": target.namespace}
    if request.method == "POST":
        obj = decode_new_object(
            cluster, kind, body if is_strict else prune_unknown_fields(kind, body)
        )
        if isinstance(obj, Refused):
            return obj
        write = build_write(request, target, "create", obj)
    elif request.method == "PUT":
        write = build_write(request, target, "update", patch=Patch("replace", body, is_strict))
    elif request.method == "PATCH":
        manager, force = request.param("fieldManager"), request.is_on("force")
        patch = Patch(request.patch_type, body, is_strict, "", manager, force)
        write = build_write(request, target, "patch", patch=patch)
    else:
        grace = (body or {}).get("gracePeriodSeconds")
        write = build_write(request, target, "delete", grace_seconds=grace)
    render = partial(_render, 201 if is_create(cluster, write) else 200)
    return submit(cluster, server, write, render, bool(request.param("dryRun")))


def _render(code: int, cluster: "ApiCluster", obj: AnyObject) -> ApiResponse:
    return json_response(
        to_json(expose_managed_fields(obj, cluster.calendar), cluster.calendar), code
    )
