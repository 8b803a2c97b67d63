"""Manifest pipeline: turns a client's manifest, patch or replacement into an object.

Every client write takes this path: strict decoding, defaulting, validation and immutability checks. kubectl,
the page, lessons and autoscalers therefore all get the same errors.
"""

from typing import Any

from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kube.api.admission.mutation import check_preemption_policy, mutate_object
from simulation.kube.api.admission.namespace_lifecycle import check_namespace
from simulation.kube.api.admission.storage import check_claim_resize
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.patches import managed_fields, patcher
from simulation.kube.api.registry.cluster import RegistryCluster
from simulation.kube.api.schema.sizes import charge_for_size
from simulation.kube.api.schema.strict import prune_unknown_fields, strict_errors
from simulation.kube.api.serialization.codec import DecodeError, from_json, to_json
from simulation.kube.api.serialization.conversion import (
    convert_to_version,
    is_served,
    restore_stored_fields,
    to_storage_version,
)
from simulation.kube.api.serialization.field_validation import (
    drop_unknown_fields,
    is_unknown_field,
    strict_decoding_error,
)
from simulation.kube.api.serialization.string_data import merge_string_data
from simulation.kube.api.validation.ephemeral_containers import forbid_ephemeral_on_create
from simulation.kube.api.validation.objects import (
    drop_existing_errors,
    validate_object,
)
from simulation.kube.api.validation.updates import (
    prepare_for_update,
    validate_selector_update,
    validate_update,
)
from simulation.kube.api.validation.waivers import waivable, waive_rules
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.field_errors import ErrorList, invalid_value
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.node import Node, Taint
from simulation.kube.store import writes
from simulation.kube.store.writes import Patch, Refused

CHANGEABLE = ("labels", "annotations", "finalizers", "owner_references")
"""What a client may change of an object's metadata."""


def decode_manifest(
    cluster: RegistryCluster, kind: str, content: Json, live: AnyObject | None = None
) -> AnyObject | Refused:
    """Return a manifest's object with defaults applied, or the error.

    live: the object that it replaces.
    """
    charge_for_size(content, per_value=10, bytes_per_unit=10)
    version = str(content.get("apiVersion") or KINDS[kind].version).rpartition("/")[2]
    content = to_storage_version(content)
    handled = f'{kind} in version "{version}" cannot be handled as a {kind}: '
    stored = None if live is None else to_json(live, cluster.calendar)
    wrong = strict_errors(kind, content, stored)
    if wrong:
        typed = (each[1] for each in wrong if not is_unknown_field(each))
        return _bad_request(handled + next(typed, strict_decoding_error(wrong)), wrong)
    content = merge_string_data(kind, content)
    if KINDS[kind].definition:
        # Its schema may have defaults.
        content = prune_unknown_fields(kind, content)
    if stored is not None:
        content = prepare_for_update(kind, stored, content)
    with waive_rules(cluster.is_replaying_old_engine()):
        bad = validate_object(kind, content)
    if stored is None:
        bad += forbid_ephemeral_on_create(kind, content)
    elif bad:
        bad = drop_existing_errors(kind, bad, content, stored)
    if bad and stored is not None:
        # Both are told, as there: that it does not match the template, and that it cannot be changed.
        bad += validate_selector_update(kind, stored, content)
    if bad:
        return _without_namespace(cluster, kind, content) or _invalid(kind, content, bad)
    try:
        return with_defaults(from_json(content, cluster.calendar))
    except DecodeError as malformed:
        text = f"{malformed.path}: {malformed.text}"
        return _bad_request(handled + text, [(malformed.path, malformed.text)])


def decode_new_object(cluster: RegistryCluster, kind: str, content: Json) -> AnyObject | Refused:
    """Return the object that a client wants to create, without the fields that only the server sets."""
    # A Node registers itself with its status.
    if kind != "Node":
        content = without_status(kind, content)
    obj = decode_manifest(cluster, kind, content)
    if isinstance(obj, Refused):
        return obj
    # Controllers skip this check, so that a stored workload's pods are still replaced.
    with waive_rules(cluster.is_replaying_old_engine()):
        if wrong := waivable(check_preemption_policy(obj, cluster.store)):
            return Refused(403, "Forbidden", wrong[0][1], tuple(wrong))
    kept = ("name", "generate_name", "namespace", *CHANGEABLE)
    return replace(obj, metadata=ObjectMeta(**{name: getattr(obj.metadata, name) for name in kept}))


def without_status(kind: str, content: Json) -> Json:
    """Return a manifest without its status, unless that is an ordinary field of its kind."""
    if kind in KINDS and KINDS[kind].has_plain_status:
        return content
    return {key: value for key, value in content.items() if key != "status"}


def merge_patch(
    cluster: RegistryCluster, live: AnyObject, patch: Patch
) -> tuple[Json, tuple[str, ...]] | Refused:
    """Return the manifest that a patch or a PUT asks for and its warnings, or the error."""
    kind = kind_of(live)
    is_exposed = managed_fields.is_patched(patch)
    shown = managed_fields.expose_managed_fields(live, cluster.calendar) if is_exposed else live
    before = to_json(shown, cluster.calendar)
    if patch.api_version:
        content = _patch_in_version(kind, before, patch)
    else:
        content = patcher.apply_patch(kind, before, patch)
    if isinstance(content, Refused):
        return content
    warnings: tuple[str, ...] = ()
    if not patch.strict:
        content, warnings = drop_unknown_fields(kind, content, patch.warn)
    if patch.type == "apply" and patch.manager:
        content = managed_fields.finish_apply(live, content, patch)
    return _another(live, content) or (content, warnings)


