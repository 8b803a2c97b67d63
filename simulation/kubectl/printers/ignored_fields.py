"""Fields of simulated kinds that ClusterLab stores but doesn't act on.

The simulator doesn't guess what a real cluster would do with them. Instead, the terminal lists them when the
object is created. Every spec field of the covered kinds is read by the engine, or is in one of the tables here.
A field is named "Struct.field", as in `known_fields.py`, and an entry covers everything below the field.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from simulation.kernel.messages import Message, phrase
from simulation.kube.api.schema.known_fields import element_type, struct_fields
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.api.serialization.token_volumes import strip_token_volume
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.objects.pod import Pod, PodSpec
from simulation.kube.objects.service import Service
from simulation.kube.objects.workload import CronJob
from simulation.kube.rules import gateways
from simulation.kube.rules.probe_hosts import is_cluster_name, is_loopback
from simulation.kube.rules.unstructured import get_map, get_maps, get_string

COVERED_KINDS = (
    *("Pod", "Deployment", "ReplicaSet", "ReplicationController", "DaemonSet", "StatefulSet"),
    *("Job", "CronJob", "Service", "Ingress", "Gateway", "HTTPRoute", "NetworkPolicy"),
    *("HorizontalPodAutoscaler", "PodDisruptionBudget", "PersistentVolumeClaim"),
)


class Note(NamedTuple):
    """The note for an ignored field."""

    key: str = "field-ignored"
    applies_to: Callable[[Any], object] = bool
    """Whether a value gets the note. The others are defaults, or are simulated."""


def _other_than(*values: object) -> Callable[[Any], bool]:
    return lambda value: value not in (None, "", *values)


def _is_other_host(host: Any) -> bool:
    return bool(host) and not is_loopback(str(host)) and not is_cluster_name(str(host))


def _is_required(reference: Any) -> bool:
    return isinstance(reference, dict) and not reference.get("optional")


def _has_url_filter(filters: Any) -> bool:
    types = (get_string(each, "type") for each in filters) if isinstance(filters, list) else ()
    return any(each in ("RequestRedirect", "URLRewrite") for each in types)


UNSIMULATED_VOLUMES = """
    awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc flexVolume flocker gcePersistentDisk gitRepo
    glusterfs image iscsi nfs photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume
