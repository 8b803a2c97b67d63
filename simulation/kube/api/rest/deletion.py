"""Handlers for DELETE, of one object or of a collection."""

from functools import partial
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from simulation.kernel.budget import charge
from simulation.kube.api.reads import list_kind
from simulation.kube.api.registry.dry_run import dry_run
from simulation.kube.api.rest.messages import ApiRequest, ApiResponse, PendingWrites, json_response
from simulation.kube.api.rest.objects import deprecation_warnings, encode_list_item
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.rest.selectors import selector_of
from simulation.kube.api.rest.status import (
    METHOD_NOT_ALLOWED,
    check_available,
    error_for,
    error_response,
    success_response,
)
from simulation.kube.api.rest.submit import Renderer, build_write, object_renderer, submit
from simulation.kube.api.rest.write_options import DeleteOptions, parse_delete_options
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.writes import Refused, Result, Write

if TYPE_CHECKING:
    from simulation.kube.api.cluster import ApiCluster

RETURNED_WHEN_DELETED = (
    *("CSIDriver", "CSINode", "CustomResourceDefinition", "DeviceClass", "PersistentVolume"),
    *("PersistentVolumeClaim", "Pod", "PodTemplate", "ResourceClaim", "ResourceClaimTemplate"),
    *("ResourceQuota", "ResourceSlice", "Service", "ServiceAccount", "StorageClass"),
    *("VolumeAttachment", "VolumeAttributesClass"),
)
"""Kinds for which DELETE returns the deleted object. Other kinds return a Status once it's removed."""
ORPHANS_BY_DEFAULT = ("Job", "ReplicationController")
ORPHAN_WARNING = (
    "child pods are preserved by default when jobs are deleted; set "
    "propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this "
    "warning"
)
DELETION_WORK = 300
"""The cost of committing one deletion. It limits the size of a collection that one request can delete."""


def handle_delete(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | PendingWrites | Refused:
    """Delete one object."""
    options = parse_delete_options(request, request.json())
    if isinstance(options, Refused):
        return options
    render = partial(_render_deleted, target, object_renderer(request, target))
    write = _deletion(request, target, options)
    return submit(cluster, server, write, render, options.is_dry_run, _warnings(target, options))


def _deletion(request: ApiRequest, target: RequestInfo, options: DeleteOptions) -> Write:
    default = "Orphan" if target.kind.kind in ORPHANS_BY_DEFAULT else "Background"
    return build_write(request, target, "delete", **options.write_fields(default))


def _warnings(target: RequestInfo, options: DeleteOptions) -> tuple[str, ...]:
    if target.kind.kind == "Job" and not options.propagation:
        return (ORPHAN_WARNING,)
    return deprecation_warnings(target)


def _render_deleted(
    target: RequestInfo, render_object: Renderer, cluster: ApiCluster, obj: AnyObject
) -> ApiResponse:
    info, meta = target.kind, obj.metadata
    if meta.deletion_timestamp is not None or info.kind in RETURNED_WHEN_DELETED:
        return render_object(cluster, obj)
    return success_response(
        {"name": meta.name, "group": info.group, "kind": info.plural, "uid": meta.uid}
    )


def handle_delete_collection(
    cluster: ApiCluster, server: str, request: ApiRequest, target: RequestInfo
) -> ApiResponse | PendingWrites | Refused:
    """Delete the objects that the selectors match, and respond with a list of them."""
    if target.kind.kind == "Namespace":
        return METHOD_NOT_ALLOWED
    options = parse_delete_options(request, request.json())
    selector = selector_of(request, target)
    if isinstance(options, Refused):
        return options
    if isinstance(selector, Refused):
        return selector
    if unavailable := check_available(cluster, server):
        return unavailable
    # The verb deletecollection is enough, so the single deletions aren't authorized again.
    internal_request = replace(request, user=None, accept_as="")
    writes: list[Write] = []
    items: list[msgspec.Raw] = []
    for obj in filter(selector.matches, list_kind(cluster, target.kind.kind)):
        charge(DELETION_WORK)
        write = _deletion(internal_request, replace(target, name=obj.metadata.name), options)
        outcome = dry_run(cluster, write)
        if not isinstance(outcome, Refused):
            items.append(msgspec.Raw(encode_list_item(cluster, internal_request, target, obj)))
            if outcome.is_change:
                writes.append(write)
        elif outcome.code != 404:
            return outcome
    list_body = {
        "kind": f"{target.kind.kind}List",
        "apiVersion": target.kind.api_version,
        "metadata": {"resourceVersion": str(cluster.store.version)},
        "items": items,
    }
    response = json_response(list_body, warnings=_warnings(target, options))
    if options.is_dry_run or not writes:
        return response
    return PendingWrites(tuple(writes), partial(_respond_to_collection, response))


def _respond_to_collection(
    list_response: ApiResponse, cluster: ApiCluster, results: tuple[Result, ...]
) -> ApiResponse:
    """Return the first error, or the list. An object that is already gone isn't an error."""
    errors = (each for each in map(error_for, results) if each is not None and each.code != 404)
    return next(map(error_response, errors), list_response)
