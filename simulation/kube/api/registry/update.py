"""Update and patch handler: checks preconditions, builds the new object, runs admission and stores it.

Corresponds to Store.Update in k8s.io/apiserver/pkg/registry/generic/registry. Writes are applied one at
a time in log order, so there is no retry loop.
"""

from functools import lru_cache

from msgspec.structs import replace

from simulation.kube.api.admission import chain, lab_quota, resource_quotas
from simulation.kube.api.admission.mutation import mutate_object
from simulation.kube.api.patches.managed_fields import update_managers, with_sent_managers
from simulation.kube.api.patches.typed_patch import check_typed_patch
from simulation.kube.api.rbac.authorizer import check_write_access
from simulation.kube.api.registry import custom_resources
from simulation.kube.api.registry.client_status import keep_client_status
from simulation.kube.api.registry.cluster import RegistryCluster
from simulation.kube.api.registry.create import (
    check_service_allocation,
    create_object,
    dry_run_create,
    with_server_fields,
)
from simulation.kube.api.registry.manifests import (
    check_version,
    decode_new_object,
    merge_patch,
    metadata_of,
    replace_object,
)
from simulation.kube.api.registry.storage import (
    put_object,
    qualified_resource,
    remove_object,
    store_quota_usage,
)
from simulation.kube.api.registry.subresources import patch_subresource
from simulation.kube.api.registry.warnings import collect_warnings
from simulation.kube.api.registry.write_budget import run_within_budget
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.serialization.field_validation import drop_unknown_fields
from simulation.kube.limits import WRITTEN_FIELDS_MAX
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.field_errors import invalid_value
from simulation.kube.objects.kinds import KINDS, AnyObject, Unsimulated, key_of, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.objects.service import EndpointSlice
from simulation.kube.objects.workload import Deployment
from simulation.kube.store.writes import (
    Committed,
    DryRun,
    Patch,
    Refused,
    Result,
    Write,
    conflict,
    get_path,
    invalid,
    not_found,
    set_path,
)

SMALL_FIELDS = ("status", "spec.node_name", "endpoints", "ports")
"""Fields that components write often. They can't make an object too large, so they skip the size check."""

NODE_NAME_FIELD = "spec.node_name"
"""The field that a binding sets. It doesn't count as a spec change (registry/core/pod/storage/storage.go)."""

CREATED_BY_PUT = (
    *("ClusterRole", "ClusterRoleBinding", "Endpoints", "Event", "Lease", "LimitRange", "Role"),
    *("RoleBinding", "RuntimeClass", "Service"),
)
"""Kinds whose objects are created if a PUT doesn't find them."""
VERSION_REQUIRED = ("CustomResourceDefinition", "Lease", "PodDisruptionBudget", "RuntimeClass")
"""Built-in kinds that a PUT can't replace without a resourceVersion. Custom kinds need one, too."""
WHOLE_OBJECT_SUBRESOURCES = ("", "approval", "ephemeralcontainers", "finalize", "resize", "status")
"""Subresources whose body is the object itself."""


def is_create(cluster: RegistryCluster, write: Write) -> bool:
    """Return whether a write creates its object, which an apply or a PUT can do if it's missing."""
    patch = write.patch
    if write.verb == "create":
        return True
    if patch is None or patch.subresource or write.part:
        return False
    kind, key = kind_of(write.object), key_of(write.object)
    may_create = patch.type == "apply" or (patch.type == "replace" and kind in CREATED_BY_PUT)
    return may_create and not (
        cluster.store.get(kind, key) or cluster.lookup_virtual(kind, key, write.verb)
    )


def _as_create(cluster: RegistryCluster, write: Write) -> Write | Refused:
    """Turn an apply or a PUT of a missing object into a create, which is authorized separately."""
    kind, patch = kind_of(write.object), write.patch
    assert patch is not None
    if uid := metadata_of(patch.body).get("uid"):
        reason = f"uid mismatch: the provided object specified uid {uid}, and no existing object was found"
        return conflict(KINDS[kind].qualified_plural, write.object.metadata.name, reason)
    obj = run_within_budget(
        lambda: (
            check_typed_patch(kind, patch)
            or decode_new_object(
                cluster,
                kind,
                patch.body if patch.strict else drop_unknown_fields(kind, patch.body)[0],
            )
        )
    )
    if isinstance(obj, Refused):
        return obj
    because = replace(write.because, params={**write.because.params, "verb": "create"})
    create = replace(write, verb="create", object=obj, because=because)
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
    uid, version, meta = write.require_uid, write.require_version, current.metadata
    if uid and meta.uid != uid:
        reason = _mismatch_message("UID", uid, meta.uid, "deleted and then recreated")
        return None, _failed_precondition(write, reason)
    if version is not None and meta.resource_version != version:
        reason = _mismatch_message("ResourceVersion", version, meta.resource_version, "modified")
        return None, _failed_precondition(write, reason)
    for path, expected in sorted(write.require.items()) if write.require else ():
        if str(get_path(current, path) or "") != expected:
            return None, conflict(qualified_resource(obj), name)
    return current, None


