"""The `scale` subresource: the replica count of any scalable kind.

Clients don't need to know the workload's kind: `kubectl scale` and autoscalers read `scale_of(obj)` and send
`replicas_patch(replicas)`.
"""

from typing import Any

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.meta import LabelSelector, as_selector
from simulation.kube.store.writes import Patch, Write


class Scale(Record):
    """What the subresource says of an object."""

    wanted: int
    """spec.replicas"""
    current: int
    """status.replicas: how many pods its controller has counted."""
    selector: LabelSelector | None
    """Which pods those are."""


def scale_of(obj: AnyObject) -> Scale | None:
    """Return how many pods an object asks for, or None if its kind cannot be scaled."""
    if not KINDS[kind_of(obj)].scalable:
        return None
    whole: Any = obj
    return Scale(whole.spec.replicas, whole.status.replicas, as_selector(whole.spec.selector))


def replicas_patch(replicas: int) -> Patch:
    """Return a patch that sets only the replica count."""
    return Patch("merge", {"spec": {"replicas": replicas}})


def scale_write(obj: AnyObject, replicas: int, because: Reason) -> Write:
    """Return the write that an autoscaler sends to change the replica count."""
    assert scale_of(obj) is not None, f"a {kind_of(obj)} has no number of pods"
    return Write(
        "patch", obj, because, require_uid=obj.metadata.uid, patch=replicas_patch(replicas)
    )
