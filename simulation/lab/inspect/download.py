"""Exports manifests as YAML, in apply order: either one object and its dependencies, or all user objects."""

from collections.abc import Iterator
from typing import Any

from simulation.formats.yaml_emitter import to_yaml
from simulation.kernel.budget import BudgetExceeded, charge_each, use_budget
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kube.api.reads import lookup_by_key
from simulation.kube.controllers.statefulset.claims import claim_name
from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.objects.kinds import KINDS, AnyObject, key_of, kind_of
from simulation.kube.objects.meta import as_selector
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.service import Ingress, Service
from simulation.kube.objects.workload import StatefulSet
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import matches_selector
from simulation.kube.rules.references import list_references
from simulation.kube.rules.unstructured import get_maps, get_string
from simulation.kube.world import World
from simulation.lab.inspect.network.routes import describe_ingress
from simulation.lab.inspect.portable import to_portable
from simulation.lab.lab import Lab
from simulation.lab.limits import FILES_BYTES_MAX
from simulation.lab.setup.bootstrap import storage_classes, system_objects
from simulation.lab.workloads import WorkloadObject, template_of

APPLY_FIRST = (
    *("Namespace", "CustomResourceDefinition", "PriorityClass", "RuntimeClass", "StorageClass"),
    *("IngressClass", "GatewayClass", "LimitRange", "ServiceAccount", "ClusterRole", "Role"),
    *("ClusterRoleBinding", "RoleBinding", "Secret", "ConfigMap", "PersistentVolume"),
    *("PersistentVolumeClaim", "Service", "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"),
    *("ReplicationController", "CronJob", "Job", "Pod"),
)
"""Kinds in dependency order. ResourceQuotas are applied afterward, so that they can't reject existing pods."""
CLUSTER_STATE = ("CertificateSigningRequest", "ControllerRevision", "Event", "Lease", "Node")
BUILT_IN = {
    *((kind_of(each), key_of(each)) for each in (*storage_classes(), *system_objects(()))),
    *(("Namespace", name) for name in ("default", *SYSTEM_NAMESPACES)),
    ("IngressClass", "nginx"),
    ("Service", "default/kubernetes"),
}
NAME_FIELDS = {
    "priorityClassName": "PriorityClass",
    "runtimeClassName": "RuntimeClass",
    "storageClassName": "StorageClass",
    "volumeName": "PersistentVolume",
}
"""Fields that hold another object's name."""


def download_manifests(lab: Lab, question: Json) -> Json:
    """Answer the `download` query, which is about the whole lab unless it has a kind and a key."""
    world = lab.world
    text: str | None
    try:
        with use_budget():
            if "kind" in question:
                kind, key = str(question["kind"]), str(question["key"])
                obj = lookup_by_key(world, kind, key)
                if obj is None:
                    world.refuse_missing(kind, key)
                name, objects = obj.metadata.name, _with_dependencies(world, obj)
            else:
                name, objects = "clusterlab", list_user_objects(world)
            text = "---\n".join(
                _to_yaml_document(world, each) for each in sorted(objects, key=_apply_order)
            )
    except BudgetExceeded, RecursionError:
        text = None
    if text is None or len(text.encode()) > FILES_BYTES_MAX:
        raise Refused("download-too-large", limit_bytes=FILES_BYTES_MAX)
    return {"name": f"{name}.yaml", "yaml": text}


def _apply_order(obj: AnyObject) -> tuple[int, str, str]:
    kind = kind_of(obj)
    return APPLY_FIRST.index(kind) if kind in APPLY_FIRST else len(APPLY_FIRST), kind, key_of(obj)


def _to_yaml_document(world: World, obj: AnyObject) -> str:
    content, notes = to_portable(world, obj)
    # Sorted keys would put a ConfigMap's data above its kind and name.
    head = {field: content.pop(field) for field in ("apiVersion", "kind", "metadata")}
    comments = "".join(f"# {note}\n" for note in dict.fromkeys(notes))
    return comments + to_yaml(head) + (to_yaml(content) if content else "")


