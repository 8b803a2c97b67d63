"""Field ownership (managedFields) for server-side apply.

An update gives its manager the fields that it changes. An apply gives its manager every field in the manifest,
changed or not, and removes the fields that the manifest has dropped. Changing another manager's field is a
conflict unless the apply is forced. Follows merge/update.go in sigs.k8s.io/structured-merge-diff.
"""

from typing import TYPE_CHECKING, Any

from msgspec import UNSET, DecodeError
from msgspec.json import decode, encode
from msgspec.structs import replace

from simulation.formats.jsonpath import compact_json
from simulation.formats.limits import MANIFEST_DEPTH_MAX
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.kube.api.patches.field_sets import (
    NON_LEAF,
    FieldPath,
    field_values,
    format_field_path,
    from_fields_v1,
    is_fields_v1,
    remove_fields,
    specified_fields,
    to_fields_v1,
)
from simulation.kube.api.patches.json_patch import apply_merge_patch
from simulation.kube.api.schema.sizes import charge_for_size
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.meta import ManagedFieldsEntry
from simulation.kube.store.writes import Patch, Refused, StatusCause, StatusDetails, Write

if TYPE_CHECKING:
    from simulation.kernel.calendar import Calendar
    from simulation.kernel.units import Instant

Managers = tuple[ManagedFieldsEntry, ...]

APPLY, UPDATE = "Apply", "Update"
SERVER_ALLOCATED = frozenset(
    (
        *("clusterIP", "clusterIPs", "healthCheckNodePort", "ipFamilies", "ipFamilyPolicy"),
        *("nodePort", "serviceAccount"),
    )
)
"""Fields that the API server fills in after it records ownership, so no manager owns them."""
ALWAYS_PRESENT = frozenset(
    (
        *("containers", "jobTemplate", "metadata", "resources", "scaleTargetRef", "spec"),
        *("status", "strategy", "template", "updateStrategy"),
    )
)
"""Fields that are serialized even when empty, so no update counts as creating them."""

CLIENT_SIDE, ANNOTATION_OWNER = "kubectl-client-side-apply", "kubectl-last-applied"
"""The manager of client-side `kubectl apply`, and the one that keeps its annotation after a migration."""
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
LAST_APPLIED_PATH = ("f:metadata", "f:annotations", f"f:{LAST_APPLIED}")


def managers_of(obj: AnyObject) -> Managers:
    """Return an object's field managers."""
    managers = obj.metadata.managers
    return () if managers is UNSET else managers


def tracks_managers(obj: AnyObject) -> bool:
    """Return whether anyone's write to the object itself, rather than to a subresource, is on record."""
    return any(not each.subresource for each in managers_of(obj))


def _with_managers(obj: AnyObject, managers: Managers) -> AnyObject:
    return replace(obj, metadata=replace(obj.metadata, managers=managers or UNSET))


def touches_managed_fields(patch: Patch) -> bool:
    """Return whether a patch might read or change managedFields."""
    return patch.type in ("json", "merge", "strategic") and b"managedFields" in encode(patch.body)