""".split()  # noqa: SIM905
LOCALHOST_PROFILE = Note("field-profiles", lambda value: get_string(value, "type") == "Localhost")
FILTER = Note("field-filter", _other_than())

IGNORED_FIELDS: dict[str, Note] = {
    "PodSpec.schedulerName": Note("field-scheduler", _other_than("default-scheduler")),
    "PodSpec.resourceClaims": Note("field-devices"),
    "PodSpec.imagePullSecrets": Note("field-pull-secrets"),
    "PodSpec.hostUsers": Note(applies_to=_other_than(True)),
    "PodSpec.os": Note(applies_to=lambda value: get_string(value, "name") == "windows"),
    "PodSpec.schedulingGroup": Note(),
    "PodSpec.workloadRef": Note(),
    "PodSecurityContext.appArmorProfile": LOCALHOST_PROFILE,
    "PodSecurityContext.seccompProfile": LOCALHOST_PROFILE,
    "PodSecurityContext.sysctls": Note("field-sysctls"),
    "SecurityContext.appArmorProfile": LOCALHOST_PROFILE,
    "SecurityContext.seccompProfile": LOCALHOST_PROFILE,
    "SecurityContext.procMount": Note(applies_to=_other_than("Default")),
    "Container.restartPolicyRules": Note("field-restart-rules"),
    "Container.volumeDevices": Note(),
    "ContainerPort.hostIP": Note("field-host-ip", _other_than("0.0.0.0")),
    "EnvVarSource.fileKeyRef": Note("field-file-key", _is_required),
    "HTTPGetAction.host": Note("field-probe-host", _is_other_host),
    "TCPSocketAction.host": Note("field-probe-host", _is_other_host),
    "GRPCAction.service": Note("field-port-only"),
    "LifecycleHandler.httpGet": Note("field-port-only"),
    "Lifecycle.stopSignal": Note(),
    **{f"Volume.{name}": Note("field-empty-mount", _other_than()) for name in UNSIMULATED_VOLUMES},
    "VolumeProjection.clusterTrustBundle": Note("field-certificates"),
    "VolumeProjection.podCertificate": Note("field-certificates"),
    "VolumeProjection.serviceAccountToken": Note("field-token"),
    "RollingUpdateStatefulSetStrategy.maxUnavailable": Note(applies_to=_other_than(1)),
    "JobSpec.managedBy": Note(applies_to=_other_than("kubernetes.io/job-controller")),
    "PersistentVolumeClaimSpec.dataSource": Note("field-data-source"),
    "PersistentVolumeClaimSpec.dataSourceRef": Note("field-data-source"),
    "PersistentVolumeClaimSpec.volumeAttributesClassName": Note("field-volume-attributes"),
    "MetricIdentifier.selector": Note(),
    "ServicePort.appProtocol": Note(applies_to=lambda name: name in ("grpc", "kubernetes.io/h2c")),
    "IngressBackend.resource": Note(),
    "GatewaySpec.addresses": Note(),
    "GatewaySpec.allowedListeners": Note(
        applies_to=lambda value: get_string(get_map(value, "namespaces"), "from", "None") != "None"
    ),
    "GatewaySpec.defaultScope": Note(applies_to=_other_than("None")),
    "GatewaySpec.infrastructure": Note(
        "field-infrastructure",
        lambda value: get_map(value, "labels") or get_map(value, "annotations"),
    ),
    "GatewaySpec.tls": Note(),
    "Listener.protocol": Note(
        "field-listener-protocol", lambda name: name in ("TCP", "TLS", "UDP")
    ),
    "ListenerTLSConfig.frontendValidation": Note(),
    "ListenerTLSConfig.mode": Note(applies_to=_other_than("Terminate")),
    "ListenerTLSConfig.options": Note(),
    "HTTPRouteSpec.useDefaultGateways": Note(applies_to=_other_than("None")),
    "HTTPRouteRule.retry": Note(applies_to=_other_than()),
    "HTTPRouteRule.sessionPersistence": Note(applies_to=_other_than()),
    "HTTPRouteFilter.cors": FILTER,
    "HTTPRouteFilter.extensionRef": FILTER,
    "HTTPRouteFilter.externalAuth": FILTER,
    "HTTPRouteFilter.requestMirror": FILTER,
}

IGNORED_BY_BUILT_IN_CLASS: dict[str, Note] = {
    "GatewaySpec.infrastructure": Note(),
    "Listener.port": Note("field-listener-port", _other_than(80, 443)),
    "HTTPRouteRule.timeouts": Note("field-envoy-only"),
    "HTTPBackendRef.filters": Note("field-backend-filters", _has_url_filter),
}
"""Fields that Envoy Gateway acts on, but the built-in Gateway controller doesn't."""

INERT_FIELDS = (
    # The API server copies these into a field that is simulated, or requires that they agree with one.
    *("PodSpec.serviceAccount", "ServiceSpec.clusterIPs", "HTTPRouteFilter.type"),
    # A real cluster doesn't act on these either.
    *("HTTPRouteRule.name", "ObjectFieldSelector.apiVersion", "PodSchedulingGate.name"),
    *("PersistentVolumeClaim.apiVersion", "PersistentVolumeClaim.kind"),
    *("PersistentVolumeClaim.status", "VolumeResourceRequirements.limits"),
    # A pod with resource claims never starts.
    "ResourceRequirements.claims",
    # The nodes run Linux without SELinux.
    *("PodSecurityContext.seLinuxChangePolicy", "PodSecurityContext.seLinuxOptions"),
    *("PodSecurityContext.windowsOptions", "SecurityContext.windowsOptions"),
    "SecurityContext.seLinuxOptions",
    # Images have no setuid programs, and their users have no extra groups.
    *("SecurityContext.allowPrivilegeEscalation", "PodSecurityContext.supplementalGroupsPolicy"),
    # This only saves time on a volume with many files.
    "PodSecurityContext.fsGroupChangePolicy",
    # Nothing can be mounted below a volume.
    *("VolumeMount.mountPropagation", "VolumeMount.recursiveReadOnly"),
    # No program in a lab uses shared memory.
    "PodSpec.hostIPC",
    # You can only leave an attached shell by exiting it.
    "Container.stdinOnce",
)
"""Fields that can't change what happens to an object once it's admitted. They get no note."""

