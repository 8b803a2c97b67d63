"""API warnings that accompany the response to a client's write.

Follows WarningsOnCreate and WarningsOnUpdate in pkg/registry/*/strategy.go, with the messages of
pkg/api/*/warnings.go. Controllers ignore warnings, so their writes aren't checked.
"""

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from simulation.formats import quantities
from simulation.kernel.records import Json
from simulation.kube.api.admission import pod_security
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.field_errors import validate_dns_label
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.service import Ingress, IngressClass
from simulation.kube.rules.ingress_class import is_served

if TYPE_CHECKING:
    from simulation.kernel.calendar import Calendar
    from simulation.kube.store.store import Store

Warnings = Iterator[str]

DEPRECATION_WARNINGS = {
    "ComponentStatus": "v1 ComponentStatus is deprecated in v1.19+",
    "Endpoints": "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
}
"""The warning that accompanies every response about a deprecated kind."""
DEPRECATED_NODE_LABELS = {
    "beta.kubernetes.io/arch": ("v1.14", "kubernetes.io/arch"),
    "beta.kubernetes.io/instance-type": ("v1.17", "node.kubernetes.io/instance-type"),
    "beta.kubernetes.io/os": ("v1.14", "kubernetes.io/os"),
    "failure-domain.beta.kubernetes.io/region": ("v1.17", "topology.kubernetes.io/region"),
    "failure-domain.beta.kubernetes.io/zone": ("v1.17", "topology.kubernetes.io/zone"),
}
"""Deprecated node labels, each with the version that deprecated it and its replacement."""
CRITICAL_POD_ANNOTATION = "scheduler.alpha.kubernetes.io/critical-pod"
APP_ARMOR_PREFIX = "container.apparmor.security.beta.kubernetes.io/"
STORAGE_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class"
DEPRECATED_VOLUME_SOURCES = {
    "gitRepo": "deprecated in v1.11, and disabled by default in v1.33+",
    "glusterfs": "deprecated in v1.25, non-functional in v1.26+",
    "cephfs": "deprecated in v1.28, non-functional in v1.31+",
    "rbd": "deprecated in v1.28, non-functional in v1.31+",
}
LITERAL_PATH = re.compile(r"[A-Za-z0-9._/-]*")
NGINX_REFUSES = (
    "a standard ingress-nginx installation refuses this Ingress, but ClusterLab has no admission "
    "webhook. Use pathType: ImplementationSpecific."
)
NO_SELECTOR = "a null labelSelector results in matching no pod"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
WORKLOADS = ("CronJob", "Deployment", "Job", "ReplicaSet", "ReplicationController")
"""Kinds whose names become a prefix of pod names. A name can contain dots, but a hostname can't."""


def collect_warnings(
    obj: AnyObject, store: Store, calendar: Calendar, before: AnyObject | None = None
) -> tuple[str, ...]:
    """Return the warnings for writing an object. before: the object that it replaces."""
    kind = kind_of(obj)
    messages = [DEPRECATION_WARNINGS[kind]] if kind in DEPRECATION_WARNINGS else []
    if before is None or _should_check_update(obj, before):
        messages += _object_warnings(kind, to_json(obj, calendar), before is None)
    if isinstance(obj, Ingress) and is_served(store.list(IngressClass), obj):
        messages += _nginx_path_warnings(to_json(obj, calendar).get("spec") or {})
    return (*dict.fromkeys(messages), *pod_security.security_warnings(obj, store, before))


def _should_check_update(obj: AnyObject, before: AnyObject) -> bool:
    """Return whether an update is checked for warnings. A workload is only checked if its spec changed."""
    kind = kind_of(obj)
    if kind in ("Ingress", "Pod"):
        return False
    return kind in _WARNINGS_BY_KIND or obj.metadata.generation != before.metadata.generation