def _mismatch_message(field: str, expected: object, actual: object, cause: str) -> str:
    return (
        f"the {field} in the precondition ({expected}) does not match the {field} in record ({actual}). "
        f"The object might have been {cause}"
    )


def _failed_precondition(write: Write, reason: str) -> Refused:
    """Return the conflict for a failed precondition. Only a deletion says which one failed."""
    obj = write.object
    if write.verb != "delete":
        return conflict(qualified_resource(obj), obj.metadata.name)
    info = KINDS[kind_of(obj)]
    return conflict(f"{info.kind}.{info.group}".removesuffix("."), obj.metadata.name, reason)


def update_object(
    cluster: RegistryCluster, write: Write, by: str, causes: tuple[int, ...]
) -> Result:
    """Check and apply an update or a patch. A no-op keeps the resourceVersion."""
    if is_create(cluster, write):
        create = _as_create(cluster, write)
        return create if isinstance(create, Refused) else create_object(cluster, create, by, causes)
    current, refused = check_preconditions(cluster, write)
    if current is None:
        assert refused is not None
        return refused
    outcome = run_within_budget(lambda: _compute_update(cluster, current, write))
    if isinstance(outcome, Refused):
        return outcome
    if not outcome.is_change:
        return Committed(current.metadata.resource_version, current, warnings=outcome.warnings)
    new = outcome.object
    should_remove = new.metadata.deletion_timestamp is not None and not _is_deletion_blocked(new)
    kind, key = kind_of(new), key_of(new)
    charges_quota = kind in resource_quotas.KINDS_CHARGED_ON_UPDATE and not write.fields
    store, now = cluster.store, cluster.now
    updated_quotas = (
        resource_quotas.charge_quotas(new, store, now, current) if charges_quota else []
    )
    if should_remove:
        change = remove_object(cluster, current, by, write.because, causes)
    else:
        change = put_object(cluster, key, kind, new, by, write.because, causes)
    if updated_quotas:
        store_quota_usage(cluster, updated_quotas, new, by, change)
    return Committed(change.version, change.new or new, change.id, outcome.warnings)


def dry_run_update(cluster: RegistryCluster, write: Write) -> DryRun | Refused:
    """Return what an update or a patch would store, or the error, without storing it."""
    if is_create(cluster, write):
        create = _as_create(cluster, write)
        return create if isinstance(create, Refused) else dry_run_create(cluster, create)
    current, refused = check_preconditions(cluster, write)
    if current is None:
        assert refused is not None
        return refused
    return _compute_update(cluster, current, write)


def _compute_update(cluster: RegistryCluster, current: AnyObject, write: Write) -> DryRun | Refused:
    """Return what an update or a patch would store in place of the current object, or the error."""
    new: AnyObject | Refused
    warnings: tuple[str, ...] = ()
    if write.patch is not None:
        new, warnings = _apply_client_patch(cluster, current, write.patch)
    elif write.verb == "update":
        new = replace_object(cluster, current, to_json(write.object, cluster.calendar))
    else:
        new = _apply_field_patch(current, write)
    if (write.manager or write.patch is not None) and not isinstance(new, Refused):
        new = update_managers(new, current, write, cluster.calendar, cluster.now)
    if isinstance(new, Refused):
        return new
    if new == current:
        return DryRun(current, False, warnings)
    # A patch's result can grant rights that the write's own object doesn't show.
    refused = check_write_access(cluster, replace(write, object=new)) if write.requester else None
    prepared = refused or _admit_update(cluster, current, new, write)
    if isinstance(prepared, Refused):
        return prepared
    if prepared is not new and prepared == current:
        return DryRun(current, False, warnings)
    if not write.fields:
        warnings += collect_warnings(prepared, cluster.store, cluster.calendar, current)
    return DryRun(prepared, True, warnings)


