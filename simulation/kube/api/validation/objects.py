"""Validation for objects of any kind: checks the metadata, then calls the kind's validator.

As upstream, this step follows strict decoding (unknown fields, wrong types), and covers what the simulation
knows about the kind. Both steps return (path, message) pairs, with the messages of pkg/apis/*/validation.
"""

import re
from collections.abc import Callable
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.defaults.gateways import GATEWAY_DEFAULTERS
from simulation.kube.api.schema.gateway_api import gateways, http_routes
from simulation.kube.api.schema.strict import drop_nulls
from simulation.kube.api.validation import (
    apps,
    autoscaling,
    batch,
    cluster_objects,
    config_and_policy,
    crds,
    csi,
    endpoints,
    ephemeral_containers,
    networking,
    persistent_volumes,
    resource_quotas,
    services,
    signing_requests,
    storage,
)
from simulation.kube.api.validation.cluster_objects import FINALIZER_MESSAGE, STANDARD_FINALIZERS
from simulation.kube.api.validation.common import validate_path_segment
from simulation.kube.api.validation.waivers import waivable, waive_rules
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
    validate_labels,
)
from simulation.kube.objects.kinds import KINDS

RATCHETED_KINDS = ("Gateway", "GatewayClass", "HTTPRoute", "ReferenceGrant")
"""As with any CRD, an update of these may keep an invalid spec, as long as it doesn't change."""


def validate_object(kind: str, content: dict[str, Any]) -> ErrorList:
    """Validate an object that has passed strict decoding."""
    content = drop_nulls(content, type=kind)
    errors = _validate_metadata(kind, content.get("metadata") or {})
    check = _CHECKS.get(kind)
    if check is not None:
        return errors + check(content)
    info = KINDS.get(kind)
    kind_errors = info.check(content) if info is not None and info.check is not None else []
    if info is not None and info.templated:
        return errors + apps.validate_replication_controller(content, kind_errors)
    return errors + kind_errors


def drop_existing_errors(kind: str, errors: ErrorList, content: Json, stored: Json) -> ErrorList:
    """Return an update's errors, except for those that the stored object has and may keep."""
    existing = set(validate_object(kind, stored))
    apply_defaults = GATEWAY_DEFAULTERS.get(kind, dict)
    is_ratcheted = kind in RATCHETED_KINDS and (
        apply_defaults(content).get("spec") == apply_defaults(stored).get("spec")
    )
    if not is_ratcheted:
        with waive_rules():
            existing.difference_update(validate_object(kind, stored))
    return [error for error in errors if error not in existing]


def _validate_metadata(kind: str, meta: dict[str, Any]) -> ErrorList:
    is_built_in = kind in KINDS.built_in
    name, generate_name = meta.get("name"), meta.get("generateName")
    rule = NAME_RULES.get(kind, validate_dns_subdomain)
    errors: ErrorList = []
    if generate_name:
        # A random suffix is appended, so a trailing dash is fine.
        errors += rule(
            "metadata.generateName", re.sub(r"[-.]$", "x", generate_name)[:SUBDOMAIN_MAX]
        )
    if not name and not generate_name:
        errors.append(required("metadata.name", "name or generateName is required"))
    elif name:
        errors += rule("metadata.name", name)
    if meta.get("namespace"):
        errors += validate_dns_label("metadata.namespace", meta["namespace"])
    labels = meta.get("labels") or {}
    if kind == "Namespace" and name:
        labels = {**labels, "kubernetes.io/metadata.name": name}
    errors += validate_labels("metadata.labels", labels)
    annotations = meta.get("annotations") or {}
    for key in annotations:
        errors += validate_label_key("metadata.annotations", key.lower())
    errors += waivable(
        _validate_owners(meta.get("ownerReferences", []))
        + _validate_finalizers(meta.get("finalizers", []))
    )
    for index, each in enumerate(meta.get("finalizers") or ()):
        if is_built_in and "/" not in each and each not in STANDARD_FINALIZERS:
            errors.append(invalid_value(f"metadata.finalizers[{index}]", each, FINALIZER_MESSAGE))
    size = sum(len(f"{key}{value or ''}".encode()) for key, value in annotations.items())
    if size > ANNOTATIONS_BYTES_MAX:
        text = f"Too long: may not be more than {ANNOTATIONS_BYTES_MAX} bytes"
        errors.append(("metadata.annotations", f"metadata.annotations: {text}"))
    return errors


