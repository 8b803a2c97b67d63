"""Validation for objects of any kind: checks the metadata, then calls the kind's validator.

As upstream, this step follows strict decoding (unknown fields, wrong types), and covers what the simulation
knows about the kind. Both steps return (path, message) pairs, with the messages of pkg/apis/*/validation.
"""

from collections.abc import Callable
from typing import Any

from simulation.kube.api.manifests import (
    autoscaler_checks,
    definition_checks,
    endpoint_checks,
    ephemeral_checks,
    job_checks,
    network_checks,
    other_checks,
    persistent_volume_checks,
    quota_checks,
    storage_checks,
    workload_checks,
)
from simulation.kube.api.manifests.decoding import strict, without_nulls, without_unknown
from simulation.kube.limits import ANNOTATIONS_BYTES_MAX
from simulation.kube.objects.kinds import KINDS
from simulation.kube.objects.wording import (
    SUBDOMAIN_MAX,
    Found,
    bad,
    dns_1035,
    dns_label,
    label_key,
    label_value,
    labels,
    required,
    subdomain,
)

__all__ = ["Found", "invalid", "strict", "without_unknown"]

FINALIZERS = ("foregroundDeletion", "kubernetes", "orphan")
"""Those that need no domain before their name."""


def invalid(kind: str, content: dict[str, Any]) -> Found:
    """Validate an object that has passed strict decoding."""
    content = without_nulls(content)
    found = _metadata(kind, content.get("metadata") or {})
    check = _CHECKS.get(kind)
    if check is not None:
        return found + check(content)
    info = KINDS.get(kind)
    own = info.check(content) if info is not None and info.check is not None else []
    is_templated = info is not None and info.templated
    return found + (workload_checks.templated(content, own) if is_templated else own)


def _metadata(kind: str, meta: dict[str, Any]) -> Found:
    is_own = kind in KINDS.own
    name, generate = meta.get("name"), meta.get("generateName")
    rule = NAME_RULES.get(kind, subdomain)
    found: Found = []
    if generate:
        # What is generated ends in letters, so a dash at the end is all right.
        found += rule("metadata.generateName", f"{generate.removesuffix('-')}x"[:SUBDOMAIN_MAX])
    if not name and not generate:
        found.append(required("metadata.name", "name or generateName is required"))
    elif name:
        found += rule("metadata.name", name)
    if meta.get("namespace"):
        found += dns_label("metadata.namespace", meta["namespace"])
    found += labels("metadata.labels", meta.get("labels") or {})
    if kind == "Namespace" and name:
        # Its name is a label of it, too.
        found += label_value("metadata.labels", name)
    annotations = meta.get("annotations") or {}
    for key in annotations:
        found += label_key("metadata.annotations", key.lower())
    for number, each in enumerate(meta.get("finalizers") or ()):
        if is_own and "/" not in each and each not in FINALIZERS:
            text = "name is neither a standard finalizer name nor is it fully qualified"
            found.append(bad(f"metadata.finalizers[{number}]", each, text))
    size = sum(len(f"{key}{value or ''}".encode()) for key, value in annotations.items())
    if size > ANNOTATIONS_BYTES_MAX:
        text = f"Too long: may not be more than {ANNOTATIONS_BYTES_MAX} bytes"
        found.append(("metadata.annotations", f"metadata.annotations: {text}"))
    return found


def _path_segment(path: str, name: str) -> Found:
    """Identities may be named freely, as long as their names fit into an address."""
    if name in (".", ".."):
        return [bad(path, name, f"may not be '{name}'")]
    return [bad(path, name, f"may not contain '{sign}'") for sign in "/%" if sign in name]


NAME_RULES: dict[str, Callable[[str, str], Found]] = {
    "ClusterRole": _path_segment,
    "ClusterRoleBinding": _path_segment,
    "Namespace": dns_label,
    "Role": _path_segment,
    "RoleBinding": _path_segment,
    "Service": dns_1035,
    "StatefulSet": dns_label,
}

_CHECKS: dict[str, Callable[[dict[str, Any]], Found]] = {
    "CertificateSigningRequest": other_checks.signing_request,
    "ClusterRole": other_checks.role,
    "ClusterRoleBinding": other_checks.binding,
    "ConfigMap": other_checks.config,
    "CronJob": job_checks.cronjob,
    "CustomResourceDefinition": definition_checks.definition,
    "DaemonSet": workload_checks.daemonset,
    "Deployment": workload_checks.deployment,
    "EndpointSlice": endpoint_checks.endpoint_slice,
    "Endpoints": endpoint_checks.endpoints,
    "HorizontalPodAutoscaler": autoscaler_checks.autoscaler,
    "Ingress": network_checks.ingress,
    "IngressClass": network_checks.ingress_class,
    "Job": job_checks.job,
    "LimitRange": other_checks.limit_range,
    "NetworkPolicy": network_checks.network_policy,
    "PersistentVolume": persistent_volume_checks.volume,
    "PersistentVolumeClaim": storage_checks.claim,
    "Pod": ephemeral_checks.pod,
    "PodDisruptionBudget": other_checks.budget,
    "PriorityClass": other_checks.priority_class,
    "ReplicaSet": workload_checks.replicaset,
    "ResourceQuota": quota_checks.quota,
    "Role": other_checks.role,
    "RoleBinding": other_checks.binding,
    "Secret": other_checks.secret,
    "Service": network_checks.service,
    "ServiceCIDR": network_checks.service_range,
    "StatefulSet": workload_checks.statefulset,
    "StorageClass": storage_checks.storage_class,
}
