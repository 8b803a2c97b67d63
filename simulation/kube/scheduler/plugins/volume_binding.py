"""VolumeBinding and VolumeRestrictions plugins.

They restrict a pod to nodes where its volumes can be used or provisioned. kube/scheduler/volume_binder.py computes
each claim's node requirements beforehand. Follows pkg/scheduler/framework/plugins/volumebinding (PreFilter
and FindPodVolumes).
"""

from simulation.kube.rules.volumes import NodeTopology, is_reachable
from simulation.kube.scheduler.framework import (
    FITS,
    SKIP,
    FilterStatus,
    NodeInfo,
    PodInfo,
    PreFilterRejection,
    Skip,
    Snapshot,
)

ELSEWHERE = "node(s) didn't match PersistentVolume's node affinity"
NONE_THERE = "node(s) didn't find available persistent volumes to bind"
LOST = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"

IN_USE = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by "
    "another pod"
)


class VolumeRestrictions:
    """Rejects a pod whose claim does not exist, and one that has to share what is for one pod alone.

    It is the first that looks for claims.
    """

    name = "VolumeRestrictions"

    def prepare(self, pod: PodInfo, snapshot: Snapshot) -> Skip | PreFilterRejection | None:
        """Say which claim is missing, if one is."""
        if pod.claim_trouble.endswith(" not found"):
            return PreFilterRejection(pod.claim_trouble)
        is_taken = pod.alone and any(
            other.namespace == pod.namespace and not set(pod.alone).isdisjoint(other.claims)
            for node in snapshot.nodes
            for other in node.pods.values()
        )
        return None if is_taken else SKIP

    def filter(self, pod: PodInfo, node: NodeInfo, state: object) -> FilterStatus:
        """Reject every node as long as another pod has the claim, wherever that is."""
        return FilterStatus((IN_USE,), resolvable=True)


class VolumeBinding:
    """Rejects a pod whose claim is no use on any node, and nodes where its volumes are none."""

    name = "VolumeBinding"

    def prepare(self, pod: PodInfo, snapshot: Snapshot) -> Skip | PreFilterRejection | None:
        """Say what is wrong with the pod's claims, if anything is."""
        if pod.claim_trouble:
            return PreFilterRejection(pod.claim_trouble)
        return None if pod.claim_needs else SKIP

    def filter(self, pod: PodInfo, node: NodeInfo, state: object) -> FilterStatus:
        """Reject a node without the pod's volumes."""
        where = NodeTopology(node.name, node.labels)
        bound = [each for each in pod.claim_needs if not each.is_unbound]
        reasons = []
        if any(not is_reachable(each.terms, where) for each in bound):
            reasons.append(ELSEWHERE)
        if find_pod_volumes(pod, node) is None:
            reasons.append(NONE_THERE)
        if any(each.is_lost for each in bound):
            reasons.append(LOST)
        return FilterStatus(tuple(reasons)) if reasons else FITS


def find_pod_volumes(pod: PodInfo, node: NodeInfo | NodeTopology) -> dict[str, str] | None:
    """Map each claim to its volume on a node, or to an empty string if one must be provisioned.

    Returns None if any claim can't be satisfied.
    """
    where = NodeTopology(node.name, node.labels)
    found: dict[str, str] = {}
    for need in pod.claim_needs:
        if not need.is_unbound:
            continue
        if need.selected and need.selected != node.name:
            return None
        there = [
            name
            for name, terms in need.found
            if name not in found.values() and is_reachable(terms, where)
        ]
        if there and not need.selected:
            found[need.name] = there[0]
        elif need.can_be_made and is_reachable(need.terms, where):
            found[need.name] = ""
        else:
            return None
    return found
