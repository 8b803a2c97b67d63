"""Volume binder: the node requirements of a pod's claims, and the writes needed before the pod is bound.

A bound claim restricts the pod to nodes that can use its volume. A WaitForFirstConsumer claim gets an
existing volume, or the selected node's name for its provisioner. Follows
pkg/scheduler/framework/plugins/volumebinding/binder.go.
"""

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules import volumes
from simulation.kube.rules.label_selectors import NodeTerm
from simulation.kube.rules.volumes import NodeTopology
from simulation.kube.scheduler.framework import ClaimInfo, PodInfo
from simulation.kube.scheduler.plugins.volume_binding import find_pod_volumes
from simulation.kube.store.indexes import owner_uid
from simulation.kube.store.view import View
from simulation.kube.store.volume_writes import conditional_patch, with_annotations
from simulation.kube.store.writes import Write

FOR_ONE_POD = "ReadWriteOncePod"
UNBOUND = "pod has unbound immediate PersistentVolumeClaims"


class Choice(Record):
    """What is written for the claims of a pod that got a node."""

    writes: tuple[Write, ...] = ()
    claims: tuple[str, ...] = ()
    """Those that the pod has to wait for, as namespace/name."""


def with_claims(info: PodInfo, pod: Pod, view: View) -> PodInfo:
    """Add the node requirements of a pod's claims to its PodInfo, or why a claim is unusable (podHasPVCs)."""
    if not info.claims:
        return info
    needs: list[ClaimInfo] = []
    alone: list[str] = []
    is_unbound = False
    for name in info.claims:
        claim = view.get(PersistentVolumeClaim, f"{info.namespace}/{name}")
        trouble = _trouble(claim, name, pod)
        if trouble:
            return replace(info, claim_trouble=trouble)
        assert claim is not None, "a claim that is missing is a trouble"
        alone += [name] if FOR_ONE_POD in (claim.spec.get("accessModes") or ()) else []
        need = _needs(claim, view)
        is_unbound = is_unbound or need is None
        needs += [need] if need is not None else []
    trouble = UNBOUND if is_unbound else ""
    return replace(info, claim_trouble=trouble, claim_needs=tuple(needs), alone=tuple(alone))


def _trouble(claim: PersistentVolumeClaim | None, name: str, pod: Pod) -> str:
    meta = pod.metadata
    is_ephemeral = any(
        each.get("ephemeral") and name == f"{meta.name}-{each.get('name')}"
        for each in pod.spec.rest.get("volumes") or ()
    )
    if claim is None:
        if is_ephemeral:
            text = "waiting for ephemeral volume controller to create the persistentvolumeclaim"
            return f'{text} "{name}"'
        return f'persistentvolumeclaim "{name}" not found'
    if claim.status.get("phase") == "Lost":
        volume = volumes.claim_volume_name(claim)
        return f'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume}"'
    if claim.metadata.deletion_timestamp is not None:
        return f'persistentvolumeclaim "{name}" is being deleted'
    if is_ephemeral and owner_uid(claim) != meta.uid:
        return f"PVC {key_of(claim)} was not created for pod {key_of(pod)} (pod is not owner)"
    return ""


def _needs(claim: PersistentVolumeClaim, view: View) -> ClaimInfo | None:
    """Return what a claim asks of a node, None if its volume is still to come from elsewhere."""
    name = key_of(claim)
    if volumes.is_bound(claim):
        volume = view.get("PersistentVolume", volumes.claim_volume_name(claim))
        terms = volumes.node_affinity_terms(volume) if volume is not None else None
        return ClaimInfo(name, terms=terms, is_lost=volume is None)
    storage_class = view.get("StorageClass", volumes.storage_class_name(claim))
    if (
        storage_class is None
        or not volumes.is_delay_binding_mode(storage_class)
        or volumes.claim_volume_name(claim)
    ):
        return None
    provisioner = storage_class.rest.get("provisioner") or volumes.NO_PROVISIONER
    return ClaimInfo(
        name,
        terms=volumes.allowed_topologies(storage_class),
        is_unbound=True,
        selected=claim.metadata.annotations.get(volumes.SELECTED_NODE, ""),
        can_be_made=provisioner != volumes.NO_PROVISIONER,
        found=_there(claim, view),
    )


def _there(
    claim: PersistentVolumeClaim, view: View
) -> tuple[tuple[str, tuple[NodeTerm, ...] | None], ...]:
    """Return the volumes that could be a claim's, the best first, each with where it can be used."""
    taken: list[str] = []
    found: list[tuple[str, tuple[NodeTerm, ...] | None]] = []
    those: list[AnyObject] = view.list("PersistentVolume")
    anywhere = [_everywhere(each) for each in those]
    while True:
        volume = volumes.find_matching_volume(claim, anywhere, is_late=False, taken=taken)
        if volume is None:
            return tuple(found)
        taken.append(volume.metadata.name)
        real = next(each for each in those if each.metadata.name == volume.metadata.name)
        found.append((volume.metadata.name, volumes.node_affinity_terms(real)))


def _everywhere(volume: AnyObject) -> AnyObject:
    spec = {key: each for key, each in volumes.spec_of(volume).items() if key != "nodeAffinity"}
    return replace(volume, rest={**volume.rest, "spec": spec})


def bind_pod_volumes(pod: PodInfo, node: NodeTopology, view: View) -> Choice:
    """Return the writes that give a pod's claims their volumes (BindPodVolumes)."""
    writes = []
    picked = find_pod_volumes(pod, node) or {}
    for key, name in sorted(picked.items()):
        claim = view.get(PersistentVolumeClaim, key)
        volume = view.get("PersistentVolume", name) if name else None
        assert claim is not None, f"{key} was there a moment ago"
        params: dict[str, str | int] = {"claim": key, "pod": pod.key, "node": node.name}
        if volume is None:
            if claim.metadata.annotations.get(volumes.SELECTED_NODE) != node.name:
                told = with_annotations(claim, {volumes.SELECTED_NODE: node.name})
                writes.append(
                    conditional_patch(told, Reason("claim-placed", params), "metadata.annotations")
                )
            continue
        spec = {**volumes.spec_of(volume), "claimRef": volumes.build_claim_ref(claim)}
        kept = replace(volume, rest={**volume.rest, "spec": spec})
        kept = with_annotations(kept, {volumes.BOUND_BY_CONTROLLER: "yes"})
        writes.append(
            conditional_patch(kept, Reason("claim-placed", params), "rest", "metadata.annotations")
        )
    return Choice(tuple(writes), tuple(sorted(picked)))


def are_bound(claims: tuple[str, ...], view: View) -> bool:
    """Tell whether all claims have their volumes."""
    found = [view.get(PersistentVolumeClaim, key) for key in claims]
    return all(each is not None and volumes.is_bound(each) for each in found)
