"""Go type names of API fields, for the API server's type error messages.

OpenAPI, and therefore `known_fields.py`, only has strings and integers, but the messages name types such as
ServiceType and int64.
"""

from functools import cache

from simulation.kube.api.schema.known_fields import element_type

NAMED = """
AppArmorProfile: type=AppArmorProfileType
Capabilities: add=Capability drop=Capability
ConfigMap: binaryData=[]uint8
ConfigMapNodeConfigSource: uid=types.UID
Container: restartPolicy=ContainerRestartPolicy terminationMessagePolicy=TerminationMessagePolicy
  imagePullPolicy=PullPolicy
ContainerPort: protocol=Protocol
ContainerResizePolicy: resourceName=ResourceName restartPolicy=ResourceResizeRestartPolicy
ContainerResourceMetricSource: name=ResourceName
CronJobSpec: startingDeadlineSeconds=int64 concurrencyPolicy=ConcurrencyPolicy
CustomResourceConversion: strategy=ConversionStrategyType
CustomResourceDefinitionCondition: type=CustomResourceDefinitionConditionType status=ConditionStatus
CustomResourceDefinitionSpec: scope=ResourceScope
DaemonSetUpdateStrategy: type=DaemonSetUpdateStrategyType
DeploymentStrategy: type=DeploymentStrategyType
EmptyDirVolumeSource: medium=StorageMedium
EndpointPort: protocol=Protocol
EndpointSlice: addressType=AddressType
EphemeralContainer: restartPolicy=ContainerRestartPolicy
  terminationMessagePolicy=TerminationMessagePolicy imagePullPolicy=PullPolicy
HPAScalingPolicy: type=v2.HPAScalingPolicyType
HPAScalingRules: selectPolicy=v2.ScalingPolicySelect
HTTPGetAction: scheme=URIScheme
HTTPIngressPath: pathType=PathType
HostPathVolumeSource: type=HostPathType
ImageVolumeSource: pullPolicy=PullPolicy
JobSpec: activeDeadlineSeconds=int64 completionMode=CompletionMode
  podReplacementPolicy=PodReplacementPolicy
LabelSelectorRequirement: operator=LabelSelectorOperator
LeaseSpec: strategy=CoordinatedLeaseStrategy
Lifecycle: stopSignal=Signal
LimitRangeItem: type=LimitType
MetricSpec: type=v2.MetricSourceType
MetricTarget: type=v2.MetricTargetType
NamespaceSpec: finalizers=FinalizerName
NetworkPolicyPort: protocol=Protocol
NetworkPolicySpec: policyTypes=PolicyType
NodeSelectorRequirement: operator=NodeSelectorOperator
ObjectMeta: uid=types.UID generation=int64 deletionGracePeriodSeconds=int64
ObjectReference: uid=types.UID
OwnerReference: uid=types.UID
PersistentVolumeClaimSpec: accessModes=PersistentVolumeAccessMode volumeMode=PersistentVolumeMode
PersistentVolumeSpec: accessModes=PersistentVolumeAccessMode
  persistentVolumeReclaimPolicy=PersistentVolumeReclaimPolicy volumeMode=PersistentVolumeMode
PodDisruptionBudgetSpec: unhealthyPodEvictionPolicy=UnhealthyPodEvictionPolicyType
PodFailurePolicyOnExitCodesRequirement: operator=PodFailurePolicyOnExitCodesOperator
PodFailurePolicyOnPodConditionsPattern: type=PodConditionType status=ConditionStatus
PodFailurePolicyRule: action=PodFailurePolicyAction
PodOS: name=OSName
PodReadinessGate: conditionType=PodConditionType
PodSecurityContext: runAsUser=int64 runAsGroup=int64 supplementalGroups=int64
  supplementalGroupsPolicy=SupplementalGroupsPolicy fsGroup=int64
  fsGroupChangePolicy=PodFSGroupChangePolicy seLinuxChangePolicy=PodSELinuxChangePolicy
PodSpec: restartPolicy=RestartPolicy terminationGracePeriodSeconds=int64 activeDeadlineSeconds=int64
  dnsPolicy=DNSPolicy preemptionPolicy=PreemptionPolicy
PriorityClass: preemptionPolicy=PreemptionPolicy
Probe: terminationGracePeriodSeconds=int64
ResourceMetricSource: name=ResourceName
ResourceQuotaSpec: scopes=ResourceQuotaScope
ScopedResourceSelectorRequirement: scopeName=ResourceQuotaScope operator=ScopeSelectorOperator
SeccompProfile: type=SeccompProfileType
Secret: data=[]uint8 type=SecretType
SecurityContext: runAsUser=int64 runAsGroup=int64 procMount=ProcMountType
ServiceAccountTokenProjection: expirationSeconds=int64
ServicePort: protocol=Protocol
ServiceSpec: type=ServiceType sessionAffinity=ServiceAffinity
  externalTrafficPolicy=ServiceExternalTrafficPolicy ipFamilies=IPFamily
  ipFamilyPolicy=IPFamilyPolicy internalTrafficPolicy=ServiceInternalTrafficPolicy
SleepAction: seconds=int64
StatefulSetPersistentVolumeClaimRetentionPolicy:
  whenDeleted=PersistentVolumeClaimRetentionPolicyType
  whenScaled=PersistentVolumeClaimRetentionPolicyType
StatefulSetSpec: podManagementPolicy=PodManagementPolicyType
StatefulSetUpdateStrategy: type=StatefulSetUpdateStrategyType
StorageClass: reclaimPolicy=PersistentVolumeReclaimPolicy volumeBindingMode=VolumeBindingMode
Taint: effect=TaintEffect
Toleration: operator=TolerationOperator effect=TaintEffect tolerationSeconds=int64
TopologySpreadConstraint: whenUnsatisfiable=UnsatisfiableConstraintAction
  nodeAffinityPolicy=NodeInclusionPolicy nodeTaintsPolicy=NodeInclusionPolicy
VolumeMount: recursiveReadOnly=RecursiveReadOnlyMode mountPropagation=MountPropagationMode
"""
"""Fields whose Go type is not the one that PLAIN has for theirs; those of packages other than v1 with it."""

