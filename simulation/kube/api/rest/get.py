"""Handlers for GET: objects, lists, and the paths that don't name a resource."""

from typing import TYPE_CHECKING

from msgspec.structs import replace

from simulation.kube.api.reads import VIRTUAL_KINDS, lookup_object
from simulation.kube.api.rest.discovery import serve_discovery, verbs_of
from simulation.kube.api.rest.health_checks import is_health_check, serve_health_check
from simulation.kube.api.rest.lists import serve_list
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse
from simulation.kube.api.rest.metrics import serve_metrics
from simulation.kube.api.rest.objects import (
    check_response_format,
    deprecation_warnings,
    object_response,
)
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.read_versions import version_to_read
from simulation.kube.api.rest.status import METHOD_NOT_ALLOWED, NO_SERVER
from simulation.kube.store.view import View
from simulation.kube.store.writes import Refused, not_found

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster


def handle_read(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    """Return an object, or the next part of a list."""
    if "get" not in verbs_of(target.kind):
        return METHOD_NOT_ALLOWED
    serve = _serve_object if target.name else serve_list
    outcome = check_response_format(request, not target.name) or serve(
        cluster, server, request, target
    )
    if isinstance(outcome, Refused):
        return outcome
    warnings = (*deprecation_warnings(target), *_custom_version_warnings(cluster, target))
    return replace(outcome, warnings=warnings)


def handle_other_path(
    cluster: ApiCluster, server: str, request: ApiRequest
) -> ApiResponse | Refused:
    """Serve a path that doesn't name a resource."""
    if response := serve_discovery(cluster, server, request):
        return response
    if not server:
        return NO_SERVER
    if is_health_check(request.path):
        return serve_health_check(request, has_quorum=cluster.api.can_write_from(server))
    return serve_metrics(cluster, request)


def _serve_object(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | Refused:
    version = version_to_read(cluster, server, target, request.param("resourceVersion"))
    if isinstance(version, Refused):
        return version
    kind = target.kind.kind
    if kind in VIRTUAL_KINDS:
        obj = lookup_object(cluster, kind, target.namespace, target.name)
    else:
        obj = View(cluster.store, version).get(kind, target.key)
    if obj is None:
        return not_found(target.kind.qualified_plural, target.name)
    return object_response(cluster, request, target, obj)


def _custom_version_warnings(cluster: ApiCluster, target: RequestInfo) -> list[str]:
    """Return the warning for a version that its CustomResourceDefinition marks as deprecated."""
    info = target.kind
    crd = (
        cluster.store.get("CustomResourceDefinition", info.qualified_plural)
        if info.definition
        else None
    )
    return [
        each.get("deprecationWarning") or f"{info.api_version} {info.kind} is deprecated"
        for each in (crd.rest["spec"]["versions"] if crd else ())
        if each["name"] == info.version and each.get("deprecated")
    ]
