"""Volume provisioners.

They create a volume for a claim and delete it once it's released. rancher.io/local-path creates a directory
on the pod's node. nfs.csi.k8s.io creates one on a file server outside the cluster that every node can
reach. Both use the real provisioner's error messages. disk.csi.example.com imitates a cloud's driver, and
creates a block disk in one zone. None of them runs as a pod here.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from simulation.formats import quantities
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Instant
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.objects.config import PersistentVolumeClaim, Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.node import Node
from simulation.kube.rules import volumes
from simulation.kube.rules.pods import get_condition
from simulation.kube.rules.zones import ZONE_LABEL
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write

LOCAL, SHARED, ZONAL = volumes.LOCAL_PATH, "nfs.csi.k8s.io", volumes.ZONAL_DISK
LOCAL_PATH_DIRECTORY = "/opt/local-path-provisioner"
PROVISIONING_TIMES = {LOCAL: (1_500, 3_000), SHARED: (200, 800), ZONAL: (1_500, 3_000)}
"""The range of each provisioner's delay, in milliseconds. local-path has to start a helper pod."""
RETRY_DELAY = 15 * SECOND
SINGLE_NODE_ACCESS_MODES = ("ReadWriteOnce", "ReadWriteOncePod")


def _keys_for_claim(change: Change) -> Iterable[str]:
    return (f"claim {change.key}",)


class VolumeProvisioner:
    """Creates volumes for claims and deletes released ones."""

    name = "volume-provisioner"
    watches = {
        "PersistentVolumeClaim": _keys_for_claim,
        "PersistentVolume": lambda change: (f"volume {change.key}",),
    }

    def reconcile(self, key: str, view: View, now: Instant, ctx: SyncContext) -> SyncResult:
        """Provision or resize one claim's volume, or delete one released volume."""
        kind, _, name = key.partition(" ")
        if kind == "volume":
            return _delete_if_released(view.get("PersistentVolume", name))
        claim = view.get(PersistentVolumeClaim, name)
        if claim is None:
            return SyncResult()
        if volumes.is_bound(claim):
            return _expand_volume(claim, view, ctx)
        provisioner = claim.metadata.annotations.get(volumes.PROVISIONER, "")
        storage_class = view.get("StorageClass", volumes.storage_class_name(claim))
        if (
            provisioner not in PROVISIONING_TIMES
            or storage_class is None
            or volumes.claim_volume_name(claim)
        ):
            return SyncResult()
        uid = claim.metadata.uid
        is_deleted = claim.metadata.deletion_timestamp is not None
        if is_deleted or view.get("PersistentVolume", f"pvc-{uid}"):
            return SyncResult(notes={uid: None})
        return _provision(claim, storage_class, provisioner, view, now, ctx)


def _provision(
    claim: PersistentVolumeClaim,
    storage_class: AnyObject,
    provisioner: str,
    view: View,
    now: Instant,
    ctx: SyncContext,
) -> SyncResult:
    """Start provisioning a volume, or create its PersistentVolume once the delay has passed."""
    uid = claim.metadata.uid
    location = claim.metadata.annotations.get(volumes.SELECTED_NODE, "")
    note = ctx.notes.get(uid)
    if note is None:
        text = f'External provisioner is provisioning volume for claim "{key_of(claim)}"'
        ctx.record_event(claim, "Normal", "Provisioning", text, provisioner)
        delay = ctx.dice.between(*PROVISIONING_TIMES[provisioner], "volume made", uid)
        return SyncResult(requeue_after=delay, notes={uid: (now + delay,)})
    ready_at = note[0]
    if now < ready_at:
        return SyncResult(requeue_after=ready_at - now)

    node = view.get(Node, location) if location else None
    error = ""
    if provisioner == LOCAL:
        error = check_local_claim(claim, bool(location))
        if not error and not _is_ready(node):
            error = f"failed to create volume pvc-{uid}: create process timeout after 120 seconds"
    if provisioner == ZONAL:
        zones = _list_zones([node] if node else view.list(Node), storage_class)
        error = check_zonal_claim(claim) or ("" if zones else "no available topology found")
        location = zones[ctx.dice.below(len(zones), "volume zone", uid)] if zones else ""
    if error:
        text = (
            f'failed to provision volume with StorageClass "{storage_class.metadata.name}": {error}'
        )
        ctx.record_event(claim, "Warning", "ProvisioningFailed", text, provisioner)
        return SyncResult(requeue_after=RETRY_DELAY)
    volume = _build_volume(claim, storage_class, provisioner, location)
    name = volume.metadata.name
    text = f"Successfully provisioned volume {name}"
    ctx.record_event(claim, "Normal", "ProvisioningSucceeded", text, provisioner)
    because = Reason("volume-made", {"volume": name, "claim": key_of(claim)})
    return SyncResult(((Write("create", volume, because),),), notes={uid: None})


def check_local_claim(claim: PersistentVolumeClaim, has_node: bool) -> str:
    """Return why a local directory can't satisfy a claim, or an empty string."""
    if claim.spec.get("volumeMode") == "Block":
        return "block volume not supported"
    if claim.spec.get("selector"):
        return "claim.Spec.Selector is not supported"
    if any(each not in SINGLE_NODE_ACCESS_MODES for each in claim.spec.get("accessModes") or ()):
        return "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes"
    return "" if has_node else "configuration error, no node was specified"


def check_zonal_claim(claim: PersistentVolumeClaim) -> str:
    """Return why a block disk can't satisfy a claim, or an empty string."""
    if any(each not in SINGLE_NODE_ACCESS_MODES for each in claim.spec.get("accessModes") or ()):
        return "rpc error: code = InvalidArgument desc = only ReadWriteOnce and ReadWriteOncePod are supported"
    return "claim Selector is not supported" if claim.spec.get("selector") else ""


