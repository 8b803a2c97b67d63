"""Subresources that show or change one part of an object.

An update to the main resource leaves the status unchanged, and an update to the status leaves the rest
unchanged, so controllers and users can't undo each other's work. `scale` is a small separate object that is the
same for every scalable kind. `ephemeralcontainers` is the only way to add a container to a running pod, and
`resize` changes its containers' resources. `finalize` releases a namespace without deleting what remains in it.
"""

from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from simulation.kernel.records import Json
from simulation.kube.api.patches.json_patch import apply_json_patch, apply_merge_patch
from simulation.kube.api.patches.patcher import REJECTED
from simulation.kube.api.printing.common import selector_to_string
from simulation.kube.api.registry.binding import BINDING, bind_pod
from simulation.kube.api.registry.catalog import subresources_of
from simulation.kube.api.registry.certificates import decide_request
from simulation.kube.api.registry.cluster import RegistryCluster
from simulation.kube.api.registry.manifests import decode_manifest, replace_object
from simulation.kube.api.registry.resize import resize_pod
from simulation.kube.api.registry.scale import Scale, replicas_patch, scale_of
from simulation.kube.api.schema.strict import prune_unknown_fields, strict_errors
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.validation.ephemeral_containers import (
    STATIC_POD_ERROR,
    validate_ephemeral_update,
)
from simulation.kube.limits import INT32_MAX
from simulation.kube.objects.config import Namespace, Unsimulated
from simulation.kube.objects.field_errors import ErrorList, invalid_value
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import MIRROR_ANNOTATION
from simulation.kube.store.writes import Patch, Refused, invalid

SCALE, STATUS, EPHEMERAL, RESIZE = "scale", "status", "ephemeralcontainers", "resize"
APPROVAL, FINALIZE = "approval", "finalize"
VIEWS = (APPROVAL, EPHEMERAL, FINALIZE, RESIZE, SCALE, STATUS)
RESOURCE_NOT_FOUND = Refused(404, "NotFound", "the server could not find the requested resource")
"""The API server's response for a path that it doesn't serve."""


def subresource_view(obj: AnyObject, name: str) -> AnyObject | Refused:
    """Return a subresource of an object."""
    if name not in VIEWS or name not in subresources_of(KINDS[kind_of(obj)]):
        return RESOURCE_NOT_FOUND
    if name != SCALE:
        return obj
    scale = scale_of(obj)
    return RESOURCE_NOT_FOUND if scale is None else _scale_object(obj.metadata, scale)


def _scale_object(meta: ObjectMeta, scale: Scale) -> Unsimulated:
    status: Json = {"replicas": scale.current}
    if (selector := scale.selector) is not None:
        status["selector"] = selector if isinstance(selector, str) else selector_to_string(selector)
    identity = ObjectMeta(
        name=meta.name,
        namespace=meta.namespace,
        uid=meta.uid,
        creation_timestamp=meta.creation_timestamp,
        resource_version=meta.resource_version,
    )
    rest = {"spec": {"replicas": scale.desired}, "status": status}
    return Unsimulated(identity, "autoscaling/v1", rest, "Scale")


def patch_subresource(
    cluster: RegistryCluster, live: AnyObject, patch: Patch
) -> AnyObject | Refused:
    """Return an object with a patch applied to one of its subresources, or the error.

    Except for a scale or a binding, the patch has been merged already, and its body is the whole manifest.
    Whatever it changes outside the subresource is ignored.
    """
    name = patch.subresource
    if isinstance(live, Pod) and name == BINDING:
        return bind_pod(cluster, live, patch)
    view = subresource_view(live, name)
    if isinstance(view, Refused):
        return view
    before = to_json(view, cluster.calendar)
    if name == SCALE:
        return _set_replicas(cluster, live, before, patch)
    kind = kind_of(live)
    if strict_errors(kind, patch.body):
        return decode_manifest(cluster, kind, patch.body, live)
    # This also fills in the defaults from a custom kind's schema.
    content = prune_unknown_fields(kind, patch.body)
    if isinstance(live, Pod) and name != STATUS:
        change = resize_pod if name == RESIZE else _set_ephemeral_containers
        return change(cluster, live, before, content)
    if isinstance(live, Namespace) and name == FINALIZE:
        finalizers = (content.get("spec") or {}).get("finalizers") or ()
        finalizers = tuple(finalizer for finalizer in finalizers if finalizer)
        return replace(live, spec=replace(live.spec, finalizers=finalizers))
    if isinstance(live, Unsimulated) and name == APPROVAL:
        return decide_request(cluster, live, content)
    return _set_status(cluster, live, before, content)


