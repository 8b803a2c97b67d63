"""Follows a pod's owner references to its workload."""

from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.meta import OwnerReference
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import ReplicaSet
from simulation.kube.store.store import Store

CONTROLLER_KINDS = {
    "Deployment": (),
    "StatefulSet": (),
    "DaemonSet": (),
    "CronJob": (),
    "ReplicationController": (),
    "Job": ("CronJob",),
    "ReplicaSet": ("Deployment",),
    "Pod": ("DaemonSet", "Job", "ReplicaSet", "ReplicationController", "StatefulSet"),
}
"""Each workload kind, and the kinds whose controllers manage it."""


def controller_of(store: Store, obj: AnyObject) -> AnyObject | None:
    """Return the workload that manages an object, if there is one and it still exists."""
    for owner in obj.metadata.owner_references:
        if owner.controller and owner.kind in CONTROLLER_KINDS.get(kind_of(obj), ()):
            parent = store.get(owner.kind, f"{obj.metadata.namespace}/{owner.name}")
            return parent if parent is not None and parent.metadata.uid == owner.uid else None
    return None


def top_level_of(store: Store, obj: AnyObject) -> AnyObject:
    """Return the top-level workload that an object belongs to, which may be the object itself."""
    controller = controller_of(store, obj)
    return obj if controller is None else top_level_of(store, controller)


def workload_of(store: Store, pod: Pod) -> OwnerReference | None:
    """Return the controller of a pod's ReplicaSet, or else the pod's own controller."""
    owner = next((each for each in pod.metadata.owner_references if each.controller), None)
    if owner is None or owner.kind != "ReplicaSet":
        return owner
    replica_set = store.get(ReplicaSet, f"{pod.metadata.namespace}/{owner.name}")
    references = replica_set.metadata.owner_references if replica_set is not None else ()
    return next((each for each in references if each.controller), owner)