def _list_zones(nodes: Iterable[Node], storage_class: AnyObject) -> list[str]:
    allowed_terms = volumes.allowed_topologies(storage_class)
    topologies = (volumes.NodeTopology(each.metadata.name, each.metadata.labels) for each in nodes)
    return sorted(
        {
            topology.labels.get(ZONE_LABEL, "")
            for topology in topologies
            if volumes.is_reachable(allowed_terms, topology)
        }
    )


def _affinity(label: str, value: str) -> Json:
    term = {"key": label, "operator": "In", "values": [value]}
    return {"required": {"nodeSelectorTerms": [{"matchExpressions": [term]}]}}


def _is_ready(node: Node | None) -> bool:
    ready = get_condition(node, "Ready") if node is not None else None
    return ready is not None and ready.status == "True"


def _build_volume(
    claim: PersistentVolumeClaim, storage_class: AnyObject, provisioner: str, location: str
) -> Unsimulated:
    """Return the volume that a provisioner makes for a claim. `location` is its node or zone."""
    rest, name = storage_class.rest, f"pvc-{claim.metadata.uid}"
    spec: Json = {
        "accessModes": list(claim.spec.get("accessModes") or ()),
        "capacity": {"storage": volumes.requested_storage(claim)},
        "claimRef": volumes.build_claim_ref(claim),
        "persistentVolumeReclaimPolicy": rest.get("reclaimPolicy") or "Delete",
        "storageClassName": storage_class.metadata.name,
        "volumeMode": claim.spec.get("volumeMode") or "Filesystem",
    }
    if rest.get("mountOptions"):
        spec["mountOptions"] = rest["mountOptions"]
    annotations = {volumes.PROVISIONED_BY: provisioner}
    if provisioner == LOCAL:
        annotations["local.path.provisioner/selected-node"] = location
        meta = claim.metadata
        path = f"{LOCAL_PATH_DIRECTORY}/{name}_{meta.namespace}_{meta.name}"
        spec["hostPath"] = {"path": path, "type": "DirectoryOrCreate"}
        spec["nodeAffinity"] = _affinity("kubernetes.io/hostname", location)
    elif provisioner == ZONAL:
        spec["csi"] = {"driver": provisioner, "volumeHandle": f"vol-{claim.metadata.uid}"}
        if fs_type := (rest.get("parameters") or {}).get("csi.storage.k8s.io/fstype"):
            spec["csi"]["fsType"] = fs_type
        if location:
            spec["nodeAffinity"] = _affinity(ZONE_LABEL, location)
    else:
        parameters = rest.get("parameters") or {}
        server, share = str(parameters.get("server") or ""), str(parameters.get("share") or "/")
        spec["csi"] = {
            "driver": provisioner,
            "volumeAttributes": {"server": server, "share": share, "subdir": name},
            "volumeHandle": f"{server}#{share.strip('/')}#{name}##",
        }
    status = {"phase": "Pending"}
    return Unsimulated(
        ObjectMeta(name=name, annotations=annotations),
        "v1",
        {"spec": spec, "status": status},
        "PersistentVolume",
    )


def _delete_if_released(volume: AnyObject | None) -> SyncResult:
    """Delete a released volume if its reclaim policy is Delete."""
    if volume is None or volume.metadata.deletion_timestamp is not None:
        return SyncResult()
    is_ours = volume.metadata.annotations.get(volumes.PROVISIONED_BY) in PROVISIONING_TIMES
    policy = volumes.spec_of(volume).get("persistentVolumeReclaimPolicy")
    if not is_ours or policy != "Delete" or volumes.phase_of(volume) != "Released":
        return SyncResult()
    because = Reason("volume-deleted", {"volume": volume.metadata.name})
    return SyncResult(((Write("delete", volume, because, require_uid=volume.metadata.uid),),))


def _expand_volume(claim: PersistentVolumeClaim, view: View, ctx: SyncContext) -> SyncResult:
    """Expand a claim's volume if the claim requests more than its capacity."""
    volume = view.get("PersistentVolume", volumes.claim_volume_name(claim))
    capacity = (claim.status.get("capacity") or {}).get("storage") or "0"
    requested = volumes.requested_storage(claim)
    driver = volume.metadata.annotations.get(volumes.PROVISIONED_BY) if volume else None
    if (
        volume is None
        or driver not in (SHARED, ZONAL)
        or quantities.parse_quantity(requested) <= quantities.parse_quantity(capacity)
    ):
        return SyncResult()
    text = f"External resizer is resizing volume {volume.metadata.name}"
    ctx.record_event(claim, "Normal", "Resizing", text, f"external-resizer {driver}")
    ctx.record_event(
        claim,
        "Normal",
        "VolumeResizeSuccessful",
        "Resize volume succeeded",
        f"external-resizer {driver}",
    )
    spec = {**volumes.spec_of(volume), "capacity": {"storage": requested}}
    resized_volume = replace(volume, rest={**volume.rest, "spec": spec})
    resized_claim = replace(claim, status={**claim.status, "capacity": {"storage": requested}})
    because = Reason("volume-grown", {"claim": key_of(claim), "size": str(requested)})
    return SyncResult(
        (
            (Write("patch", resized_volume, because, ("rest",), require_uid=volume.metadata.uid),),
            (Write("patch", resized_claim, because, ("status",), require_uid=claim.metadata.uid),),
        )
    )
