"""State of an in-place pod resize.

KEP-1287 distinguishes three sets of resources: desired by the pod, allocated by the node and actually given
to the containers. They differ only while a resize is pending or in progress. Otherwise nothing is stored.
"""

from simulation.kernel.records import Record
from simulation.kube.objects.pod import ResourceRequirements

ResourcesByContainer = dict[str, ResourceRequirements]
"""By the container's name."""
PENDING, IN_PROGRESS = "PodResizePending", "PodResizeInProgress"
CONDITIONS = (PENDING, IN_PROGRESS)


class Resize(Record):
    """A resize that waits or is under way."""

    allocated: ResourcesByContainer
    """What the node has set aside."""
    actual: ResourcesByContainer
    """What the containers have."""
    pending: str = ""
    """Why the node does not give what is asked for: "Deferred", "Infeasible", or nothing."""
    message: str = ""
    asked: int = 0
    """The generation of the pod that waits."""
    begun: int = 0
    """The generation of the pod that is being brought about; 0 if none is."""
    error: str = ""
    """Why that does not succeed."""


def resize_conditions(resize: Resize) -> list[tuple[str, str, str, int]]:
    """Return a pod's resize conditions as (type, reason, message, generation)."""
    found = []
    if resize.pending:
        found.append((PENDING, resize.pending, resize.message, resize.asked))
    if resize.begun:
        found.append((IN_PROGRESS, "Error" if resize.error else "", resize.error, resize.begun))
    return found
