"""Handlers for POST, PUT and PATCH."""

from typing import TYPE_CHECKING, Any

from simulation.kernel.records import Json
from simulation.kube.api.reads import VIRTUAL_KINDS, lookup_by_key
from simulation.kube.api.registry.catalog import subresources_of
from simulation.kube.api.registry.manifests import check_identity, decode_new_object, metadata_of
from simulation.kube.api.registry.update import is_create
from simulation.kube.api.rest import deletion
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites
from simulation.kube.api.rest.objects import deprecation_warnings
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED, NO_SUCH_PATH, bad_request
from simulation.kube.api.rest.submit import Renderer, build_write, object_renderer, submit
from simulation.kube.api.rest.write_options import parse_write_options
from simulation.kube.api.serialization.conversion import to_storage_version
from simulation.kube.api.serialization.field_validation import drop_unknown_fields
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.store.writes import Patch, Refused, already_exists

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

OVERRIDABLE_KINDS = ("Endpoints", "ResourceQuota")
"""Kinds in which a client's object replaces a generated object of the same name."""


def handle_write(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | PendingWrites | Refused:
    """Handle a write to an object or a collection."""
    info, method = target.kind, request.method
    if bool(target.namespace) != info.namespaced:
        return NO_SUCH_PATH if target.namespace or target.name else METHOD_NOT_ALLOWED
    allowed = ("PUT", "PATCH", "DELETE") if target.name else ("POST", "DELETE")
    if method not in allowed or info.kind == "ComponentStatus":
        return METHOD_NOT_ALLOWED
    if method == "POST":
        return _handle_create(cluster, server, request, target)
    if not target.name:
        return deletion.handle_delete_collection(cluster, server, request, target)
    may_override = info.kind in OVERRIDABLE_KINDS and (
        method == "PUT" or request.patch_type == "apply"
    )
    if not may_override and is_generated(cluster, info.kind, target.key, method.lower()):
        why = "ClusterLab generates this object, so you can't change or delete it"
        return Refused(
            403, "Forbidden", f'{info.qualified_plural} "{target.name}" is forbidden: {why}'
        )
    if method == "DELETE":
        return deletion.handle_delete(cluster, server, request, target)
    return handle_update(cluster, server, request, target)


def is_generated(cluster: ApiCluster, kind: str, key: str, verb: str) -> bool:
    """Return whether an object is computed on read and can't be the target of this verb."""
    if kind not in VIRTUAL_KINDS or cluster.store.get(kind, key):
        return False
    return not cluster.lookup_virtual(kind, key, verb) and bool(lookup_by_key(cluster, kind, key))


def _handle_create(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | PendingWrites | Refused:
    options = parse_write_options(request)
    if isinstance(options, Refused):
        return options
    decoded = decode_post(cluster, target, request.json(), options.field_validation)
    if isinstance(decoded, Refused):
        return decoded
    obj, warnings = decoded
    meta = obj.metadata
    # A second Lease with the name of a node's or a leader's would look like a won election.
    key = f"{meta.namespace}/{meta.name}"
    if target.kind.kind == "Lease" and is_generated(cluster, "Lease", key, "create"):
        return already_exists(target.kind.qualified_plural, meta.name)
    write = build_write(request, target, "create", obj)
    render = object_renderer(request, target, 201)
    warnings += deprecation_warnings(target)
    return submit(cluster, server, write, render, options.is_dry_run, warnings)


def decode_post(
    cluster: ApiCluster, target: RequestInfo, body: Any, field_validation: str
) -> tuple[AnyObject, tuple[str, ...]] | Refused:
    """Return the object that a POST creates and the warnings about its fields, or the error."""
    content = _check_manifest(target, body)
    if isinstance(content, Refused):
        return content
    if metadata_of(content).get("resourceVersion") not in (None, "", "0"):
        return bad_request("resourceVersion should not be set on objects to be created")
    kind = target.kind.kind
    warnings: tuple[str, ...] = ()
    if field_validation != "Strict":
        content, warnings = drop_unknown_fields(kind, content, field_validation == "Warn")
    obj = decode_new_object(cluster, kind, content)
    return obj if isinstance(obj, Refused) else (obj, warnings)


def handle_update(
    cluster: ApiCluster,
    server: str,
    request: ApiRequest,
    target: RequestInfo,
    render: Renderer | None = None,
) -> ApiResponse | PendingWrites | Refused:
    """Handle a PUT or a PATCH of an object or a subresource. By default, the response is the object."""
    options = parse_write_options(request)
    if isinstance(options, Refused):
        return options
    patch = _parse_patch(request, target, options.field_validation)
    if isinstance(patch, Refused):
        return patch
    verb = "update" if request.method == "PUT" else "patch"
    write = build_write(request, target, verb, patch=patch)
    render = render or object_renderer(request, target, 201 if is_create(cluster, write) else 200)
    return submit(cluster, server, write, render, options.is_dry_run, deprecation_warnings(target))


def _parse_patch(
    request: ApiRequest, target: RequestInfo, field_validation: str
) -> Patch | Refused:
    """Return the change that a PUT or a PATCH asks for, or the error."""
    body, info = request.json(), target.kind
    if request.patch_type == "apply":
        body = _applied_manifest(target, body)
        if isinstance(body, Refused):
            return body
        # An apply rejects unknown fields, whatever the client asks for.
        manager, force = request.param("fieldManager"), request.bool_param("force")
        return Patch("apply", body, True, target.subresource, manager, force)
    if request.method == "PUT":
        body = _check_manifest(target, body)
        if isinstance(body, Refused):
            return body
    is_converted = info.version != KINDS[info.kind].version
    return Patch(
        "replace" if request.method == "PUT" else request.patch_type,
        body,
        strict=field_validation == "Strict",
        subresource=target.subresource,
        warn=field_validation == "Warn",
        api_version=info.api_version if is_converted else "",
    )


def _applied_manifest(target: RequestInfo, body: Any) -> Json | Refused:
    """Return the body of a server-side apply in the stored version, or the error."""
    if not isinstance(body, dict) or not (body.get("apiVersion") and body.get("kind")):
        return bad_request("invalid object type: an apply needs an object with apiVersion and kind")
    if metadata_of(body).get("managedFields") is not None:
        return bad_request("metadata.managedFields must be nil")
    if isinstance(meta := body.get("metadata", {}), dict):
        body = {**body, "metadata": {"name": target.name, **meta}}
    content = _check_manifest(target, body)
    return content if isinstance(content, Refused) else to_storage_version(content)


def _check_manifest(target: RequestInfo, body: Any) -> Json | Refused:
    """Return a body with the kind, version and namespace of the path, or the error if it names others."""
    kind, version = _body_type(target)
    if not isinstance(body, dict):
        why = "the request body must be an object"
        return bad_request(f"the object provided is unrecognized (must be of type {kind}): {why}")
    given_kind, given_version = body.get("kind") or kind, body.get("apiVersion") or version
    if given_kind != kind:
        return bad_request(_wrong_kind_message(target, kind, str(given_kind), str(given_version)))
    if given_version != version:
        return bad_request(
            f"the API version in the data ({given_version}) does not match the expected API version "
            f"({version})"
        )
    meta = body.get("metadata") or {}
    if not isinstance(meta, dict):
        return bad_request(f"the metadata of a {kind} must be an object")
    if refused := check_identity(meta, target.name, target.namespace):
        return refused
    return {
        **body,
        "apiVersion": version,
        "kind": kind,
        "metadata": {**meta, "namespace": target.namespace},
    }


def _body_type(target: RequestInfo) -> tuple[str, str]:
    """Return the kind and the API version that a path takes."""
    subresource = subresources_of(target.kind).get(target.subresource)
    if subresource is None or not subresource.version:
        return target.kind.kind, target.kind.api_version
    return subresource.kind, f"{subresource.group}/{subresource.version}"


def _wrong_kind_message(target: RequestInfo, kind: str, given_kind: str, given_version: str) -> str:
    version = given_version.rpartition("/")[2]
    group = target.kind.group or "core"
    why = (
        f"converting ({version}.{given_kind}) to ({group}.{kind}): unknown conversion"
        if given_kind in KINDS
        else f'no kind "{given_kind}" is registered for version "{given_version}"'
    )
    return f'{given_kind} in version "{version}" cannot be handled as a {kind}: {why}'
