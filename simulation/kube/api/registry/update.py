"""Update and patch handler."""

from functools import lru_cache

from msgspec.structs import replace

from simulation.kube.api.admission import chain, lab_quota, resource_quotas
from simulation.kube.api.admission.mutation import mutate_object
from simulation.kube.api.patches.managed_fields import check_conflicts, update_managers
from simulation.kube.api.rbac.authorizer import check_write_access
from simulation.kube.api.registry import custom_resources
from simulation.kube.api.registry.cluster import RegistryCluster
from simulation.kube.api.registry.create import (
    check_service_allocation,
    create_object,
    dry_run_create,
    with_server_fields,
)
from simulation.kube.api.registry.manifests import decode_new_object, patch_object, replace_object
from simulation.kube.api.registry.storage import (
    put_object,
    qualified_resource,
    remove_object,
    store_quota_usage,
)
from simulation.kube.api.registry.subresources import patch_subresource
from simulation.kube.api.registry.warnings import collect_warnings
from simulation.kube.api.registry.write_budget import run_within_budget
from simulation.kube.api.schema.strict import prune_unknown_fields
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.limits import WRITTEN_FIELDS_MAX
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.kinds import AnyObject, Unsimulated, key_of, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.objects.service import EndpointSlice
from simulation.kube.objects.workload import Deployment
from simulation.kube.store.writes import (
    Committed,
    DryRun,
    Refused,
    Result,
    Write,
    conflict,
    get_path,
    not_found,
    set_path,
)

SMALL_FIELDS = ("status", "spec.node_name", "endpoints", "ports")
"""What controllers, kubelets and the scheduler write often; none of it makes an object too large."""

BOUND_TO = "spec.node_name"
"""What a binding sets, beside what a pod asks for (registry/core/pod/storage/storage.go)."""

CREATED_BY_PUT = (
    *("ClusterRole", "ClusterRoleBinding", "Endpoints", "Event", "Lease", "LimitRange", "Role"),
    *("RoleBinding", "RuntimeClass", "Service"),
)
"""Kinds whose objects are created if a PUT doesn't find them."""


def is_create(cluster: RegistryCluster, write: Write) -> bool:
    """Return whether a write creates its object, which an apply or a PUT can do if it's missing."""
    patch = write.patch
    if write.verb == "create" or patch is None or patch.subresource or write.part:
        return write.verb == "create"
    kind, key = kind_of(write.object), key_of(write.object)
    may_create = patch.type == "apply" or (patch.type == "replace" and kind in CREATED_BY_PUT)
    return may_create and not (
        cluster.store.get(kind, key) or cluster.lookup_virtual(kind, key, write.verb)
    )


def _as_create(cluster: RegistryCluster, write: Write) -> Write | Refused:
    """Turn an apply or a PUT of a missing object into a create, which is authorized separately."""
    kind, patch = kind_of(write.object), write.patch
    assert patch is not None
    content = patch.body if patch.strict else prune_unknown_fields(kind, patch.body)
    obj = run_within_budget(lambda: decode_new_object(cluster, kind, content))
    if isinstance(obj, Refused):
        return obj
    create = replace(write, verb="create", object=obj)
    return check_write_access(cluster, create) or create


def check_preconditions(
    cluster: RegistryCluster, write: Write
) -> tuple[AnyObject | None, Refused | None]:
    """Return the object that a write targets, or the error if it is missing or a precondition fails."""
    obj = write.object
    kind, key = kind_of(obj), key_of(obj)
    current = cluster.store.get(kind, key) or cluster.lookup_virtual(kind, key, write.verb)
    name = obj.metadata.name
    if current is None:
        return None, not_found(qualified_resource(obj), name)
    if write.require_uid and current.metadata.uid != write.require_uid:
        return None, conflict(qualified_resource(obj), name)
    version = write.require_version
    if version is not None and current.metadata.resource_version != version:
        return None, conflict(qualified_resource(obj), name)
    for path, wanted in sorted(write.require.items()) if write.require else ():
        if str(get_path(current, path) or "") != wanted:
            return None, conflict(qualified_resource(obj), name)
    return current, None


def update_object(
    cluster: RegistryCluster, write: Write, by: str, causes: tuple[int, ...]
) -> Result:
    """Check and apply an update or a patch. A no-op keeps the resourceVersion."""
    if is_create(cluster, write):
        create = _as_create(cluster, write)
        return create if isinstance(create, Refused) else create_object(cluster, create, by, causes)
    outcome = run_within_budget(lambda: _updated(cluster, write))
    if isinstance(outcome, Refused):
        return outcome
    current, new = outcome
    if current is None or isinstance(new, Refused):
        assert isinstance(new, Refused), f"{key_of(write.object)} is missing from the store"
        return new
    if new is current:
        return Committed(current.metadata.resource_version, current)
    done = new.metadata.deletion_timestamp is not None and not _lingers(new)
    kind, key = kind_of(new), key_of(new)
    told = _warnings(cluster, write, current, new)
    grows = kind in resource_quotas.KINDS_CHARGED_ON_UPDATE and not write.fields
    store, now = cluster.store, cluster.now
    charged = resource_quotas.charge_quotas(new, store, now, current) if grows else []
    if done:
        change = remove_object(cluster, current, by, write.because, causes)
    else:
        change = put_object(cluster, key, kind, new, by, write.because, causes)
    if charged:
        store_quota_usage(cluster, charged, new, by, change)
    return Committed(change.version, change.new or new, change.id, told)


