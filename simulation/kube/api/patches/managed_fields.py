"""Field ownership (managedFields) for server-side apply.

An update gives its manager the fields that it changes. An apply gives its manager every field in the manifest,
changed or not, and removes the fields that the manifest has dropped. Changing another manager's field is a
conflict unless the apply is forced. Follows merge/update.go in sigs.k8s.io/structured-merge-diff.
"""

from typing import TYPE_CHECKING, Any

from msgspec import UNSET
from msgspec.json import encode
from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.kube.api.patches.field_sets import (
    NON_LEAF,
    FieldPath,
    field_values,
    format_field_path,
    from_fields_v1,
    remove_fields,
    specified_fields,
    to_fields_v1,
)
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.meta import Manager
from simulation.kube.store.writes import Patch, Refused, Write

if TYPE_CHECKING:
    from simulation.kernel.calendar import Calendar
    from simulation.kernel.units import Instant

Managers = tuple[Manager, ...]

APPLY, UPDATE = "Apply", "Update"
ALLOCATED = frozenset(
    (
        *("clusterIP", "clusterIPs", "healthCheckNodePort", "ipFamilies", "ipFamilyPolicy"),
        *("nodePort", "serviceAccount"),
    )
)
"""What the API server fills in after it has noted who set the rest."""
ALWAYS_THERE = frozenset(
    (
        *("containers", "jobTemplate", "metadata", "resources", "scaleTargetRef", "spec"),
        *("strategy", "template", "updateStrategy"),
    )
)
"""Fields that are printed even if nothing is in them, so that nobody is the first to set them."""

EARLIER, NOTE = "kubectl-client-side-apply", "kubectl-last-applied"
"""`kubectl apply` before it was told --server-side, and who keeps its note from then on."""
LAST_APPLIED = ("f:metadata", "f:annotations", "f:kubectl.kubernetes.io/last-applied-configuration")


def managers_of(obj: AnyObject | None) -> Managers:
    """Return who set something of an object, as far as that is noted."""
    found = UNSET if obj is None else obj.metadata.managers
    return () if found is UNSET else found


def is_patched(patch: Patch) -> bool:
    """Return whether a patch might read or change managedFields."""
    return patch.type in ("json", "merge", "strategic") and b"managedFields" in encode(patch.body)


def update_managers(
    new: AnyObject,
    old: AnyObject | None,
    write: Write,
    calendar: "Calendar",
    now: "Instant",
) -> AnyObject:
    """Return an object with its field managers updated for a client's write."""
    patch = write.patch
    is_apply = patch is not None and patch.type == "apply"
    name = patch.manager if patch is not None and is_apply else write.manager
    if not name:
        return new
    touched, gone = _changes(old, new, calendar)
    part = (patch.subresource if patch is not None else "") or write.part
    me = Manager(name, APPLY if is_apply else UPDATE, new.api_version, now, {}, part)
    before = _taken_over(managers_of(old), name) if is_apply and not part else managers_of(old)
    lost = set(touched) | gone
    left = {_who(each): _losing(each, lost) for each in before}
    mine = next((each for each in before if _who(each) == _who(me)), me)
    had = set(from_fields_v1(mine.fields))
    if patch is not None and is_apply:
        wanted = specified_fields(kind_of(new), patch.body)
    else:
        wanted = (had | {path for path, value in touched.items() if _is_set(path, value)}) - gone
    left[_who(me)] = mine if wanted == had else replace(me, fields=to_fields_v1(wanted))
    found = tuple(each for each in left.values() if each.fields)
    return replace(new, metadata=replace(new.metadata, managers=found or UNSET))


def _changes(
    old: AnyObject | None, new: AnyObject, calendar: "Calendar"
) -> tuple[dict[FieldPath, Any], set[FieldPath]]:
    """Return the fields that are new or other ones, and those that are gone."""
    kind = kind_of(new)
    before = {} if old is None else field_values(kind, to_json(old, calendar))
    after = field_values(kind, to_json(new, calendar))
    touched = {
        path: value for path, value in after.items() if path not in before or before[path] != value
    }
    return touched, before.keys() - after.keys()


def _is_set(path: FieldPath, value: Any) -> bool:
    name = path[-1].removeprefix("f:")
    if (name, value) == ("serviceAccountName", "default"):
        return False
    return name not in ALLOCATED and (value is not NON_LEAF or name not in ALWAYS_THERE)


