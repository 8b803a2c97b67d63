"""Write helpers for claims and volumes, which both the scheduler and a controller update."""

from typing import Any

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.writes import Write


def with_annotations(obj: Any, notes: dict[str, str]) -> Any:
    """Return an object with more annotations."""
    meta = obj.metadata
    return replace(obj, metadata=replace(meta, annotations={**meta.annotations, **notes}))


def conditional_patch(obj: AnyObject, because: Reason, *fields: str) -> Write:
    """Return a patch for a claim or a volume that applies only if the object is unchanged."""
    meta = obj.metadata
    # Scheduler and controller may choose the same volume at the same time.
    return Write(
        "patch",
        obj,
        because,
        fields,
        require_uid=meta.uid,
        require_version=meta.resource_version,
    )