def list_user_objects(world: World) -> list[AnyObject]:
    """Return the objects that someone would have to apply to recreate a lab's apps."""
    return [
        obj
        for kind in KINDS
        if kind not in CLUSTER_STATE
        for obj in charge_each(world.store.list(kind), 3)
        if obj.metadata.namespace not in SYSTEM_NAMESPACES
        and obj.metadata.deletion_timestamp is None
        and not _is_generated(obj)
        and not (kind == "PersistentVolumeClaim" and _is_from_claim_template(world, obj))
    ]


def _is_generated(obj: AnyObject) -> bool:
    """Return whether every cluster has this object, or creates it from the other manifests."""
    kind, meta = kind_of(obj), obj.metadata
    return (
        any(each.controller and each.kind in KINDS.built_in for each in meta.owner_references)
        or (kind, key_of(obj)) in BUILT_IN
        or (kind, meta.name) == ("ConfigMap", "kube-root-ca.crt")
        or (kind, meta.name, obj.rest) == ("ServiceAccount", "default", {})
        or "pv.kubernetes.io/provisioned-by" in meta.annotations
    )


def _is_from_claim_template(world: World, claim: AnyObject) -> bool:
    meta = claim.metadata
    ordinal = meta.name.rpartition("-")[2]
    return ordinal.isdecimal() and any(
        meta.name == claim_name(owner, template, int(ordinal))
        for owner in charge_each(world.store.list(StatefulSet))
        if owner.metadata.namespace == meta.namespace
        for template in owner.spec.volume_claim_templates
    )


def _with_dependencies(world: World, obj: AnyObject) -> list[AnyObject]:
    """Return an object, its related objects if it's a workload, and everything they reference, transitively."""
    objects = {(kind_of(each), key_of(each)): each for each in (obj, *_related_objects(world, obj))}
    queue = list(objects.values())
    while queue:
        for kind, key in _references(world, queue.pop()):
            other = world.store.get(kind, key)
            if other is not None and (kind, key) not in objects and not _is_generated(other):
                objects[kind, key] = other
                queue.append(other)
    return list(objects.values())


def _related_objects(world: World, obj: AnyObject) -> Iterator[AnyObject]:
    """Yield a workload's Services, the Ingresses in front of them, its autoscaler and its disruption budgets."""
    if not isinstance(obj, WorkloadObject):
        return
    labels = template_of(obj).metadata.labels

    def neighbors[K: AnyObject](kind: type[K]) -> Iterator[K]:
        candidates = charge_each(world.store.list(kind), 3)
        return (each for each in candidates if each.metadata.namespace == obj.metadata.namespace)

    services = {
        key_of(each): each
        for each in neighbors(Service)
        if matches_selector(as_selector(each.spec.selector or None), labels)
    }
    yield from services.values()
    for ingress in neighbors(Ingress):
        rules = describe_ingress(world, ingress)["rules"]
        if any(each["key"] in services for rule in rules for each in rule["backends"]):
            yield ingress
    for autoscaler in neighbors(HorizontalPodAutoscaler):
        target = autoscaler.spec.scale_target_ref
        if (target.kind, target.name) == (kind_of(obj), obj.metadata.name):
            yield autoscaler
    for budget in neighbors(PodDisruptionBudget):
        if matches_selector(budget.spec.selector, labels):
            yield budget


def _references(world: World, obj: AnyObject) -> Iterator[tuple[str, str]]:
    """Yield the kind and key of each object that a manifest names."""
    namespace = obj.metadata.namespace
    yield "Namespace", namespace
    if kind_of(obj) in KINDS.custom:
        return
    content, _ = to_portable(world, obj)
    names = [*_find_name_references({**content, "metadata": {}, "data": {}, "stringData": {}})]
    names += [("Secret", get_string(e, "name")) for e in get_maps(content, "imagePullSecrets")]
    if isinstance(obj, Ingress):
        names += [("Secret", each.secret_name) for each in obj.spec.tls]
    if isinstance(obj, WorkloadObject):
        names += [(each.kind, each.name) for each in list_references(template_of(obj).spec)]
    for kind, name in names:
        yield kind, f"{namespace}/{name}" if KINDS[kind].namespaced else name


def _find_name_references(value: Any) -> Iterator[tuple[str, str]]:
    if isinstance(value, list):
        for item in value:
            yield from _find_name_references(item)
    elif isinstance(value, dict):
        for field, child in value.items():
            if field in NAME_FIELDS:
                yield NAME_FIELDS[field], get_string(value, field)
            else:
                yield from _find_name_references(child)