def _who(each: Manager) -> tuple[str, str, str]:
    return each.name, each.operation, each.subresource


def _losing(each: Manager, lost: set[FieldPath]) -> Manager:
    had = set(from_fields_v1(each.fields))
    return replace(each, fields=to_fields_v1(had - lost)) if had & lost else each


def _taken_over(managers: Managers, name: str) -> Managers:
    """Transfer the fields that client-side `kubectl apply` set to the server-side manager."""
    earlier = next((each for each in managers if each.name == EARLIER), None)
    if earlier is None:
        return managers
    others = [each for each in managers if each is not earlier]
    mine = next((each for each in others if _who(each) == (name, APPLY, "")), None)
    had = set(from_fields_v1(earlier.fields)) | set(
        from_fields_v1(mine.fields) if mine is not None else ()
    )
    note = replace(earlier, name=NOTE, operation=APPLY, fields=to_fields_v1({LAST_APPLIED}))
    taken = replace(earlier, name=name, operation=APPLY, fields=to_fields_v1(had - {LAST_APPLIED}))
    return (*(each for each in others if each is not mine), note, taken)


def prune_unapplied(live: AnyObject, content: Json, patch: Patch) -> Json:
    """Return the content without the fields that this manager no longer applies and no other manager owns."""
    managers, kind = _taken_over(managers_of(live), patch.manager), kind_of(live)
    mine = {
        path
        for each in managers
        if each.name == patch.manager
        for path in from_fields_v1(each.fields)
    }
    theirs = {
        path
        for each in managers
        if each.name != patch.manager
        for path in from_fields_v1(each.fields)
    }
    gone = mine - specified_fields(kind, patch.body) - theirs
    # What is around a field that stays has to stay, too.
    around: set[FieldPath] = set()
    for path in theirs | specified_fields(kind, patch.body):
        while path and (path := path[:-1]) not in around:
            around.add(path)
    return remove_fields(kind, content, gone - around) if gone else content


def check_conflicts(
    old: AnyObject, new: AnyObject, patch: Patch | None, calendar: "Calendar"
) -> Refused | None:
    """Return the conflict error if an apply would change another manager's fields, or None."""
    if patch is None or patch.force or not patch.manager:
        return None
    touched = _changes(old, new, calendar)[0].keys() & specified_fields(kind_of(new), patch.body)
    found = []
    had = managers_of(old)
    # Only an apply of the whole object takes over from kubectl's earlier ones.
    had = had if patch.subresource else _taken_over(had, patch.manager)
    for each in sorted(had, key=_who):
        if _who(each) != (patch.manager, APPLY, patch.subresource):
            both = sorted(map(format_field_path, touched & set(from_fields_v1(each.fields))))
            found += [(_told(each), both)] if both else []
    count = sum(len(both) for _, both in found)
    if not count:
        return None
    if count == 1:
        text = f"1 conflict: conflict with {found[0][0]}: {found[0][1][0]}"
    else:
        listed = "\n".join("\n- ".join([f"conflicts with {who}:", *both]) for who, both in found)
        text = f"{count} conflicts: {listed}"
    return Refused(409, "Conflict", f"Apply failed with {text}")


def _told(each: Manager) -> str:
    part = f' with subresource "{each.subresource}"' if each.subresource else ""
    return f'"{each.name}"{part}' + (
        f" using {each.api_version}" if each.operation == UPDATE else ""
    )


def _age(each: Manager) -> tuple[str, int, str]:
    return each.operation, each.at // SECOND, each.name


def expose_managed_fields(obj: AnyObject, calendar: "Calendar") -> AnyObject:
    """Return an object whose JSON includes metadata.managedFields."""
    listed = [
        {
            "apiVersion": each.api_version,
            "fieldsType": "FieldsV1",
            "fieldsV1": each.fields,
            "manager": each.name,
            "operation": each.operation,
            **({"subresource": each.subresource} if each.subresource else {}),
            "time": calendar.rfc3339(each.at),
        }
        for each in sorted(managers_of(obj), key=_age)
    ]
    if not listed:
        return obj
    rest = {**obj.metadata.rest, "managedFields": listed}
    return replace(obj, metadata=replace(obj.metadata, rest=rest))
