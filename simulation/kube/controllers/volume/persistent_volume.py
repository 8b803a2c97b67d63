"""PersistentVolume controller.

Binds claims to volumes and reclaims released volumes. A WaitForFirstConsumer claim waits until the
scheduler has chosen a node for a pod. This controller doesn't create volumes: it asks a provisioner through
an annotation. Follows pkg/controller/volume/persistentvolume/pv_controller.go.
"""

from collections.abc import Iterable
from typing import Any

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.units import Instant
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules import volumes
from simulation.kube.rules.pods import is_finished
from simulation.kube.store.indexes import PODS_BY_NAMESPACE
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.volume_writes import conditional_patch, with_annotations
from simulation.kube.store.writes import Write

CLAIM, VOLUME = "PersistentVolumeClaim", "PersistentVolume"
WAITING = "*"
"""The key that stands for every claim without a volume: there is something new to choose from."""
IN_TREE = "kubernetes.io/"
MIGRATED = {
    "kubernetes.io/aws-ebs": "ebs.csi.aws.com",
    "kubernetes.io/azure-disk": "disk.csi.azure.com",
    "kubernetes.io/azure-file": "file.csi.azure.com",
    "kubernetes.io/cinder": "cinder.csi.openstack.org",
    "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
    "kubernetes.io/portworx-volume": "pxd.portworx.com",
    "kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
}
"""Provisioners that Kubernetes once had itself, and who does their work today."""
ASKED = (
    "Waiting for a volume to be created either by the external provisioner '{}' or manually by the "
    "system administrator. If volume creation is delayed, please verify that the provisioner is running "
    "and correctly registered."
)
SCRUBBED = ("hostPath", "nfs")
"""Kinds of volumes that can be recycled."""


def _of_claim(change: Change) -> Iterable[str]:
    yield f"{CLAIM} {change.key}"
    for each in (change.old, change.new):
        if isinstance(each, PersistentVolumeClaim) and volumes.claim_volume_name(each):
            yield f"{VOLUME} {volumes.claim_volume_name(each)}"


def _of_volume(change: Change) -> Iterable[str]:
    yield f"{VOLUME} {change.key}"
    claimant = volumes.claim_ref_key(change.either)
    if claimant:
        yield f"{CLAIM} {claimant}"


