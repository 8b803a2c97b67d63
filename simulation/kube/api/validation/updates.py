"""Update validation: rejects changes to immutable fields.

Follows the ValidateUpdate functions in pkg/apis/*/validation. Both versions are API JSON with defaults applied,
so an omitted field equals its default.
"""

from collections.abc import Callable
from typing import Any

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.schema.known_fields import struct_fields
from simulation.kube.api.validation import service_updates
from simulation.kube.api.validation.go_values import as_go_value, format_diff
from simulation.kube.objects.field_errors import ErrorList, GoStruct, forbidden, invalid_value
from simulation.kube.objects.kinds import KINDS
from simulation.kube.rules.volumes import COMMON_FIELDS

IMMUTABLE = "field is immutable"
POD_TEXT = (
    "pod updates may not change fields other than `spec.containers[*].image`,"
    "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions "
    "to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it "
    "was previously negative)"
)
STATEFULSET_TEXT = (
    "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', "
    "'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and "
    "'minReadySeconds' are forbidden"
)
CLAIM_TEXT = (
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for "
    "bound claims"
)
STATEFULSET_FREE = (
    "replicas",
    "ordinals",
    "template",
    "updateStrategy",
    "revisionHistoryLimit",
    "persistentVolumeClaimRetentionPolicy",
    "minReadySeconds",
)
JOB_FIXED = (
    "completions",
    "selector",
    "template",
    "podFailurePolicy",
    "backoffLimitPerIndex",
    "completionMode",
    "successPolicy",
    "managedBy",
)


def prepare_for_update(kind: str, old: Json, new: Json) -> Json:
    """Return an updated object as its kind's strategy prepares it (PrepareForUpdate)."""
    if kind == "Namespace":
        # What holds it is changed by the subresource `finalize` alone (registry/core/namespace).
        return {**new, "spec": old.get("spec") or {}}
    return service_updates.prepare_service_update(old, new) if kind == "Service" else new


def validate_update(kind: str, old: Json, new: Json) -> ErrorList:
    """Return an error for each forbidden change to an object."""
    if old == new:
        return []
    found = _finalizers(old.get("metadata") or {}, new.get("metadata") or {})
    check, info = _CHECKS.get(kind), KINDS.get(kind)
    if check is not None:
        return found + check(old, new)
    if info is None:
        return found
    found += info.changed(old, new) if info.changed is not None else []
    return found + [each for field in info.fixed for each in _kept(field, old, new)]


def validate_selector_update(kind: str, old: Json, new: Json) -> ErrorList:
    """Validate a change of selector. This check can run before defaulting."""
    if kind == "StatefulSet" and _selector(old, new):
        return [forbidden("spec", STATEFULSET_TEXT)]
    return _selector(old, new) if _CHECKS.get(kind) is _selector else []


def _finalizers(old: Json, new: Json) -> ErrorList:
    """What is being deleted may lose what holds it, and gets nothing new that does."""
    had = set(old.get("finalizers") or ())
    added = [each for each in new.get("finalizers") or () if each not in had]
    if not added or not old.get("deletionTimestamp"):
        return []
    listed = ", ".join(f'"{each}"' for each in added)
    text = "no new finalizers can be added if the object is being deleted, found new finalizers "
    return [forbidden("metadata.finalizers", f"{text}[]string{{{listed}}}")]


FOR_GOOD = "may not change once set"


def _spec(content: Json) -> Json:
    return content.get("spec") or {}


def _without(content: Json, *names: str) -> Json:
    return {name: value for name, value in content.items() if name not in names}


def _fixed(path: str, old: Json, new: Json, *names: str) -> ErrorList:
    return [
        invalid_value(f"{path}.{name}".lstrip("."), new.get(name), IMMUTABLE)
        for name in names
        if old.get(name) != new.get(name)
    ]


def _kept(field: str, old: Json, new: Json) -> ErrorList:
    path, _, name = field.rpartition(".")
    before, after = ((each.get(path) or {}) if path else each for each in (old, new))
    return _fixed(path, before, after, name)


def _selector(old: Json, new: Json) -> ErrorList:
    return _fixed("spec", _spec(old), _spec(new), "selector")