def with_sent_managers(obj: AnyObject, content: Json, calendar: Calendar) -> AnyObject:
    """Return an object with the managedFields of a client's update. Missing or malformed ones are ignored."""
    entries = content["metadata"].get("managedFields")
    if entries in ([], [{}]):
        return _with_managers(obj, ())
    if not isinstance(entries, list):
        return obj
    try:
        sent_managers = tuple(_parse_manager(each, calendar) for each in entries)
    except ValueError:
        return obj
    # JSON only has whole seconds, so entries that come back unchanged keep their precise times.
    stored_managers = [replace(each, at=each.at // SECOND * SECOND) for each in managers_of(obj)]
    if sorted(sent_managers, key=_manager_id) == sorted(stored_managers, key=_manager_id):
        return obj
    return _with_managers(obj, sent_managers)


def _parse_manager(entry: Any, calendar: Calendar) -> ManagedFieldsEntry:
    """Return an entry of managedFields. Raise ValueError if it's malformed."""
    if not isinstance(entry, dict) or not is_fields_v1(entry.get("fieldsV1")):
        raise ValueError("fieldsV1 is malformed")
    names = ("manager", "operation", "apiVersion", "time", "subresource")
    name, operation, version, time, subresource = (str(entry.get(each) or "") for each in names)
    if operation not in (APPLY, UPDATE) or not version:
        raise ValueError("operation or apiVersion is missing")
    at = calendar.instant_of(time) if time else 0
    return ManagedFieldsEntry(name, operation, version, at, entry["fieldsV1"], subresource)


def update_managers(
    new: AnyObject,
    old: AnyObject | None,
    write: Write,
    calendar: Calendar,
    now: Instant,
) -> AnyObject | Refused:
    """Return an object with its field managers updated for a client's write, or an apply's conflicts."""
    patch = write.patch
    apply_patch = patch if patch is not None and patch.type == "apply" else None
    name = write.manager if apply_patch is None else apply_patch.manager
    if not name:
        return new
    kind = kind_of(new)
    subresource = (patch.subresource if patch is not None else "") or write.part
    before = {} if old is None else field_values(kind, to_json(old, calendar), subresource)
    after = field_values(kind, to_json(new, calendar), subresource)
    changed = {path for path, value in after.items() if path not in before or before[path] != value}
    removed = before.keys() - after.keys()
    manager = ManagedFieldsEntry(
        name, UPDATE if apply_patch is None else APPLY, new.api_version, now, {}, subresource
    )
    managers = managers_of(new)
    if apply_patch is not None and old is not None:
        managers = _managers_before_apply(old, apply_patch, before, now)
    existing = next(
        (each for each in managers if _manager_id(each) == _manager_id(manager)), manager
    )
    old_fields = set(from_fields_v1(existing.fields))
    if apply_patch is None:
        set_by_client = {path for path in changed if _is_set_by_client(kind, path, after[path])}
        new_fields = (old_fields | set_by_client) - removed
    else:
        new_fields = specified_fields(kind, apply_patch.body, subresource)
        contested_fields = (changed | removed) & new_fields
        if old is not None and _is_kubectl(apply_patch):
            changed.discard(LAST_APPLIED_PATH)
            contested_fields -= _last_applied_fields(old, before)
        if not apply_patch.force and (
            refused := _check_conflicts(managers, manager, contested_fields)
        ):
            return refused
    managers_by_id = {
        _manager_id(each): _without_fields(each, changed | removed) for each in managers
    }
    is_same = new_fields == old_fields and not changed & new_fields
    managers_by_id[_manager_id(manager)] = (
        existing if is_same else replace(manager, fields=to_fields_v1(new_fields))
    )
    return _with_managers(new, tuple(each for each in managers_by_id.values() if each.fields))


def _is_set_by_client(kind: str, path: FieldPath, value: Any) -> bool:
    """Return whether a field that an update changed was set by its client, and not by the server."""
    name = path[-1].removeprefix("f:")
    if KINDS[kind].definition and path[0] != "f:metadata":
        return True
    if (name, value) == ("serviceAccountName", "default") or path[:2] == ("f:spec", "f:finalizers"):
        return False
    return name not in SERVER_ALLOCATED and (value is not NON_LEAF or name not in ALWAYS_PRESENT)


def _manager_id(manager: ManagedFieldsEntry) -> tuple[str, str, str]:
    return manager.name, manager.operation, manager.subresource


def _without_fields(manager: ManagedFieldsEntry, removed: set[FieldPath]) -> ManagedFieldsEntry:
    owned_fields = set(from_fields_v1(manager.fields))
    return (
        replace(manager, fields=to_fields_v1(owned_fields - removed))
        if owned_fields & removed
        else manager
    )


def _managers_before_apply(
    live: AnyObject, patch: Patch, values: dict[FieldPath, Any], now: Instant
) -> Managers:
    """Return the managers that an apply starts from. A placeholder gets an untracked object's fields.

    A lab's first objects have no managers. For kubectl, they behave as if it had applied them itself.
    """
    managers = managers_of(live)
    if tracks_managers(live) or patch.subresource or _is_kubectl(patch):
        return _migrate_client_side(managers, patch)
    paths = {
        path for path, value in values.items() if _is_set_by_client(kind_of(live), path, value)
    }
    paths.difference_update(*(from_fields_v1(each.fields) for each in managers))
    return (
        *managers,
        ManagedFieldsEntry(
            "before-first-apply", UPDATE, live.api_version, now, to_fields_v1(paths)
        ),
    )


def _migrate_client_side(managers: Managers, patch: Patch) -> Managers:
    """Transfer the fields of client-side `kubectl apply` to the server-side manager, if a patch asks for it."""
    client_side = next((each for each in managers if each.name == CLIENT_SIDE), None)
    if client_side is None or not patch.migrate or patch.subresource:
        return managers
    others = [each for each in managers if each is not client_side]
    server_side = next(
        (each for each in others if _manager_id(each) == (patch.manager, APPLY, "")), None
    )
    owned = {
        *from_fields_v1(client_side.fields),
        *from_fields_v1(server_side.fields if server_side else {}),
    }
    annotation = to_fields_v1({LAST_APPLIED_PATH})
    fields = to_fields_v1(owned - {LAST_APPLIED_PATH})
    return (
        *(each for each in others if each is not server_side),
        replace(client_side, name=ANNOTATION_OWNER, operation=APPLY, fields=annotation),
        replace(client_side, name=patch.manager, operation=APPLY, fields=fields),
    )


def _is_kubectl(patch: Patch) -> bool:
    """Return whether an apply has kubectl's default manager, which may follow a client-side apply."""
    return patch.manager == "kubectl" and not patch.subresource


def _last_applied_fields(live: AnyObject, values: dict[FieldPath, Any]) -> set[FieldPath]:
    """Return the fields that still have the values that client-side `kubectl apply` gave them."""
    try:
        last = decode(live.metadata.annotations.get(LAST_APPLIED, "{}"), type=dict)
    except DecodeError, RecursionError:
        return set()
    if charge_for_size(last) > MANIFEST_DEPTH_MAX:
        return set()
    applied = field_values(kind_of(live), last)
    return {path for path, value in applied.items() if values.get(path) == value}


def finish_apply(live: AnyObject, merged: Json, patch: Patch) -> Json:
    """Return a merged manifest without the fields that its manager no longer applies and nobody else owns.

    For kubectl, this also keeps the last-applied annotation current, so that users can go back to it.
    """
    kind, manager_id = kind_of(live), (patch.manager, APPLY, patch.subresource)
    previously_applied: set[FieldPath] = set()
    kept_fields = specified_fields(kind, patch.body, patch.subresource)
    for each in _migrate_client_side(managers_of(live), patch):
        if _manager_id(each) == manager_id:
            previously_applied.update(from_fields_v1(each.fields))
        else:
            kept_fields.update(from_fields_v1(each.fields))
    removed = _with_parents(previously_applied) - _with_parents(kept_fields)
    # Most controllers aren't recorded as managers, so the parts in which they set fields have to stay.
    removed = {path for path in removed if len(path) > 2 or not _is_shared(merged, path)}
    merged = remove_fields(kind, merged, removed) if removed else merged
    if not _is_kubectl(patch) or LAST_APPLIED not in live.metadata.annotations:
        return merged
    if LAST_APPLIED_PATH in specified_fields(kind, patch.body):
        return merged
    annotations = {LAST_APPLIED: f"{compact_json(patch.body)}\n"}
    annotated: Json = apply_merge_patch(merged, {"metadata": {"annotations": annotations}})
    return annotated


def _with_parents(paths: set[FieldPath]) -> set[FieldPath]:
    result = set(paths)
    for path in paths:
        while (path := path[:-1]) and path not in result:
            result.add(path)
    return result


def _is_shared(content: Json, path: FieldPath) -> bool:
    """Return whether a path is a whole section, such as the spec, or a collection in the metadata."""
    if len(path) == 1:
        return isinstance(content.get(path[0].removeprefix("f:")), dict)
    return path[0] == "f:metadata" and path[1] != "f:generateName"


def _check_conflicts(
    managers: Managers, manager: ManagedFieldsEntry, changed: set[FieldPath]
) -> Refused | None:
    """Return the conflict error if other managers own any of the fields that an apply changes."""
    conflicts = {
        _describe_manager(each): sorted(map(format_field_path, owned))
        for each in sorted(managers, key=_manager_id)
        if _manager_id(each) != _manager_id(manager)
        and (owned := changed & set(from_fields_v1(each.fields)))
    }
    causes = tuple(
        StatusCause("FieldManagerConflict", f"conflict with {owner}", path)
        for owner, paths in conflicts.items()
        for path in paths
    )
    if not causes:
        return None
    if len(causes) == 1:
        text = f"1 conflict: {causes[0].message}: {causes[0].field}"
    else:
        lists = (
            "\n- ".join([f"conflicts with {owner}:", *paths]) for owner, paths in conflicts.items()
        )
        text = f"{len(causes)} conflicts: " + "\n".join(lists)
    details = StatusDetails(causes=causes)
    return Refused(409, "Conflict", f"Apply failed with {text}", details=details)


def _describe_manager(manager: ManagedFieldsEntry) -> str:
    text = f'"{manager.name}"'
    if manager.subresource:
        text += f' with subresource "{manager.subresource}"'
    if manager.operation == UPDATE:
        text += f" using {manager.api_version}"
    return text


def _sort_key(manager: ManagedFieldsEntry) -> tuple[str, int, str]:
    return manager.operation, manager.at // SECOND, manager.name


def expose_managed_fields(obj: AnyObject, calendar: Calendar) -> AnyObject:
    """Return an object whose JSON includes metadata.managedFields."""
    entries = [
        {
            "apiVersion": each.api_version,
            "fieldsType": "FieldsV1",
            "fieldsV1": each.fields,
            "manager": each.name,
            "operation": each.operation,
            **({"subresource": each.subresource} if each.subresource else {}),
            "time": calendar.rfc3339(each.at),
        }
        for each in sorted(managers_of(obj), key=_sort_key)
    ]
    if not entries:
        return obj
    rest = {**obj.metadata.rest, "managedFields": entries}
    return replace(obj, metadata=replace(obj.metadata, rest=rest))