def _validate_owners(references: list[Json]) -> ErrorList:
    path = "metadata.ownerReferences"
    errors: ErrorList = []
    for owner in references:
        version = owner.get("apiVersion", "")
        if version.count("/") > 1 or not version.rpartition("/")[2]:
            errors.append(invalid_value(f"{path}.apiVersion", version, "version must not be empty"))
        errors += [
            invalid_value(f"{path}.{field}", "", "must not be empty")
            for field in ("kind", "name", "uid")
            if not owner.get(field)
        ]
    # The API server drops repeated references first.
    controllers = {
        each.get("uid"): f"{each.get('kind')}/{each.get('name')}"
        for each in references
        if each.get("controller")
    }
    if len(controllers) > 1:
        text = 'Only one reference can have Controller set to true. Found "true" in references for '
        errors.append(invalid_value(path, references, text + " and ".join(controllers.values())))
    return errors


def _validate_finalizers(names: list[str]) -> ErrorList:
    path = "metadata.finalizers"
    errors = [error for name in names for error in validate_label_key(path, name)]
    if "orphan" in names and "foregroundDeletion" in names:
        errors.append(
            invalid_value(path, names, "finalizer orphan and foregroundDeletion cannot be both set")
        )
    return errors


NAME_RULES: dict[str, Callable[[str, str], ErrorList]] = {
    "CertificateSigningRequest": validate_path_segment,
    "ClusterRole": validate_path_segment,
    "ClusterRoleBinding": validate_path_segment,
    "Event": validate_path_segment,
    "Namespace": validate_dns_label,
    "PodDisruptionBudget": validate_path_segment,
    "Role": validate_path_segment,
    "RoleBinding": validate_path_segment,
    "Service": validate_dns_1035_label,
    "StatefulSet": validate_dns_label,
}

_CHECKS: dict[str, Callable[[dict[str, Any]], ErrorList]] = {
    "CSIDriver": csi.validate_csi_driver,
    "CertificateSigningRequest": signing_requests.validate_signing_request,
    "ClusterRole": config_and_policy.validate_role,
    "ClusterRoleBinding": config_and_policy.validate_role_binding,
    "ConfigMap": config_and_policy.validate_config_data,
    "ControllerRevision": cluster_objects.validate_controller_revision,
    "CronJob": batch.validate_cron_job,
    "CustomResourceDefinition": crds.validate_crd,
    "DaemonSet": apps.validate_daemon_set,
    "Deployment": apps.validate_deployment,
    "EndpointSlice": endpoints.validate_endpoint_slice,
    "Endpoints": endpoints.validate_endpoints,
    "Event": cluster_objects.validate_event,
    "Gateway": gateways.validate_gateway,
    "GatewayClass": gateways.validate_gateway_class,
    "HTTPRoute": http_routes.validate_http_route,
    "HorizontalPodAutoscaler": autoscaling.validate_autoscaler,
    "IPAddress": cluster_objects.validate_address_object,
    "Ingress": networking.validate_ingress,
    "IngressClass": networking.validate_ingress_class,
    "Job": batch.validate_job,
    "Lease": cluster_objects.validate_lease,
    "LimitRange": config_and_policy.validate_limit_range,
    "Namespace": cluster_objects.validate_namespace,
    "NetworkPolicy": networking.validate_network_policy,
    "Node": cluster_objects.validate_node,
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
    "RuntimeClass": cluster_objects.validate_runtime_class,
    "Secret": config_and_policy.validate_secret,
    "Service": services.validate_service,
    "ServiceCIDR": networking.validate_service_cidr,
    "StatefulSet": apps.validate_stateful_set,
    "StorageClass": storage.validate_storage_class,
    "VolumeAttachment": csi.validate_volume_attachment,
}