def _statefulset(old: Json, new: Json) -> ErrorList:
    before, after = (_without(_spec(each), *STATEFULSET_FREE) for each in (old, new))
    return [] if before == after else [forbidden("spec", STATEFULSET_TEXT)]


def _job(old: Json, new: Json) -> ErrorList:
    before, after = _spec(old), _spec(new)
    elastic = after.get("completionMode") == "Indexed" and after.get("completions") == after.get(
        "parallelism"
    )
    names = [name for name in JOB_FIXED if not (name == "completions" and elastic)]
    types = struct_fields()["JobSpec"]
    return [
        invalid_value(f"spec.{name}", as_go_value(types[name], after.get(name)), IMMUTABLE)
        for name in names
        if before.get(name) != after.get(name)
    ]


def _service(old: Json, new: Json) -> ErrorList:
    before, after = _spec(old), _spec(new)
    had, wanted = before.get("clusterIP"), after.get("clusterIP")
    types, found = (before.get("type"), after.get("type")), []
    if "ExternalName" not in types and had and wanted not in (None, "", had):
        found.append(invalid_value("spec.clusterIPs[0]", [wanted], FOR_GOOD))
    balancer = after.get("loadBalancerClass")
    if types == ("LoadBalancer", "LoadBalancer") and before.get("loadBalancerClass") != balancer:
        found.append(invalid_value("spec.loadBalancerClass", balancer, FOR_GOOD))
    return found


def _pod(old: Json, new: Json) -> ErrorList:
    before, after = _spec(old), _spec(new)
    for field in ("containers", "initContainers"):
        if len(before.get(field) or ()) != len(after.get(field) or ()):
            return [forbidden(f"spec.{field}", "pod updates may not add or remove containers")]
    found = _deadline(before.get("activeDeadlineSeconds"), after.get("activeDeadlineSeconds"))
    had, wanted = before.get("tolerations") or [], after.get("tolerations") or []
    kept = [_without(each, "tolerationSeconds") for each in wanted]
    if any(_without(each, "tolerationSeconds") not in kept for each in had):
        text = "existing toleration can not be modified except its tolerationSeconds"
        found.append(forbidden("spec.tolerations", text))
    if _pod_fixed(before) != _pod_fixed(after):
        diff = format_diff("PodSpec", _pod_fixed(before), _pod_fixed(after))
        found.append(forbidden("spec", f"{POD_TEXT}\n{diff}"))
    return found


def _deadline(had: int | None, wanted: int | None) -> ErrorList:
    """A pod's time may be set and shortened, and never be made longer."""
    if had is None or (wanted is not None and wanted <= had):
        return []
    text = "must be less than or equal to previous value"
    if wanted is None:
        text = "must not update from a positive integer to nil value"
    return [invalid_value("spec.activeDeadlineSeconds", wanted, text)]


def _pod_fixed(spec: Json) -> Json:
    """Return a pod's spec without what may be changed."""
    fixed = _without(spec, "tolerations", "activeDeadlineSeconds", "schedulingGates")
    for field in ("containers", "initContainers"):
        fixed[field] = [
            _without(each, "image", "imagePullPolicy") for each in spec.get(field) or ()
        ]
    if spec.get("schedulingGates"):
        fixed = _without(fixed, "nodeSelector", "affinity")
    return fixed


def _config(old: Json, new: Json) -> ErrorList:
    if not old.get("immutable"):
        return []
    text = "field is immutable when `immutable` is set"
    names = ("immutable", "data", "binaryData")
    return [forbidden(name, text) for name in names if old.get(name) != new.get(name)]


def _secret(old: Json, new: Json) -> ErrorList:
    return _fixed("", old, new, "type") + _config(old, new)


