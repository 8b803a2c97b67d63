"""Validation for objects of any kind: checks the metadata, then calls the kind's validator.

As upstream, this step follows strict decoding (unknown fields, wrong types), and covers what the simulation
knows about the kind. Both steps return (path, message) pairs, with the messages of pkg/apis/*/validation.
"""

from collections.abc import Callable
from typing import Any

from simulation.kube.api.schema.strict import drop_nulls
from simulation.kube.api.validation import (
    apps,
    autoscaling,
    batch,
    config_and_policy,
    crds,
    endpoints,
    ephemeral_containers,
    gateways,
    http_routes,
    networking,
    persistent_volumes,
    resource_quotas,
    storage,
)
from simulation.kube.limits import ANNOTATIONS_BYTES_MAX
from simulation.kube.objects.field_errors import (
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
from simulation.kube.objects.kinds import KINDS

FINALIZERS = ("foregroundDeletion", "kubernetes", "orphan")
"""Those that need no domain before their name."""
RATCHETED_KINDS = ("Gateway", "GatewayClass", "HTTPRoute", "ReferenceGrant")
"""As with any CRD, an update of these may keep an invalid spec, as long as it doesn't change."""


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
    return found + (apps.validate_replication_controller(content, own) if is_templated else own)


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
    "CertificateSigningRequest": config_and_policy.validate_signing_request,
    "ClusterRole": config_and_policy.validate_role,
    "ClusterRoleBinding": config_and_policy.validate_role_binding,
    "ConfigMap": config_and_policy.validate_config_data,
    "CronJob": batch.validate_cron_job,
    "CustomResourceDefinition": crds.validate_crd,
    "DaemonSet": apps.validate_daemon_set,
    "Deployment": apps.validate_deployment,
    "EndpointSlice": endpoints.validate_endpoint_slice,
    "Endpoints": endpoints.validate_endpoints,
    "Gateway": gateways.validate_gateway,
    "GatewayClass": gateways.validate_gateway_class,
    "HTTPRoute": http_routes.validate_http_route,
    "HorizontalPodAutoscaler": autoscaling.validate_autoscaler,
    "Ingress": networking.validate_ingress,
    "IngressClass": networking.validate_ingress_class,
    "Job": batch.validate_job,
    "LimitRange": config_and_policy.validate_limit_range,
    "NetworkPolicy": networking.validate_network_policy,
    "PersistentVolume": persistent_volumes.validate_persistent_volume,
    "PersistentVolumeClaim": storage.validate_claim,
    "Pod": ephemeral_containers.validate_pod_with_ephemeral,
    "PodDisruptionBudget": config_and_policy.validate_disruption_budget,
    "PriorityClass": config_and_policy.validate_priority_class,
    "ReferenceGrant": gateways.validate_reference_grant,
    "ReplicaSet": apps.validate_replica_set,
    "ResourceQuota": resource_quotas.validate_resource_quota,
    "Role": config_and_policy.validate_role,
    "RoleBinding": config_and_policy.validate_role_binding,
    "Secret": config_and_policy.validate_secret,
    "Service": networking.validate_service,
    "ServiceCIDR": networking.validate_service_cidr,
    "StatefulSet": apps.validate_stateful_set,
    "StorageClass": storage.validate_storage_class,
}