def _apply_field_patch(current: AnyObject, write: Write) -> AnyObject:
    """Return an object with the patch of one of the cluster's own components applied."""
    new = current
    for path in write.fields:
        new = set_path(new, path, get_path(write.object, path))
    return keep_client_status(current, new) if write.require_version is None else new


def _apply_client_patch(
    cluster: RegistryCluster, current: AnyObject, patch: Patch
) -> tuple[AnyObject | Refused, tuple[str, ...]]:
    """Return an object with a client's patch or PUT applied, or the error, and the warnings."""
    if patch.subresource not in WHOLE_OBJECT_SUBRESOURCES:
        return check_version(current, patch.body) or patch_subresource(cluster, current, patch), ()
    merged = (
        _check_put(current, patch)
        or check_typed_patch(kind_of(current), patch)
        or merge_patch(cluster, current, patch)
    )
    if isinstance(merged, Refused):
        return merged, ()
    content, warnings = merged
    if patch.subresource:
        replacement = replace(patch, type="replace", body=content)
        return patch_subresource(cluster, current, replacement), warnings
    new = replace_object(cluster, current, content)
    if not isinstance(new, Refused) and patch.type != "apply":
        new = with_sent_managers(new, content, cluster.calendar)
    return new, warnings


def _check_put(current: AnyObject, patch: Patch) -> Refused | None:
    """Return the error if a PUT is for an object with another UID, or lacks a required resourceVersion."""
    if patch.type != "replace":
        return None
    sent_metadata = metadata_of(patch.body)
    meta, info = current.metadata, KINDS[kind_of(current)]
    if sent_metadata.get("uid") and sent_metadata["uid"] != meta.uid:
        reason = f"Precondition failed: UID in precondition: {sent_metadata['uid']}, UID in object meta: {meta.uid}"
        return conflict(info.qualified_plural, meta.name, reason)
    is_required = (info.is_custom or info.kind in VERSION_REQUIRED) and not patch.subresource
    if is_required and not sent_metadata.get("resourceVersion"):
        _, text = invalid_value("metadata.resourceVersion", 0, "must be specified for an update")
        return invalid(info.qualified_plural, meta.name, text)
    return None


def _admit_update(
    cluster: RegistryCluster, current: AnyObject, new: AnyObject, write: Write
) -> AnyObject | Refused:
    """Run admission on an update. Return the object to store, or the error."""
    # A pod got all its defaults when it was created, so a binding skips mutation.
    is_binding = isinstance(new, Pod) and NODE_NAME_FIELD in write.fields
    if not is_binding and getattr(new, "spec", None) != getattr(current, "spec", None):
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
    if _only_small_fields(write.fields):
        return new
    return lab_quota.check_object_size(new) or new


@lru_cache(maxsize=WRITTEN_FIELDS_MAX)
def _only_small_fields(fields: tuple[str, ...]) -> bool:
    return bool(fields) and all(path.startswith(SMALL_FIELDS) for path in fields)


def _increments_generation(current: AnyObject, new: AnyObject, write: Write) -> bool:
    """Return whether a change increments the generation (PrepareForUpdate in each kind's strategy)."""
    if isinstance(new, EndpointSlice):
        return replace(new, metadata=current.metadata) != current
    if isinstance(new, Pod) and NODE_NAME_FIELD in write.fields:
        return False
    # A Deployment's annotations count, because they are copied to its ReplicaSets.
    annotations_count = isinstance(new, Deployment) and not write.fields
    if annotations_count and new.metadata.annotations != current.metadata.annotations:
        return True
    return getattr(new, "spec", None) != getattr(current, "spec", None)


def _is_deletion_blocked(obj: AnyObject) -> bool:
    """Return whether a terminating object is still waiting for finalizers or its kubelet."""
    has_spec_finalizers = isinstance(obj, Namespace) and bool(obj.spec.finalizers)
    meta = obj.metadata
    # A grace period of zero means that the kubelet has finished, or that the deletion was forced.
    in_grace_period = kind_of(obj) == "Pod" and meta.deletion_grace_period_seconds != 0
    return has_spec_finalizers or bool(meta.finalizers) or in_grace_period
