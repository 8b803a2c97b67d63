"""Looks up the description of a pod's app, which is in the annotations of the pod and its workload."""

from simulation.kube.objects.pod import Pod
from simulation.kube.rules.app_description import Description, parse_description, read_annotations
from simulation.kube.store.owners import top_level_of
from simulation.kube.store.store import Store


def described_fields(store: Store, pod: Pod) -> dict[str, str]:
    """Return the annotations that describe a pod's app. The workload's override the pod's."""
    workload = top_level_of(store, pod)
    return read_annotations(pod.metadata.annotations) | read_annotations(
        workload.metadata.annotations
    )


def description_of(store: Store, pod: Pod) -> Description:
    """Return the description of a pod's app."""
    return parse_description(described_fields(store, pod))