def _claim(old: Json, new: Json) -> ErrorList:
    before, after = _spec(old), _spec(new)
    # A class or a volume may be given to a claim that has none yet.
    free = [name for name in ("storageClassName", "volumeName") if not before.get(name)]
    is_bound = (old.get("status") or {}).get("phase") == "Bound"
    free += ["resources", "volumeAttributesClassName"] if is_bound else []
    if _without(before, *free) != _without(after, *free):
        diff = format_diff(
            "PersistentVolumeClaimSpec", _without(before, *free), _without(after, *free)
        )
        return [forbidden("spec", f"{CLAIM_TEXT}\n{diff}")]
    has, wants = (_storage_of(each) for each in (before, after))
    if wants >= has:
        return []
    path = "spec.resources.requests.storage"
    return [forbidden(path, "field can not be less than status.capacity")]


def _storage_of(spec: Json) -> Any:
    asked = (spec.get("resources") or {}).get("requests") or {}
    return quantities.parse_quantity(asked.get("storage") or 0)


def _volume(old: Json, new: Json) -> ErrorList:
    before, after = _spec(old), _spec(new)
    found: ErrorList = []
    if _source(before) != _source(after):
        path = "spec.persistentvolumesource"
        diff = format_diff("PersistentVolumeSpec", _source(before), _source(after))
        found.append(forbidden(path, f"{path} is immutable after creation\n{diff}"))
    return found + _fixed("", before, after, "volumeMode")


def _source(spec: Json) -> Json:
    """Return where a volume lies; an empty text means the same as none."""
    return {
        name: {key: value for key, value in each.items() if value != ""}
        for name, each in spec.items()
        if name not in COMMON_FIELDS and isinstance(each, dict)
    }


def _quota(old: Json, new: Json) -> ErrorList:
    return _fixed("spec", _spec(old), _spec(new), "scopes")


def _storage_class(old: Json, new: Json) -> ErrorList:
    found: ErrorList = [
        forbidden(name, f"updates to {name} are forbidden.")
        for name in ("parameters", "provisioner", "reclaimPolicy")
        if old.get(name) != new.get(name)
    ]
    return found + _fixed("", old, new, "volumeBindingMode")


def _priority_class(old: Json, new: Json) -> ErrorList:
    found: ErrorList = []
    if old.get("value") != new.get("value"):
        found.append(forbidden("value", "may not be changed in an update."))
    return found + _fixed("", old, new, "preemptionPolicy")


def _binding(old: Json, new: Json) -> ErrorList:
    if old.get("roleRef") == new.get("roleRef"):
        return []
    role = new.get("roleRef") or {}
    wanted = GoStruct(APIGroup=role.get("apiGroup"), Kind=role.get("kind"), Name=role.get("name"))
    return [invalid_value("roleRef", wanted, "cannot change roleRef")]


def _ingress_class(old: Json, new: Json) -> ErrorList:
    return _fixed("spec", _spec(old), _spec(new), "controller")


def _endpoint_slice(old: Json, new: Json) -> ErrorList:
    return _fixed("", old, new, "addressType")


def _service_range(old: Json, new: Json) -> ErrorList:
    before, after = (_spec(each).get("cidrs") or () for each in (old, new))
    return [
        invalid_value(f"spec.cidrs[{number}]", one, IMMUTABLE)
        for number, (other, one) in enumerate(zip(before, after, strict=False))
        if one != other
    ]


def _definition(old: Json, new: Json) -> ErrorList:
    before, after = _spec(old), _spec(new)
    called, renamed = (each.get("names") or {} for each in (before, after))
    found = _fixed("spec", before, after, "group", "scope")
    return found + _fixed("spec.names", called, renamed, "plural", "kind")


_CHECKS: dict[str, Callable[[Json, Json], ErrorList]] = {
    "ClusterRoleBinding": _binding,
    "ConfigMap": _config,
    "CustomResourceDefinition": _definition,
    "DaemonSet": _selector,
    "Deployment": _selector,
    "EndpointSlice": _endpoint_slice,
    "IngressClass": _ingress_class,
    "Job": _job,
    "PersistentVolume": _volume,
    "PersistentVolumeClaim": _claim,
    "Pod": _pod,
    "PriorityClass": _priority_class,
    "ReplicaSet": _selector,
    "ResourceQuota": _quota,
    "RoleBinding": _binding,
    "Secret": _secret,
    "Service": _service,
    "ServiceCIDR": _service_range,
    "StatefulSet": _statefulset,
    "StorageClass": _storage_class,
}
