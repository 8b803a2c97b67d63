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
from simulation.kube.api.manifests.decoding import drop_nulls, prune_unknown_fields, strict_errors
from simulation.kube.limits import ANNOTATIONS_BYTES_MAX
from simulation.kube.objects.kinds import KINDS
from simulation.kube.objects.wording import (
    SUBDOMAIN_MAX,
    ErrorList,
    invalid_value,
    required,
    validate_dns_1035_label,
    validate_dns_label,
    validate_dns_subdomain,
    validate_label_key,
    validate_label_value,
    validate_labels,
)

__all__ = ["ErrorList", "prune_unknown_fields", "strict_errors", "validate_object"]

FINALIZERS = ("foregroundDeletion", "kubernetes", "orphan")
"""Those that need no domain before their name."""


def validate_object(kind: str, content: dict[str, Any]) -> ErrorList:
    """Validate an object that has passed strict decoding."""
    content = drop_nulls(content)
    found = _metadata(kind, content.get("metadata") or {})
    check = _CHECKS.get(kind)
    if check is not None:
        return found + check(content)
    info = KINDS.get(kind)
    own = info.check(content) if info is not None and info.check is not None else []
    is_templated = info is not None and info.templated
    return found + (
        workload_checks.validate_replication_controller(content, own) if is_templated else own
    )


def _metadata(kind: str, meta: dict[str, Any]) -> ErrorList:
    is_own = kind in KINDS.own
    name, generate = meta.get("name"), meta.get("generateName")
    rule = NAME_RULES.get(kind, validate_dns_subdomain)
    found: ErrorList = []
    if generate:
        # What is generated ends in letters, so a dash at the end is all right.
        found += rule("metadata.generateName", f"{generate.removesuffix('-')}x"[:SUBDOMAIN_MAX])
    if not name and not generate:
        found.append(required("metadata.name", "name or generateName is required"))
    elif name:
        found += rule("metadata.name", name)
    if meta.get("namespace"):
        found += validate_dns_label("metadata.namespace", meta["namespace"])
    found += validate_labels("metadata.labels", meta.get("labels") or {})
    if kind == "Namespace" and name:
        # Its name is a label of it, too.
        found += validate_label_value("metadata.labels", name)
    annotations = meta.get("annotations") or {}
    for key in annotations:
        found += validate_label_key("metadata.annotations", key.lower())
    for number, each in enumerate(meta.get("finalizers") or ()):
        if is_own and "/" not in each and each not in FINALIZERS:
            text = "name is neither a standard finalizer name nor is it fully qualified"
            found.append(invalid_value(f"metadata.finalizers[{number}]", each, text))
    size = sum(len(f"{key}{value or ''}".encode()) for key, value in annotations.items())
    if size > ANNOTATIONS_BYTES_MAX:
        text = f"Too long: may not be more than {ANNOTATIONS_BYTES_MAX} bytes"
        found.append(("metadata.annotations", f"metadata.annotations: {text}"))
    return found


def _path_segment(path: str, name: str) -> ErrorList:
    """Identities may be named freely, as long as their names fit into an address."""
    if name in (".", ".."):
        return [invalid_value(path, name, f"may not be '{name}'")]
    return [invalid_value(path, name, f"may not contain '{sign}'") for sign in "/%" if sign in name]


NAME_RULES: dict[str, Callable[[str, str], ErrorList]] = {
    "ClusterRole": _path_segment,
    "ClusterRoleBinding": _path_segment,
    "Namespace": validate_dns_label,
    "Role": _path_segment,
    "RoleBinding": _path_segment,
    "Service": validate_dns_1035_label,
    "StatefulSet": validate_dns_label,
}

_CHECKS: dict[str, Callable[[dict[str, Any]], ErrorList]] = {
    "CertificateSigningRequest": other_checks.validate_signing_request,
    "ClusterRole": other_checks.validate_role,
    "ClusterRoleBinding": other_checks.validate_role_binding,
    "ConfigMap": other_checks.validate_config_data,
    "CronJob": job_checks.validate_cron_job,
    "CustomResourceDefinition": definition_checks.validate_crd,
    "DaemonSet": workload_checks.validate_daemon_set,
    "Deployment": workload_checks.validate_deployment,
    "EndpointSlice": endpoint_checks.validate_endpoint_slice,
    "Endpoints": endpoint_checks.validate_endpoints,
    "HorizontalPodAutoscaler": autoscaler_checks.validate_autoscaler,
    "Ingress": network_checks.validate_ingress,
    "IngressClass": network_checks.validate_ingress_class,
    "Job": job_checks.validate_job,
    "LimitRange": other_checks.validate_limit_range,
    "NetworkPolicy": network_checks.validate_network_policy,
    "PersistentVolume": persistent_volume_checks.validate_persistent_volume,
    "PersistentVolumeClaim": storage_checks.validate_claim,
    "Pod": ephemeral_checks.validate_pod_with_ephemeral,
    "PodDisruptionBudget": other_checks.validate_disruption_budget,
    "PriorityClass": other_checks.validate_priority_class,
    "ReplicaSet": workload_checks.validate_replica_set,
    "ResourceQuota": quota_checks.validate_resource_quota,
    "Role": other_checks.validate_role,
    "RoleBinding": other_checks.validate_role_binding,
    "Secret": other_checks.validate_secret,
    "Service": network_checks.validate_service,
    "ServiceCIDR": network_checks.validate_service_cidr,
    "StatefulSet": workload_checks.validate_stateful_set,
    "StorageClass": storage_checks.validate_storage_class,
}