TOPOLOGY_ANNOTATIONS = (
    "service.kubernetes.io/topology-mode",
    "service.kubernetes.io/topology-aware-hints",
)


def field_types(struct: str) -> Mapping[str, str]:
    """Return a struct's fields and their types. An ephemeral container counts as a Container."""
    structs = struct_fields()
    match struct:
        case "Container":
            return structs["EphemeralContainer"]
        case "PodSpec":
            return structs[struct] | {"ephemeralContainers": "*Container"}
        case "HTTPBackendRef":
            return structs[struct] | {"filters": "*HTTPRouteFilter"}
    return structs.get(struct, {})


def ignored_field_notes(cluster: CoreCluster, obj: AnyObject) -> list[Message]:
    """Return a note for each field of the object that the simulator ignores."""
    kind = kind_of(obj)
    if kind not in COVERED_KINDS:
        return []
    table = IGNORED_FIELDS | (
        IGNORED_BY_BUILT_IN_CLASS if _uses_built_in_controller(cluster, obj) else {}
    )
    spec = strip_token_volume(to_json(obj, cluster.calendar)).get("spec")
    paths: dict[tuple[str, str], str] = {}
    for path, key in _find_ignored(table, field_types(kind)["spec"], spec, "spec"):
        paths.setdefault((path.rpartition(".")[2], key), path)
    notes = [_note(path, key) for (_, key), path in paths.items()]
    if isinstance(obj, Service):
        annotations = obj.metadata.annotations
        names = (name for name in TOPOLOGY_ANNOTATIONS if annotations.get(name) in ("Auto", "auto"))
        notes += [_note(name, "field-topology-mode") for name in names]
    return notes


def _find_ignored(
    table: Mapping[str, Note], struct: str, value: Any, path: str
) -> Iterator[tuple[str, str]]:
    """Yield the path and the note's key of each ignored field in a struct, or in a list of them."""
    types = field_types(struct)
    for item in value if isinstance(value, list) else [value]:
        for field, child in item.items() if types and isinstance(item, dict) else ():
            note, child_path = table.get(f"{struct}.{field}"), f"{path}.{field}"
            if note is not None and note.applies_to(child):
                yield child_path, note.key
            yield from _find_ignored(table, element_type(types.get(field, "")), child, child_path)


def _uses_built_in_controller(cluster: CoreCluster, obj: AnyObject) -> bool:
    """Return whether an object is a Gateway of the built-in controller, or a route of such a Gateway."""
    if not isinstance(obj, Unsimulated):
        return False
    references = get_maps(get_map(obj.rest, "spec"), "parentRefs")
    parents = (gateways.find_parent(cluster.store, obj, each) for each in references)
    classes = cluster.store.list("GatewayClass")
    return any(each and gateways.is_served(classes, each) for each in (obj, *parents))


def _note(field: str, key: str) -> Message:
    return phrase("note-field", field=field, remark=phrase(key))


def find_pod_spec(obj: AnyObject) -> tuple[str, PodSpec] | None:
    """Return the path and value of an object's pod spec, or None if it has none."""
    if isinstance(obj, Pod):
        return "spec", obj.spec
    if isinstance(obj, CronJob):
        return "spec.jobTemplate.spec.template.spec", obj.spec.job_template.spec.template.spec
    template = getattr(getattr(obj, "spec", None), "template", None)
    return ("spec.template.spec", template.spec) if template is not None else None