def _object_warnings(kind: str, content: Json, is_new: bool) -> Warnings:
    spec, meta = content.get("spec") or {}, content.get("metadata") or {}
    if not isinstance(spec, dict):
        return
    if kind in _WARNINGS_BY_KIND:
        yield from _WARNINGS_BY_KIND[kind](content, meta, spec)
    elif kind == "Pod":
        yield from _name_warnings(meta, "the Pod's hostname")
        yield from _pod_warnings("", meta, spec)
    elif isinstance(spec.get("template"), dict) or kind == "CronJob":
        if is_new and kind in WORKLOADS:
            yield from _name_warnings(meta, "Pod names and hostnames")
        path = "spec.template."
        if kind == "CronJob":
            path, spec = "spec.jobTemplate.spec.template.", spec["jobTemplate"].get("spec") or {}
        template = spec.get("template") or {}
        yield from _pod_warnings(path, template.get("metadata") or {}, template.get("spec") or {})


def _name_warnings(meta: Json, used_in: str) -> Warnings:
    name = str(meta.get("name"))
    problems = ", ".join(
        text.partition(f'"{name}": ')[2] for _, text in validate_dns_label("", name)
    )
    if problems:
        yield (
            f"metadata.name: this is used in {used_in}, which can result in surprising behavior; a DNS "
            f"label is recommended: [{problems}]"
        )


# --- pods and pod templates


def _pod_warnings(path: str, meta: Json, spec: Json) -> Warnings:
    annotations = meta.get("annotations") or {}
    for key in annotations:
        if key.startswith(APP_ARMOR_PREFIX):
            text = 'deprecated since v1.30; use the "appArmorProfile" field instead'
            yield f"{path}metadata.annotations[{key}]: {text}"
    yield from _scheduling_warnings(path, spec)
    if CRITICAL_POD_ANNOTATION in annotations:
        text = 'non-functional in v1.16+; use the "priorityClassName" field instead'
        yield f"{path}metadata.annotations[{CRITICAL_POD_ANNOTATION}]: {text}"
    yield from _volume_warnings(f"{path}spec.volumes", spec.get("volumes") or ())
    yield from _duplicate_warnings(f"{path}spec.hostAliases", spec.get("hostAliases") or (), "ip")
    secrets = spec.get("imagePullSecrets") or ()
    yield from _duplicate_warnings(f"{path}spec.imagePullSecrets", secrets, "name")
    for number, each in enumerate(secrets):
        if not each.get("name"):
            yield f'{path}spec.imagePullSecrets[{number}].name: invalid empty name ""'
    containers = [
        (f"{path}spec.{field}[{number}]", each)
        for field in ("initContainers", "containers")
        for number, each in enumerate(spec.get(field) or ())
    ]
    for field_path, each in containers:
        yield from _container_warnings(field_path, each)
    for field in ("podAffinity", "podAntiAffinity"):
        yield from _pod_affinity_warnings(
            f"{path}spec.affinity.{field}", (spec.get("affinity") or {}).get(field)
        )
    yield from _port_warnings(containers)


def _scheduling_warnings(path: str, spec: Json) -> Warnings:
    for key in sorted(spec.get("nodeSelector") or {}):
        if key in DEPRECATED_NODE_LABELS:
            yield f"{path}spec.nodeSelector[{key}]: {_deprecated_label_message(key)}"
    affinity = spec.get("affinity") or {}
    yield from _node_affinity_warnings(
        f"{path}spec.affinity.nodeAffinity", affinity.get("nodeAffinity")
    )
    for number, each in enumerate(spec.get("topologySpreadConstraints") or ()):
        field_path, key = f"{path}spec.topologySpreadConstraints[{number}]", each.get("topologyKey")
        if key in DEPRECATED_NODE_LABELS:
            yield f"{field_path}.topologyKey: {key} is {_deprecated_label_message(key)}"
        if each.get("labelSelector") is None:
            yield f"{field_path}.labelSelector: {NO_SELECTOR}"


def _deprecated_label_message(key: str) -> str:
    since, name = DEPRECATED_NODE_LABELS[key]
    return f'deprecated since {since}; use "{name}" instead'