PLAIN = {
    "a": "runtime.RawExtension",
    "b": "bool",
    "i": "int32",
    "s": "string",
    "t": "string",
    "x": "int32",
}
"""Go reads what may be a number or a text as a number, unless it is in quotes."""

RENAMED = {"ContainerClaim": "ResourceClaim"}

AUTOSCALING = frozenset(
    (
        *("ContainerResourceMetricSource", "CrossVersionObjectReference", "ExternalMetricSource"),
        *("HPAScalingPolicy", "HPAScalingRules", "HorizontalPodAutoscalerBehavior"),
        *("HorizontalPodAutoscalerSpec", "HorizontalPodAutoscalerStatus", "MetricIdentifier"),
        *("MetricSpec", "MetricTarget", "ObjectMetricSource", "PodsMetricSource"),
        "ResourceMetricSource",
    )
)
"""Structures of package v2; all others are in one called v1."""


@cache
def _named() -> dict[tuple[str, str], str]:
    found: dict[tuple[str, str], str] = {}
    owner = ""
    for line in NAMED.strip().splitlines():
        words = line.split()
        if not line.startswith(" "):
            owner = words.pop(0).removesuffix(":")
        found.update({(owner, field): type for field, _, type in (w.partition("=") for w in words)})
    return found


def go_type(owner: str, field: str, type: str) -> str:
    """Return the Go type of a field or of what it holds; type: as in `known_fields.py`."""
    if type.startswith("*"):
        return f"[]{go_type(owner, field, type[1:])}"
    if type == "{q}":
        return "v1.ResourceList"
    if type.startswith("{"):
        return f"map[string]{go_type(owner, field, element_type(type))}"
    name = _named().get((owner, field))
    if name is None and type in PLAIN:
        return PLAIN[type]
    name = name or RENAMED.get(type, type)
    if "." in name or name in ("[]uint8", "int64"):
        return name
    return f"v2.{name}" if name in AUTOSCALING else f"v1.{name}"