def _invalid(kind: str, name: str, errors: ErrorList) -> Refused:
    return replace(invalid(kind, name, *(text for _, text in errors)), causes=tuple(errors))


def _set_ephemeral_containers(
    cluster: RegistryCluster, pod: Pod, before: Json, content: Json
) -> AnyObject | Refused:
    if MIRROR_ANNOTATION in pod.metadata.annotations:
        return invalid("Pod", pod.metadata.name, STATIC_POD_ERROR)
    containers = (content.get("spec") or {}).get("ephemeralContainers") or []
    desired = decode_manifest(
        cluster,
        "Pod",
        {**before, "spec": {**before["spec"], "ephemeralContainers": containers}},
        pod,
    )
    if not isinstance(desired, Pod):
        return desired
    new = replace(pod, spec=replace(pod.spec, ephemeral_containers=desired.spec.ephemeral or UNSET))
    errors = validate_ephemeral_update(before, to_json(new, cluster.calendar))
    return _invalid("Pod", pod.metadata.name, errors) if errors else new


def _set_replicas(
    cluster: RegistryCluster, live: AnyObject, scale: Json, patch: Patch
) -> AnyObject | Refused:
    try:
        # A Scale has no lists, so a strategic merge and a plain one are the same.
        merge = apply_json_patch if patch.type == "json" else apply_merge_patch
        content = patch.body if patch.type == "replace" else merge(scale, patch.body)
        replicas = (content.get("spec") or {}).get("replicas")
    except AttributeError, TypeError, ValueError:
        return Refused(422, "Invalid", REJECTED)
    replicas = 0 if replicas is None else replicas
    if type(replicas) is not int or replicas > INT32_MAX:
        text = (
            'Scale in version "v1" cannot be handled as a Scale: json: cannot unmarshal '
            f"{'string' if isinstance(replicas, str) else 'value'} into Go struct field "
            "ScaleSpec.spec.replicas of type int32"
        )
        return Refused(400, "BadRequest", text)
    if replicas < 0:
        error = invalid_value("spec.replicas", replicas, "must be greater than or equal to 0")
        return _invalid("Scale.autoscaling", live.metadata.name, [error])
    scaled = apply_merge_patch(to_json(live, cluster.calendar), replicas_patch(live, replicas).body)
    return replace_object(cluster, live, scaled)


def _set_status(
    cluster: RegistryCluster, live: AnyObject, before: Json, content: Json
) -> AnyObject | Refused:
    kind, status = kind_of(live), content.get("status") or {}
    if status == (before.get("status") or {}):
        return live
    desired: Any = decode_manifest(cluster, kind, {**before, "status": status}, live)
    if isinstance(desired, Refused):
        return desired
    if isinstance(live, Unsimulated):
        validate = KINDS[kind].changed
        errors = validate(before, {**before, "status": status}) if validate else []
        if errors:
            return _invalid(kind, live.metadata.name, errors)
        return replace(live, rest={**live.rest, "status": status})
    # JSON has only whole seconds, so fields that didn't change keep their stored values.
    round_tripped: Any = decode_manifest(cluster, kind, before, live)
    if isinstance(round_tripped, Refused):
        return round_tripped
    untyped: Any = live
    names = getattr(untyped.status, "__struct_fields__", ())
    if not names:
        return replace(untyped, status=desired.status)
    changes = {
        name: getattr(desired.status, name)
        for name in names
        if getattr(desired.status, name) != getattr(round_tripped.status, name)
    }
    return replace(untyped, status=replace(untyped.status, **changes))