def _duplicate_warnings(path: str, items: Any, key: str) -> Warnings:
    seen = set()
    for number, each in enumerate(items):
        value = each.get(key) or ""
        if value in seen:
            yield f'{path}[{number}].{key}: duplicate {key} "{value}"'
        seen.add(value)


def _node_affinity_warnings(path: str, affinity: Json | None) -> Warnings:
    rules = affinity or {}
    terms = [
        (f"{path}.{REQUIRED}.nodeSelectorTerms[{number}]", each)
        for number, each in enumerate((rules.get(REQUIRED) or {}).get("nodeSelectorTerms") or ())
    ]
    terms += [
        (f"{path}.{PREFERRED}[{number}].preference", each.get("preference") or {})
        for number, each in enumerate(rules.get(PREFERRED) or ())
    ]
    yield from _node_selector_warnings(terms)


def _node_selector_warnings(terms: list[tuple[str, Json]]) -> Warnings:
    for field_path, term in terms:
        for number, each in enumerate(term.get("matchExpressions") or ()):
            if each.get("key") in DEPRECATED_NODE_LABELS:
                key = each["key"]
                yield f"{field_path}.matchExpressions[{number}].key: {key} is {_deprecated_label_message(key)}"


def _pod_affinity_warnings(path: str, affinity: Json | None) -> Warnings:
    rules = affinity or {}
    for number, each in enumerate(rules.get(REQUIRED) or ()):
        if each.get("labelSelector") is None:
            yield f"{path}.{REQUIRED}[{number}].labelSelector: {NO_SELECTOR}"
    for number, each in enumerate(rules.get(PREFERRED) or ()):
        if (each.get("podAffinityTerm") or {}).get("labelSelector") is None:
            yield f"{path}.{PREFERRED}[{number}].podAffinityTerm.labelSelector: {NO_SELECTOR}"


def _volume_warnings(path: str, volumes: Any) -> Warnings:
    for number, each in enumerate(volumes):
        for source in DEPRECATED_VOLUME_SOURCES:
            if source in each:
                yield f"{path}[{number}].{source}: {DEPRECATED_VOLUME_SOURCES[source]}"
        claim = (each.get("ephemeral") or {}).get("volumeClaimTemplate") or {}
        field_path = f"{path}[{number}].ephemeral.volumeClaimTemplate.spec"
        yield from _fractional_byte_warnings(field_path, claim.get("spec") or {}, ("storage",))


def _container_warnings(path: str, container: Json) -> Warnings:
    yield from _fractional_byte_warnings(path, container, ("memory", "ephemeral-storage"))
    seen = set()
    for number, each in enumerate(container.get("env") or ()):
        name = each.get("name")
        if name in seen and (
            f"$({name})" not in str(each.get("value")) or _is_self_reference(each)
        ):
            text = f'hides previous definition of "{name}", which may be dropped when using apply'
            yield f"{path}.env[{number}]: {text}"
        seen.add(name)


def _is_self_reference(variable: Json) -> bool:
    return variable.get("value") == f"$({variable.get('name')})"


def _fractional_byte_warnings(path: str, owner: Json, names: tuple[str, ...]) -> Warnings:
    """Warn about fractional byte values, such as 100m of memory, which is a tenth of a byte."""
    resources = owner.get("resources") or {}
    for name in names:
        for field in ("limits", "requests"):
            amount = (resources.get(field) or {}).get(name)
            value = quantities.parse_quantity(amount or 0)
            if value != value.to_integral_value():
                text = f'fractional byte value "{amount}" is invalid, must be an integer'
                yield f"{path}.resources.{field}[{name}]: {text}"