def dry_run_update(cluster: RegistryCluster, write: Write) -> DryRun | Refused:
    """Return what an update or a patch would store, or the error, without storing it."""
    if is_create(cluster, write):
        create = _as_create(cluster, write)
        return create if isinstance(create, Refused) else dry_run_create(cluster, create)
    current, new = _updated(cluster, write)
    if isinstance(new, Refused):
        return new
    assert current is not None
    if new is current:
        return DryRun(current, is_change=False)
    return DryRun(new, warnings=_warnings(cluster, write, current, new))


def _warnings(
    cluster: RegistryCluster, write: Write, current: AnyObject, new: AnyObject
) -> tuple[str, ...]:
    """Return the warnings for a change. Only clients get any."""
    return () if write.fields else collect_warnings(new, cluster.store, cluster.calendar, current)


def _updated(
    cluster: RegistryCluster, write: Write
) -> tuple[AnyObject, AnyObject | Refused] | tuple[None, Refused]:
    """Return the current object and what an update or a patch would store.

    If nothing would change, both are the same object.
    """
    current, refused = check_preconditions(cluster, write)
    if current is None or refused is not None:
        assert refused is not None
        return None, refused
    if write.patch is not None and write.patch.subresource:
        new = patch_subresource(cluster, current, write.patch)
    elif write.patch is not None:
        new = patch_object(cluster, current, write.patch)
    elif write.verb == "update":
        new = replace_object(cluster, current, to_json(write.object, cluster.calendar))
    else:
        new = current
        for path in write.fields:
            new = set_path(new, path, get_path(write.object, path))
    if write.manager or write.patch is not None:
        new = _managed(cluster, current, new, write)
    if isinstance(new, Refused):
        return current, new
    if new == current:
        return current, current
    prepared = _prepared(cluster, current, new, write)
    return current, current if prepared is not new and prepared == current else prepared


def _managed(
    cluster: RegistryCluster, current: AnyObject, new: AnyObject | Refused, write: Write
) -> AnyObject | Refused:
    """Return an object that says who manages what was changed, or whose fields that would be."""
    if isinstance(new, Refused):
        return new
    is_apply = write.patch is not None and write.patch.type == "apply"
    refused = check_conflicts(current, new, write.patch, cluster.calendar) if is_apply else None
    return refused or update_managers(new, current, write, cluster.calendar, cluster.now)


def _prepared(
    cluster: RegistryCluster, current: AnyObject, new: AnyObject, write: Write
) -> AnyObject | Refused:
    """Return what is stored in an object's place, or why it does not fit."""
    # All that a pod lacked was filled in when it was created.
    is_bound = isinstance(new, Pod) and BOUND_TO in write.fields
    if not is_bound and getattr(new, "spec", None) != getattr(current, "spec", None):
        refused = check_service_allocation(cluster, new, key_of(current))
        if refused is not None:
            return refused
        new = mutate_object(new, cluster.store, cluster.settings, cluster.dice)
        if isinstance(new, ResourceQuota):
            new = resource_quotas.recalculate_usage(new, cluster.store, cluster.now)
    if not isinstance(new, Pod):
        new = with_server_fields(cluster, new, current)
    if _increments_generation(current, new, write):
        meta = replace(new.metadata, generation=current.metadata.generation + 1)
        new = replace(new, metadata=meta)
    if isinstance(new, Unsimulated):
        new = custom_resources.with_stored_versions(
            custom_resources.with_next_generation(new, current)
        )
    refused = None if write.fields else chain.validate_admission(cluster, new, current)
    if refused is not None:
        return refused
    return new if _are_small(write.fields) else lab_quota.check_object_size(new) or new


@lru_cache(maxsize=WRITTEN_FIELDS_MAX)
def _are_small(fields: tuple[str, ...]) -> bool:
    return bool(fields) and all(path.startswith(SMALL_FIELDS) for path in fields)


def _increments_generation(current: AnyObject, new: AnyObject, write: Write) -> bool:
    """Tell whether a change counts in the generation (PrepareForUpdate of each kind's strategy)."""
    if isinstance(new, EndpointSlice):
        return replace(new, metadata=current.metadata) != current
    if isinstance(new, Pod) and BOUND_TO in write.fields:
        return False
    # What clients note on a Deployment reaches its ReplicaSets.
    is_noted = isinstance(new, Deployment) and not write.fields
    if is_noted and new.metadata.annotations != current.metadata.annotations:
        return True
    return getattr(new, "spec", None) != getattr(current, "spec", None)


def _lingers(obj: AnyObject) -> bool:
    """Tell whether an object that is being deleted still waits for finalizers or its kubelet."""
    held = isinstance(obj, Namespace) and bool(obj.spec.finalizers)
    meta = obj.metadata
    # A grace of nothing says that the kubelet has done its part, or that nobody waits for it.
    has_grace = kind_of(obj) == "Pod" and meta.deletion_grace_period_seconds != 0
    return held or bool(meta.finalizers) or has_grace
