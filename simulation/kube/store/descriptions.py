"""Looks up the description of a pod's app, which is in the annotations of the pod and its workload."""

from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.app_description import Description, parse_description, read_annotations
from simulation.kube.store.store import Store

OWNER_LEVELS = 2
"""A ReplicaSet and its Deployment, or a Job and its CronJob."""


def workload_of(store: Store, pod: Pod) -> AnyObject:
    """Return a pod's top-level workload, which may be the pod itself."""
    obj: AnyObject = pod
    for _ in range(OWNER_LEVELS):
        owner = next((each for each in obj.metadata.owner_references if each.controller), None)
        obj = (owner and store.get(owner.kind, f"{pod.metadata.namespace}/{owner.name}")) or obj
    return obj


def described_fields(store: Store, pod: Pod) -> dict[str, str]:
    """Return the annotations that describe a pod's app. The workload's override the pod's."""
    workload = workload_of(store, pod)
    return read_annotations(pod.metadata.annotations) | read_annotations(
        workload.metadata.annotations
    )


def description_of(store: Store, pod: Pod) -> Description:
    """Return the description of a pod's app."""
    return parse_description(described_fields(store, pod))