class PersistentVolumeController:
    """Binds claims to volumes, and reclaims volumes."""

    name = "persistent-volume"
    watches = {
        CLAIM: _of_claim,
        VOLUME: _of_volume,
        "StorageClass": lambda change: (WAITING,),
    }

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Look after one claim or one volume."""
        if key == WAITING:
            return SyncResult(also=_waiting(view))
        kind, _, name = key.partition(" ")
        if kind == VOLUME:
            volume = view.get(VOLUME, name)
            return _volume(volume, view, tools) if volume is not None else SyncResult()
        claim = view.get(PersistentVolumeClaim, name)
        if claim is None or volumes.is_bound(claim):
            tools.repeat(name, None)
        if claim is None:
            return SyncResult()
        if volumes.BIND_COMPLETED in claim.metadata.annotations:
            return _bound_claim(claim, view, tools)
        return _unbound_claim(claim, view, tools)


def _waiting(view: View) -> tuple[str, ...]:
    claims = view.items(PersistentVolumeClaim)
    return tuple(f"{CLAIM} {key}" for key, each in claims if not volumes.is_bound(each))


# --- claims


def _unbound_claim(claim: PersistentVolumeClaim, view: View, tools: SyncContext) -> SyncResult:
    wanted = volumes.claim_volume_name(claim)
    if wanted:
        return _asks_for(claim, view.get(VOLUME, wanted), tools)
    storage_class = view.get("StorageClass", volumes.storage_class_name(claim))
    is_late = volumes.is_delay_binding_mode(storage_class)
    volume = volumes.find_by_claim(claim, view.list(VOLUME), is_late)
    if volume is not None:
        return _together(claim, volume)
    if "storageClassName" not in claim.spec and not volumes.storage_class_name(claim):
        default = volumes.default_class(view.list("StorageClass"))
        if default:
            spec = {**claim.spec, "storageClassName": default}
            because = _because("claim-gets-class", claim, {"class": default})
            return SyncResult(((conditional_patch(replace(claim, spec=spec), because, "spec"),),))
    if is_late and volumes.SELECTED_NODE not in claim.metadata.annotations:
        _say(tools, claim, "Normal", *_whom_it_waits_for(claim, view))
        return SyncResult()
    return _ask_for_a_new_one(claim, storage_class, tools)


def _whom_it_waits_for(claim: PersistentVolumeClaim, view: View) -> tuple[str, str]:
    pods = [
        pod.metadata.name
        for pod in view.by(PODS_BY_NAMESPACE, claim.metadata.namespace)
        if claim.metadata.name in volumes.claim_names(pod) and _has_no_node(pod)
    ]
    if not pods:
        text = "waiting for first consumer to be created before binding"
        return volumes.WAIT_FOR_FIRST_CONSUMER, text
    named = f"pod {pods[0]}" if len(pods) == 1 else f"pods {','.join(pods)}"
    return "WaitForPodScheduled", f"waiting for {named} to be scheduled"


def _has_no_node(pod: Pod) -> bool:
    return not pod.spec.node_name and not is_finished(pod)


def _asks_for(
    claim: PersistentVolumeClaim, volume: AnyObject | None, tools: SyncContext
) -> SyncResult:
    """Give a claim the volume that it names, if it is free and will do."""
    if volume is None:
        return SyncResult()
    if volumes.claim_ref_key(volume) and not volumes.is_volume_bound_to_claim(volume, claim):
        text = f'volume "{volume.metadata.name}" already bound to a different claim.'
        _say(tools, claim, "Warning", "FailedBinding", text)
        return SyncResult()
    trouble = (
        "" if volumes.claim_ref_key(volume) else volumes.check_volume_satisfies_claim(volume, claim)
    )
    if trouble:
        text = f'Cannot bind to requested volume "{volume.metadata.name}": {trouble}'
        _say(tools, claim, "Warning", "VolumeMismatch", text)
        return SyncResult()
    return _together(claim, volume)


def _ask_for_a_new_one(
    claim: PersistentVolumeClaim, storage_class: AnyObject | None, tools: SyncContext
) -> SyncResult:
    """Ask the provisioner of a claim's class for a volume (provisionClaim)."""
    wanted = volumes.storage_class_name(claim)
    if not wanted:
        text = "no persistent volumes available for this claim and no storage class is set"
        _say(tools, claim, "Normal", "FailedBinding", text)
        return SyncResult()
    if storage_class is None:
        text = f'storageclass.storage.k8s.io "{wanted}" not found'
        _say(tools, claim, "Warning", "ProvisioningFailed", text)
        return SyncResult()
    given = str(storage_class.rest.get("provisioner") or "")
    provisioner = MIGRATED.get(given, given)
    if provisioner.startswith(IN_TREE):
        text = f"no volume plugin matched name: {provisioner}"
        _say(tools, claim, "Warning", "ProvisioningFailed", text)
        return SyncResult()
    _say(tools, claim, "Normal", "ExternalProvisioning", ASKED.format(provisioner))
    notes = {volumes.PROVISIONER: provisioner, volumes.BETA_PROVISIONER: provisioner}
    if notes.items() <= claim.metadata.annotations.items():
        return SyncResult()
    asked = with_annotations(claim, notes)
    because = _because("claim-asks", claim, {"provisioner": provisioner})
    return SyncResult(((conditional_patch(asked, because, "metadata.annotations"),),))


def _bound_claim(claim: PersistentVolumeClaim, view: View, tools: SyncContext) -> SyncResult:
    """Look whether a claim still has its volume; what is lost stays lost."""
    name = volumes.claim_volume_name(claim)
    volume = view.get(VOLUME, name) if name else None
    if volume is not None and volumes.is_volume_bound_to_claim(volume, claim):
        return _together(claim, volume)
    if volume is not None and not volumes.claim_ref_key(volume):
        return _together(claim, volume)
    if claim.status.get("phase") == "Lost":
        return SyncResult()
    reason, text = (
        "ClaimLost",
        "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
    )
    if not name:
        text = text.replace("its PersistentVolume", "reference to PersistentVolume")
    elif volume is not None:
        reason = "ClaimMisbound"
        text = "Two claims are bound to the same volume, this one is bound incorrectly"
    tools.event(claim, "Warning", reason, text)
    lost = replace(claim, status={"phase": "Lost"})
    return SyncResult(((conditional_patch(lost, _because("claim-lost", claim), "status"),),))


# --- together


def _together(claim: PersistentVolumeClaim, volume: AnyObject) -> SyncResult:
    """Write into both that they belong together, the volume first."""
    spec = volumes.spec_of(volume)
    because = _because("claim-bound", claim, {"volume": volume.metadata.name})
    taken = volume
    if not (spec.get("claimRef") or {}).get("uid"):
        by_whom = {} if spec.get("claimRef") else {volumes.BOUND_BY_CONTROLLER: "yes"}
        taken = with_annotations(volume, by_whom)
        spec = {**spec, "claimRef": volumes.build_claim_ref(claim)}
    taken = replace(taken, rest=_with(taken, {"phase": "Bound"}, spec))
    by_whom = {} if volumes.claim_volume_name(claim) else {volumes.BOUND_BY_CONTROLLER: "yes"}
    has = with_annotations(claim, {**by_whom, volumes.BIND_COMPLETED: "yes"})
    status = {**claim.status, "phase": "Bound", "accessModes": spec.get("accessModes") or []}
    if claim.status.get("phase") != "Bound":
        status["capacity"] = spec.get("capacity") or {}
    has = replace(has, spec={**claim.spec, "volumeName": volume.metadata.name}, status=status)
    first = (
        (conditional_patch(taken, because, "rest", "metadata.annotations"),)
        if taken != volume
        else ()
    )
    second = (
        (conditional_patch(has, because, "spec", "status", "metadata.annotations"),)
        if has != claim
        else ()
    )
    return SyncResult((first, second))


