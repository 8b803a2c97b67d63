"""The `status`, `scale`, `ephemeralcontainers` and `resize` subresources.

An update to the main resource leaves the status unchanged, and an update to the status leaves the rest
unchanged, so controllers and users can't undo each other's work. `scale` is a small separate object that is the
same for every scalable kind. `ephemeralcontainers` is the only way to add a container to a running pod, and
`resize` changes its containers' resources.
"""

from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kube.api.patches import patcher
from simulation.kube.api.patches.json_patch import apply_json_patch, apply_merge_patch
from simulation.kube.api.printing.common import selector_to_string
from simulation.kube.api.registry.cluster import RegistryCluster
from simulation.kube.api.registry.manifests import decode_manifest
from simulation.kube.api.registry.resize import resize_pod
from simulation.kube.api.registry.scale import scale_of
from simulation.kube.api.schema.strict import prune_unknown_fields
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.validation.ephemeral_containers import (
    STATIC_POD_ERROR,
    validate_ephemeral_update,
)
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import MIRROR_ANNOTATION
from simulation.kube.store.writes import Patch, Refused, invalid

SCALE, STATUS, EPHEMERAL, RESIZE = "scale", "status", "ephemeralcontainers", "resize"
DECIDED_UPON = ("CertificateSigningRequest",)
"""Kinds that are kept as they were written, and whose status somebody writes for the first time."""
NO_SUCH_PART = Refused(404, "NotFound", "the server could not find the requested resource")
"""What an API server answers to a path that it does not serve."""
REJECTED = "The request is invalid: the server rejected our request due to an error in our request"


def subresource_view(obj: AnyObject, name: str) -> AnyObject | Refused:
    """Return a subresource of an object."""
    if name == STATUS and _has_status(obj):
        return obj
    if name in (EPHEMERAL, RESIZE) and isinstance(obj, Pod):
        return obj
    scale = scale_of(obj) if name == SCALE else None
    if scale is None:
        return NO_SUCH_PART
    status: Json = {"replicas": scale.current}
    if scale.selector is not None:
        status["selector"] = selector_to_string(scale.selector)
    meta = obj.metadata
    kept = replace(
        meta, labels={}, annotations={}, owner_references=(), finalizers=(), generation=0
    )
    rest = {"spec": {"replicas": scale.wanted}, "status": status}
    return Unsimulated(kept, "autoscaling/v1", rest, "Scale")


def _has_status(obj: AnyObject) -> bool:
    if isinstance(obj, Unsimulated):
        custom = KINDS.defined.get(obj.actual_kind)
        if custom is not None and STATUS in (custom.definition.get("subresources") or ()):
            return True
        return "status" in obj.rest or obj.actual_kind in DECIDED_UPON
    return hasattr(obj, "status")


def patch_subresource(
    cluster: RegistryCluster, live: AnyObject, patch: Patch
) -> AnyObject | Refused:
    """Return an object with a patch applied to one of its subresources, or the error."""
    shown = subresource_view(live, patch.subresource)
    if isinstance(shown, Refused):
        return shown
    if patch.subresource == SCALE:
        return _rescaled(cluster, live, to_json(shown, cluster.calendar), patch)
    if isinstance(live, Pod) and patch.subresource == EPHEMERAL:
        return _joined(cluster, live, patch)
    if isinstance(live, Pod) and patch.subresource == RESIZE:
        return resize_pod(cluster, live, patch)
    return _reported(cluster, live, patch)


def _joined(cluster: RegistryCluster, pod: Pod, patch: Patch) -> AnyObject | Refused:
    """Return a pod with the ephemeral containers that a patch adds; the rest of it is passed over."""
    if MIRROR_ANNOTATION in pod.metadata.annotations:
        return invalid("Pod", pod.metadata.name, STATIC_POD_ERROR)
    before = to_json(pod, cluster.calendar)
    content = patcher.apply_patch("Pod", before, patch)
    if isinstance(content, Refused):
        return content
    listed = (prune_unknown_fields("Pod", content).get("spec") or {}).get(
        "ephemeralContainers"
    ) or []
    wanted = decode_manifest(
        cluster, "Pod", {**before, "spec": {**before["spec"], "ephemeralContainers": listed}}, pod
    )
    if not isinstance(wanted, Pod):
        return wanted
    new = replace(pod, spec=replace(pod.spec, ephemeral_containers=wanted.spec.ephemeral or UNSET))
    found = validate_ephemeral_update(before, to_json(new, cluster.calendar))
    return invalid("Pod", pod.metadata.name, *(text for _, text in found)) if found else new


def _rescaled(
    cluster: RegistryCluster, live: AnyObject, scale: Json, patch: Patch
) -> AnyObject | Refused:
    try:
        # A Scale has no lists, so a strategic merge and a plain one are the same.
        merge = apply_json_patch if patch.type == "json" else apply_merge_patch
        wanted = (merge(scale, patch.body).get("spec") or {}).get("replicas") or 0
    except (AttributeError, TypeError, ValueError) as problem:
        return Refused(422, "Invalid", f"{REJECTED}: {problem}")
    if not isinstance(wanted, int) or isinstance(wanted, bool):
        text = (
            'Scale in version "v1" cannot be handled as a Scale: json: cannot unmarshal '
            f"{'string' if isinstance(wanted, str) else 'value'} into Go struct field "
            "ScaleSpec.spec.replicas of type int32"
        )
        return Refused(400, "BadRequest", text)
    if wanted < 0:
        text = f"spec.replicas: Invalid value: {wanted}: must be greater than or equal to 0"
        return invalid("Scale", live.metadata.name, text)
    whole: Any = live
    return replace(whole, spec=replace(whole.spec, replicas=wanted))


def _reported(cluster: RegistryCluster, live: AnyObject, patch: Patch) -> AnyObject | Refused:
    """Return an object with another status: what a patch says of the rest of it is passed over."""
    kind, before = kind_of(live), to_json(live, cluster.calendar)
    content = patcher.apply_patch(kind, before, patch)
    if isinstance(content, Refused):
        return content
    status = prune_unknown_fields(kind, content).get("status") or {}
    wanted: Any = decode_manifest(cluster, kind, {**before, "status": status}, live)
    if isinstance(wanted, Refused):
        return wanted
    whole: Any = live
    if isinstance(live, Unsimulated):
        custom = KINDS.defined.get(kind)
        found = (
            custom.changed(before, {**before, "status": status})
            if custom and custom.changed
            else []
        )
        if found:
            return invalid(kind, live.metadata.name, *(text for _, text in found))
        return replace(live, rest={**live.rest, "status": status})
    # JSON has whole seconds only: what was not changed stays as precise as it is.
    again: Any = decode_manifest(cluster, kind, before, live)
    if isinstance(again, Refused):
        return again
    names = whole.status.__struct_fields__ if hasattr(whole.status, "__struct_fields__") else ()
    if not names:
        return replace(whole, status=wanted.status)
    changes = {
        name: getattr(wanted.status, name)
        for name in names
        if getattr(wanted.status, name) != getattr(again.status, name)
    }
    return replace(whole, status=replace(whole.status, **changes))