def _port_warnings(containers: list[tuple[str, Json]]) -> Warnings:
    """Warn about duplicate ports and port names across all of a pod's containers."""
    ports = [
        (f"{path}.ports[{number}]", port)
        for path, each in containers
        for number, port in enumerate(each.get("ports") or ())
    ]
    for index, (path, port) in enumerate(ports):
        for earlier_path, earlier in ports[:index]:
            if _port_identity(port) == _port_identity(earlier):
                yield f"{path}: duplicate port definition with {earlier_path}"
    names: dict[str, str] = {}
    for path, port in ports:
        name = port.get("name")
        if name and name in names:
            yield (
                f'{path}: duplicate port name "{name}" with {names[name]}, services and probes that '
                f"select ports by name will use {names[name]}"
            )
        elif name:
            names[name] = path


def _port_identity(port: Json) -> tuple[Any, ...]:
    return port.get("containerPort"), port.get("protocol"), port.get("hostPort"), port.get("hostIP")


# --- other kinds


def _service_warnings(_: Json, meta: Json, spec: Json) -> Warnings:
    hints = "service.kubernetes.io/topology-aware-hints"
    if hints in (meta.get("annotations") or {}):
        replacement = "service.kubernetes.io/topology-mode"
        yield f"annotation {hints} is deprecated, please use {replacement} instead"
    service_type = spec.get("type")
    if service_type == "ClusterIP" and spec.get("clusterIP") == "None":
        if spec.get("externalIPs"):
            yield "spec.externalIPs is ignored for headless services"
        if spec.get("sessionAffinity") == "ClientIP":
            yield "spec.SessionAffinity is ignored for headless services"
    elif service_type != "ExternalName" and spec.get("externalIPs"):
        yield "spec.externalIPs is deprecated and may no longer be implemented in some clusters"
    if service_type == "ExternalName" and spec.get("externalIPs"):
        yield 'spec.externalIPs is ignored when spec.type is "ExternalName"'
    if service_type != "ExternalName" and spec.get("externalName"):
        yield 'spec.externalName is ignored when spec.type is not "ExternalName"'


def _ingress_warnings(_: Json, meta: Json, spec: Json) -> Warnings:
    name = "kubernetes.io/ingress.class"
    if name in (meta.get("annotations") or {}) and spec.get("ingressClassName") is None:
        yield f"annotation \"{name}\" is deprecated, please use 'spec.ingressClassName' instead"


def _nginx_path_warnings(spec: Json) -> list[str]:
    """Warn about the paths that ingress-nginx's webhook refuses (strict-validate-path-type)."""
    messages = [
        f"path {each['path']} cannot be used with pathType {each['pathType']}"
        for rule in spec.get("rules") or ()
        for each in (rule.get("http") or {}).get("paths") or ()
        if each.get("pathType") in ("Exact", "Prefix")
        and not LITERAL_PATH.fullmatch(each.get("path") or "")
    ]
    return [*messages, NGINX_REFUSES] if messages else []


def _claim_warnings(_: Json, meta: Json, spec: Json) -> Warnings:
    yield from _storage_class_warnings(meta)
    yield from _fractional_byte_warnings("spec", spec, ("storage",))


def _storage_class_warnings(meta: Json) -> Warnings:
    if STORAGE_CLASS_ANNOTATION in (meta.get("annotations") or {}):
        text = 'deprecated since v1.8; use "storageClassName" attribute instead'
        yield f"metadata.annotations[{STORAGE_CLASS_ANNOTATION}]: {text}"


def _persistent_volume_warnings(_: Json, meta: Json, spec: Json) -> Warnings:
    yield from _storage_class_warnings(meta)
    if spec.get("persistentVolumeReclaimPolicy") == "Recycle":
        yield (
            "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the "
            "recommended approach is to use dynamic provisioning."
        )
    required = (spec.get("nodeAffinity") or {}).get("required") or {}
    field_path = "spec.nodeAffinity.required.nodeSelectorTerms"
    terms = enumerate(required.get("nodeSelectorTerms") or ())
    yield from _node_selector_warnings(
        [(f"{field_path}[{number}]", each) for number, each in terms]
    )


_WARNINGS_BY_KIND = {
    "Ingress": _ingress_warnings,
    "PersistentVolume": _persistent_volume_warnings,
    "PersistentVolumeClaim": _claim_warnings,
    "Service": _service_warnings,
}
