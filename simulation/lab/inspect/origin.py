"""Objects that outside tools manage: Helm releases, and custom resources with what they own."""

from simulation.kernel.budget import charge_each
from simulation.kernel.records import Json
from simulation.kube.objects.kinds import KINDS, AnyObject, key_of, kind_of
from simulation.kube.world import World
from simulation.lab.limits import SUBJECTS_SHOWN_MAX

RELEASE_ANNOTATION = "meta.helm.sh/release-name"


def describe_origin(world: World, obj: AnyObject) -> Json:
    """Return an object's Helm release, the custom resource that owns it, and what it owns if it is one."""
    found: Json = {"release": obj.metadata.annotations.get(RELEASE_ANNOTATION, "")}
    for owner in obj.metadata.owner_references:
        if _is_custom(owner.kind):
            prefix = f"{obj.metadata.namespace}/" if KINDS[owner.kind].namespaced else ""
            found["owner"] = {"kind": owner.kind, "key": prefix + owner.name}
    if _is_custom(kind_of(obj)):
        owned = [
            {"kind": kind, "key": key_of(each)}
            for kind in sorted(KINDS)
            for each in charge_each(world.store.list(kind), 1)
            if any(owner.uid == obj.metadata.uid for owner in each.metadata.owner_references)
        ]
        found["owned"] = owned[:SUBJECTS_SHOWN_MAX]
        found["more"] = max(0, len(owned) - SUBJECTS_SHOWN_MAX)
    return found


def _is_custom(kind: str) -> bool:
    return kind in KINDS and kind not in KINDS.own