# --- volumes


def _volume(volume: AnyObject, view: View, tools: SyncContext) -> SyncResult:
    """Say what a volume is to its claim (syncVolume)."""
    reference = volumes.spec_of(volume).get("claimRef") or {}
    if not reference.get("uid"):
        claimant = volumes.claim_ref_key(volume)
        outcome = _phase(volume, "Available", "volume-free")
        return replace(outcome, also=(f"{CLAIM} {claimant}",) if claimant else (WAITING,))
    claim = view.get(PersistentVolumeClaim, volumes.claim_ref_key(volume))
    if claim is None or claim.metadata.uid != reference["uid"]:
        return _given_back(volume, view, tools)
    has = volumes.claim_volume_name(claim)
    if not has:
        return SyncResult(also=(f"{CLAIM} {key_of(claim)}",))
    if has == volume.metadata.name:
        return _phase(volume, "Bound", "volume-taken")
    is_spare = volumes.PROVISIONED_BY in volume.metadata.annotations
    if is_spare and volumes.spec_of(volume).get("persistentVolumeReclaimPolicy") == "Delete":
        return _phase(volume, "Released", "volume-released")
    return _freed(volume)


def _given_back(volume: AnyObject, view: View, tools: SyncContext) -> SyncResult:
    """Do with a volume whose claim is gone what its reclaim policy says."""
    phase = volumes.phase_of(volume)
    if phase not in ("Released", "Failed"):
        return _phase(volume, "Released", "volume-released")
    spec, meta = volumes.spec_of(volume), volume.metadata
    policy = spec.get("persistentVolumeReclaimPolicy")
    if policy == "Recycle" and any(each in spec for each in SCRUBBED):
        tools.event(volume, "Normal", "VolumeRecycled", "Volume recycled")
        return _freed(volume)
    if policy != "Delete" or volumes.PROVISIONED_BY in meta.annotations or phase == "Failed":
        return SyncResult()
    path = str((spec.get("hostPath") or {}).get("path") or "")
    if path.startswith("/tmp/"):
        because = Reason("volume-deleted", {"volume": meta.name})
        return SyncResult(((Write("delete", volume, because, require_uid=meta.uid),),))
    text = (
        f"host_path deleter only supports /tmp/.+ but received provided {path}"
        if path
        else f'error getting deleter volume plugin for volume "{meta.name}": no deletable volume '
        "plugin matched"
    )
    tools.event(volume, "Warning", "VolumeFailedDelete", text)
    return _phase(volume, "Failed", "volume-released", text)


def _freed(volume: AnyObject) -> SyncResult:
    """Make a volume available again: without a claim, or kept for one by name."""
    meta, spec = volume.metadata, dict(volumes.spec_of(volume))
    reference = spec.pop("claimRef", None) or {}
    if volumes.BOUND_BY_CONTROLLER not in meta.annotations:
        spec["claimRef"] = {name: each for name, each in reference.items() if name != "uid"}
    notes = {
        name: text for name, text in meta.annotations.items() if name != volumes.BOUND_BY_CONTROLLER
    }
    free = replace(volume, rest=_with(volume, {"phase": "Available"}, spec))
    free = replace(free, metadata=replace(meta, annotations=notes))
    because = Reason("volume-free", {"volume": meta.name})
    return SyncResult(((conditional_patch(free, because, "rest", "metadata.annotations"),),))


def _phase(volume: AnyObject, phase: str, why: str, message: str = "") -> SyncResult:
    if volumes.phase_of(volume) == phase:
        return SyncResult()
    status = {"phase": phase, **({"message": message} if message else {})}
    told = replace(volume, rest=_with(volume, status, volumes.spec_of(volume)))
    because = Reason(why, {"volume": volume.metadata.name})
    return SyncResult(((conditional_patch(told, because, "rest"),),))


# --- writes and words


def _with(volume: AnyObject, status: dict[str, Any], spec: dict[str, Any]) -> dict[str, Any]:
    return {**volume.rest, "spec": spec, "status": status}


def _because(
    key: str, claim: PersistentVolumeClaim, params: dict[str, str | int] | None = None
) -> Reason:
    return Reason(key, {"claim": key_of(claim), **(params or {})})


def _say(
    tools: SyncContext, claim: PersistentVolumeClaim, type: str, reason: str, message: str
) -> None:
    tools.repeat(key_of(claim), claim, type, reason, message)
