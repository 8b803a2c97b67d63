"""The `status`, `scale`, `ephemeralcontainers` and `resize` subresources.

An update to the main resource leaves the status unchanged, and an update to the status leaves the rest
unchanged, so controllers and users can't undo each other's work. `scale` is a small separate object that is the
same for every scalable kind. `ephemeralcontainers` is the only way to add a container to a running pod, and
`resize` changes its containers' resources.
"""

from typing import Any

import msgspec
from msgspec import UNSET

from simulation.kube.api.manifests.codec import to_json
from simulation.kube.api.manifests.ephemeral_checks import ON_STATIC, refused_changes
from simulation.kube.api.manifests.validation import without_unknown
from simulation.kube.api.patches import merging
from simulation.kube.api.patches.json_patches import json_merge, json_patch
from simulation.kube.api.printing.common import bare_selector
from simulation.kube.api.resizing import resized
from simulation.kube.api.scaling import scale_of
from simulation.kube.api.updating import received
from simulation.kube.cluster import Cluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import MIRROR
from simulation.kube.store.writes import Patch, Refused, invalid

replace = msgspec.structs.replace
Json = dict[str, Any]

SCALE, STATUS, EPHEMERAL, RESIZE = "scale", "status", "ephemeralcontainers", "resize"
DECIDED_UPON = ("CertificateSigningRequest",)
"""Kinds that are kept as they were written, and whose status somebody writes for the first time."""
NO_SUCH_PART = Refused(404, "NotFound", "the server could not find the requested resource")
"""What an API server answers to a path that it does not serve."""
REJECTED = "The request is invalid: the server rejected our request due to an error in our request"


def part_of(obj: AnyObject, name: str) -> AnyObject | Refused:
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
        status["selector"] = bare_selector(scale.selector)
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


def patched_part(cluster: Cluster, live: AnyObject, patch: Patch) -> AnyObject | Refused:
    """Return an object with a patch applied to one of its subresources, or the error."""
    shown = part_of(live, patch.subresource)
    if isinstance(shown, Refused):
        return shown
    if patch.subresource == SCALE:
        return _rescaled(cluster, live, to_json(shown, cluster.calendar), patch)
    if isinstance(live, Pod) and patch.subresource == EPHEMERAL:
        return _joined(cluster, live, patch)
    if isinstance(live, Pod) and patch.subresource == RESIZE:
        return resized(cluster, live, patch)
    return _reported(cluster, live, patch)


def _joined(cluster: Cluster, pod: Pod, patch: Patch) -> AnyObject | Refused:
    """Return a pod with the ephemeral containers that a patch adds; the rest of it is passed over."""
    if MIRROR in pod.metadata.annotations:
        return invalid("Pod", pod.metadata.name, ON_STATIC)
    before = to_json(pod, cluster.calendar)
    content = merging.merged("Pod", before, patch)
    if isinstance(content, Refused):
        return content
    listed = (without_unknown("Pod", content).get("spec") or {}).get("ephemeralContainers") or []
    wanted = received(
        cluster, "Pod", {**before, "spec": {**before["spec"], "ephemeralContainers": listed}}, pod
    )
    if not isinstance(wanted, Pod):
        return wanted
    new = replace(pod, spec=replace(pod.spec, ephemeral_containers=wanted.spec.ephemeral or UNSET))
    found = refused_changes(before, to_json(new, cluster.calendar))
    return invalid("Pod", pod.metadata.name, *(text for _, text in found)) if found else new


def _rescaled(cluster: Cluster, live: AnyObject, scale: Json, patch: Patch) -> AnyObject | Refused:
    try:
        # A Scale has no lists, so a strategic merge and a plain one are the same.
        merge = json_patch if patch.type == "json" else json_merge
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


def _reported(cluster: Cluster, live: AnyObject, patch: Patch) -> AnyObject | Refused:
    """Return an object with another status: what a patch says of the rest of it is passed over."""
    kind, before = kind_of(live), to_json(live, cluster.calendar)
    content = merging.merged(kind, before, patch)
    if isinstance(content, Refused):
        return content
    status = without_unknown(kind, content).get("status") or {}
    wanted: Any = received(cluster, kind, {**before, "status": status}, live)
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
    again: Any = received(cluster, kind, before, live)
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
