"""Pod control events.

Records an event on the owner when a controller creates or deletes a pod or a Job. Follows RealPodControl in
pkg/controller/controller_utils.go. The ReplicaSet and DaemonSet controllers use its wording and others
don't. The CronJob controller reports on its Jobs in the same way.
"""

from simulation.kube.api.admission.namespace_lifecycle import is_namespace_terminating
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.store.writes import Committed, Refused, Result, Write

SPEAKERS = {
    info.kind.lower(): info.component or f"{info.kind.lower()}-controller"
    for info in KINDS.values()
    if "Pod" in info.owns or "Job" in info.owns
}
"""Controller to the component that its events name."""
DONE = {
    ("create", "Pod"): ("SuccessfulCreate", "Created pod: "),
    ("delete", "Pod"): ("SuccessfulDelete", "Deleted pod: "),
    ("create", "Job"): ("SuccessfulCreate", "Created job "),
    ("delete", "Job"): ("SuccessfulDelete", "Deleted job "),
}
FAILED = {
    ("create", "Pod"): ("FailedCreate", "Error creating: "),
    ("delete", "Pod"): ("FailedDelete", "Error deleting: "),
    ("create", "Job"): ("FailedCreate", "Error creating job: "),
    ("delete", "Job"): ("FailedDelete", "Deleted job: "),
}
FORBIDDEN = 403
STATEFUL = "statefulset"
GONE = "NotFound"


def record_write_result(cluster: CoreCluster, by: str, write: Write, result: Result) -> str:
    """Record an event for a pod or Job write. Return the error message if it was refused."""
    made, source = write.object, SPEAKERS.get(by)
    what = write.verb, kind_of(made)
    if source is None or what not in DONE:
        return ""
    owner = _owner(cluster, made)
    if isinstance(result, Committed):
        # The controller's copy of a pod that it has just adopted has no owner yet.
        owner = owner or _owner(cluster, result.object)
        if owner is not None:
            reason, text = DONE[what]
            told = _as_statefulset(owner, write) + "successful" if by == STATEFUL else ""
            told = told or text + result.object.metadata.name
            cluster.events.add(cluster.now, source, "", owner, "Normal", reason, told)
        return ""
    if not isinstance(result, Refused) or result.reason == GONE or is_namespace_terminating(result):
        return ""
    if owner is not None:
        reason, text = FAILED[what]
        told = text + result.message
        if by == STATEFUL:
            told = f"{_as_statefulset(owner, write)}failed error: {result.message}"
        cluster.events.add(cluster.now, source, "", owner, "Warning", reason, told)
        if result.code == FORBIDDEN:
            reference = made.metadata.owner_references[0]
            cluster.story("quota-refused", f"{reference.kind}/{reference.name}", (), text=told)
    return result.message


def _as_statefulset(owner: AnyObject, write: Write) -> str:
    """Begin a message as the StatefulSet controller does, which knows the names of its pods."""
    return f"{write.verb} Pod {write.object.metadata.name} in StatefulSet {owner.metadata.name} "


def _owner(cluster: CoreCluster, made: AnyObject) -> AnyObject | None:
    for each in made.metadata.owner_references:
        if each.controller:
            return cluster.store.get(each.kind, f"{made.metadata.namespace}/{each.name}")
    return None