def _patch_in_version(kind: str, stored: Json, patch: Patch) -> Json | Refused:
    """Apply a patch to another version of an object, and return the result in the stored version."""
    shown = convert_to_version(stored, patch.api_version)
    # The field tables only describe the stored version, so the caller checks for unknown fields.
    content = patcher.apply_patch(kind, shown, replace(patch, strict=False))
    if isinstance(content, Refused):
        return content
    return to_storage_version(
        restore_stored_fields({**content, "apiVersion": patch.api_version}, stored)
    )


def replace_object(cluster: RegistryCluster, live: AnyObject, content: Json) -> AnyObject | Refused:
    """Return an object with its content replaced, or the error.

    Server-managed fields are kept: the status, the UID and the metadata timestamps.
    """
    kind, before = kind_of(live), to_json(live, cluster.calendar)
    content = to_storage_version(content)
    refused = _another(live, content)
    if refused is not None:
        return refused
    content = without_status(kind, content)
    if "status" in before and "status" not in without_status(kind, before):
        content["status"] = before["status"]
    wanted = decode_manifest(cluster, kind, content, live)
    if isinstance(wanted, Refused):
        return wanted
    new = _carried_over(live, wanted)
    if new == live:
        return live
    # As there, admission runs first: a pod without tolerations has the usual two before it is compared.
    new = mutate_object(new, cluster.store, cluster.settings, cluster.dice)
    fixed = validate_update(kind, before, to_json(new, cluster.calendar))
    if fixed:
        return _invalid(kind, content, fixed)
    forbidden = check_claim_resize(live, new, cluster.store)
    return Refused(403, "Forbidden", forbidden) if forbidden else new


def _carried_over(live: AnyObject, wanted: AnyObject) -> AnyObject:
    """Return the live object with what a client may change taken from another."""
    given = {name: getattr(wanted.metadata, name) for name in CHANGEABLE}
    changes: dict[str, Any] = {"metadata": replace(live.metadata, **given)}
    for name in live.__struct_fields__:
        if name not in ("metadata", "status", "api_version", "actual_kind"):
            changes[name] = getattr(wanted, name)
    new = replace(live, **changes)
    if isinstance(new, Node) and isinstance(live, Node):
        taints = tuple(_as_noted(each, live.spec.taints) for each in new.spec.taints)
        return replace(new, spec=replace(new.spec, taints=taints))
    return new


def _as_noted(taint: Taint, noted: tuple[Taint, ...]) -> Taint:
    """Return a taint with the instant that the store knows: JSON only has whole seconds."""
    same = (each for each in noted if (each.key, each.effect) == (taint.key, taint.effect))
    old = next(same, None)
    if old is None or old.value != taint.value or taint.time_added is None:
        return taint
    return old


def _another(live: AnyObject, content: Json) -> Refused | None:
    """Return why a content is not about the object that it was sent to, or None."""
    kind, version = kind_of(live), content.get("apiVersion")
    if content.get("kind") != kind or not is_served(kind, str(version)):
        text = (
            f"the API version in the data ({version}) does not match the expected API version "
            f"({live.api_version})"
        )
        return _bad_request(text, [("apiVersion", text)])
    given, meta = metadata_of(content), live.metadata
    refused = check_identity(given, meta.name, meta.namespace)
    if refused is not None:
        return refused
    if given.get("uid") and given["uid"] != meta.uid:
        return _invalid(
            kind, content, [invalid_value("metadata.uid", given["uid"], "field is immutable")]
        )
    return check_version(live, content)


def metadata_of(content: Any) -> Json:
    """Return the metadata of a body that hasn't been checked yet. It's empty if it's missing or malformed."""
    given = content.get("metadata") if isinstance(content, dict) else None
    return given if isinstance(given, dict) else {}


def check_identity(given: Json, name: str, namespace: str) -> Refused | None:
    """Return the error if metadata names another object than the URL. An empty name or namespace matches any."""
    if name and given.get("name") != name:
        text = (
            f"the name of the object ({given['name']}) does not match the name on the URL ({name})"
            if given.get("name")
            else f"the name of the object ({name} based on URL) was undeterminable: name must be provided"
        )
        return _bad_request(text, [("metadata.name", text)])
    if namespace and given.get("namespace") and given["namespace"] != namespace:
        text = (
            "the namespace of the provided object does not match the namespace sent on the request"
        )
        return _bad_request(text, [("metadata.namespace", text)])
    return None


def check_version(live: AnyObject, content: Any) -> Refused | None:
    """Return a conflict if a body has a resourceVersion that isn't the live object's."""
    version, meta = metadata_of(content).get("resourceVersion"), live.metadata
    if version and str(version) not in ("0", str(meta.resource_version)):
        return writes.conflict(KINDS[kind_of(live)].full, meta.name)
    return None


def _bad_request(message: str, causes: ErrorList) -> Refused:
    return Refused(400, "BadRequest", message, tuple(causes))


def _invalid(kind: str, content: Json, found: ErrorList) -> Refused:
    name = str(metadata_of(content).get("name") or "")
    found = list(dict.fromkeys(found))
    refused = writes.invalid(kind, name, *(text for _, text in found))
    # The editor shows each cause on one line, so only the message keeps a diff.
    return replace(refused, causes=tuple((path, text.partition("\n")[0]) for path, text in found))


def _without_namespace(cluster: RegistryCluster, kind: str, content: Json) -> Refused | None:
    """Return why an object has no namespace to live in: that is found before its own faults.

    One without faults is sent, and told so when it arrives.
    """
    meta = content.get("metadata") or {}
    named = ObjectMeta(name=str(meta.get("name") or ""), namespace=str(meta.get("namespace") or ""))
    return check_namespace(cluster, Unsimulated(named, actual_kind=kind))
