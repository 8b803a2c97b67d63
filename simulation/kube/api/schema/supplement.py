"""Hand-written additions to the Kubernetes schema. The tables use the notation of `known_fields.py`."""

GATEWAY_FIELDS = """
AllowedRoutes: namespaces=RouteNamespaces kinds=a
GRPCRoute: kind=s apiVersion=s metadata=ObjectMeta spec=a status=a
Gateway: kind=s apiVersion=s metadata=ObjectMeta spec=GatewaySpec status=a
GatewayClass: kind=s apiVersion=s metadata=ObjectMeta spec=GatewayClassSpec status=a
GatewayClassSpec: controllerName=s parametersRef=a description=s
GatewaySpec: gatewayClassName=s listeners=*Listener addresses=a infrastructure=a allowedListeners=a
  tls=a defaultScope=s
HTTPBackendRef: group=s kind=s name=s namespace=s port=i weight=i filters=a
HTTPHeaderFilter: set=*HTTPHeader add=*HTTPHeader remove=*s
HTTPHeaderMatch: type=s name=s value=s
HTTPPathMatch: type=s value=s
HTTPPathModifier: type=s replaceFullPath=s replacePrefixMatch=s
HTTPQueryParamMatch: type=s name=s value=s
HTTPRequestRedirectFilter: scheme=s hostname=s path=HTTPPathModifier port=i statusCode=i
HTTPRoute: kind=s apiVersion=s metadata=ObjectMeta spec=HTTPRouteSpec status=a
HTTPRouteFilter: type=s requestHeaderModifier=HTTPHeaderFilter
  responseHeaderModifier=HTTPHeaderFilter requestMirror=a requestRedirect=HTTPRequestRedirectFilter
  urlRewrite=HTTPURLRewriteFilter cors=a externalAuth=a extensionRef=a
HTTPRouteMatch: path=HTTPPathMatch headers=*HTTPHeaderMatch queryParams=*HTTPQueryParamMatch method=s
HTTPRouteRule: name=s matches=*HTTPRouteMatch filters=*HTTPRouteFilter backendRefs=*HTTPBackendRef
  timeouts=a retry=a sessionPersistence=a
HTTPRouteSpec: parentRefs=*RouteParentReference hostnames=*s rules=*HTTPRouteRule
  useDefaultGateways=s
HTTPURLRewriteFilter: hostname=s path=HTTPPathModifier
Listener: name=s hostname=s port=i protocol=s tls=ListenerTLSConfig allowedRoutes=AllowedRoutes
ListenerTLSConfig: mode=s certificateRefs=*SecretObjectReference frontendValidation=a options={s}
ReferenceGrant: kind=s apiVersion=s metadata=ObjectMeta spec=ReferenceGrantSpec
ReferenceGrantFrom: group=s kind=s namespace=s
ReferenceGrantSpec: from=*ReferenceGrantFrom to=*ReferenceGrantTo
ReferenceGrantTo: group=s kind=s name=s
RouteNamespaces: from=s selector=LabelSelector
RouteParentReference: group=s kind=s namespace=s name=s sectionName=s port=i
SecretObjectReference: group=s kind=s name=s namespace=s
"""
"""The Gateway API kinds, which are CRDs in a real cluster."""

EXTRA_FIELDS = """
Event: note=s regarding=ObjectReference reportingController=s deprecatedCount=i
  deprecatedFirstTimestamp=t deprecatedLastTimestamp=t deprecatedSource=EventSource
HorizontalPodAutoscalerStatus: currentCPUUtilizationPercentage=i
PodSpec: workloadRef=a
"""
"""Fields from other versions that a lab accepts but doesn't publish: those of events.k8s.io/v1 and
autoscaling/v1, and `workloadRef` from Kubernetes 1.35."""

UNCHECKED_FIELDS = """
CustomResourceConversion: webhook=a
CustomResourceDefinitionVersion: subresources=a selectableFields=a
CustomResourceValidation: openAPIV3Schema=a
"""
"""Parts of a CRD that strict decoding leaves to `validation/crds.py`. Stored CRDs can have unknown fields
there, and a stored CRD that fails strict decoding no longer defines its kind."""

FIELD_ORDER = """
APIResource: name singularName namespaced group version kind verbs shortNames categories
"""
"""The declaration order of structs that kubectl prints but that aren't in the protobuf table."""

GO_TYPE_NAMES = """
AppArmorProfile: type=AppArmorProfileType
Capabilities: add=Capability drop=Capability
ConfigMapNodeConfigSource: uid=types.UID
Container: restartPolicy=ContainerRestartPolicy terminationMessagePolicy=TerminationMessagePolicy
  imagePullPolicy=PullPolicy
ContainerPort: protocol=Protocol
ContainerResizePolicy: resourceName=ResourceName restartPolicy=ResourceResizeRestartPolicy
ContainerResourceMetricSource: name=v1.ResourceName
CronJobSpec: concurrencyPolicy=ConcurrencyPolicy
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
HPAScalingPolicy: type=HPAScalingPolicyType
HPAScalingRules: selectPolicy=ScalingPolicySelect
HTTPGetAction: scheme=URIScheme
HTTPIngressPath: pathType=PathType
HostPathVolumeSource: type=HostPathType
ImageVolumeSource: pullPolicy=PullPolicy
JobSpec: completionMode=CompletionMode podReplacementPolicy=PodReplacementPolicy
LabelSelectorRequirement: operator=LabelSelectorOperator
LeaseSpec: strategy=CoordinatedLeaseStrategy
Lifecycle: stopSignal=Signal
LimitRangeItem: type=LimitType
MetricSpec: type=MetricSourceType
MetricTarget: type=MetricTargetType
NamespaceSpec: finalizers=FinalizerName
NetworkPolicyPort: protocol=Protocol
NetworkPolicySpec: policyTypes=PolicyType
NodeSelectorRequirement: operator=NodeSelectorOperator
ObjectMeta: uid=types.UID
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
PodSecurityContext: supplementalGroupsPolicy=SupplementalGroupsPolicy
  fsGroupChangePolicy=PodFSGroupChangePolicy seLinuxChangePolicy=PodSELinuxChangePolicy
PodSpec: restartPolicy=RestartPolicy dnsPolicy=DNSPolicy preemptionPolicy=PreemptionPolicy
PriorityClass: preemptionPolicy=PreemptionPolicy
ResourceMetricSource: name=v1.ResourceName
ResourceQuotaSpec: scopes=ResourceQuotaScope
ScopedResourceSelectorRequirement: scopeName=ResourceQuotaScope operator=ScopeSelectorOperator
SeccompProfile: type=SeccompProfileType
Secret: type=SecretType
SecurityContext: procMount=ProcMountType
ServicePort: protocol=Protocol
ServiceSpec: type=ServiceType sessionAffinity=ServiceAffinity
  externalTrafficPolicy=ServiceExternalTrafficPolicy ipFamilies=IPFamily
  ipFamilyPolicy=IPFamilyPolicy internalTrafficPolicy=ServiceInternalTrafficPolicy
StatefulSetPersistentVolumeClaimRetentionPolicy:
  whenDeleted=PersistentVolumeClaimRetentionPolicyType
  whenScaled=PersistentVolumeClaimRetentionPolicyType
StatefulSetSpec: podManagementPolicy=PodManagementPolicyType
StatefulSetUpdateStrategy: type=StatefulSetUpdateStrategyType
StorageClass: reclaimPolicy=PersistentVolumeReclaimPolicy volumeBindingMode=VolumeBindingMode
Taint: effect=TaintEffect
Toleration: operator=TolerationOperator effect=TaintEffect
TopologySpreadConstraint: whenUnsatisfiable=UnsatisfiableConstraintAction
  nodeAffinityPolicy=NodeInclusionPolicy nodeTaintsPolicy=NodeInclusionPolicy
VolumeMount: recursiveReadOnly=RecursiveReadOnlyMode mountPropagation=MountPropagationMode
"""
"""Named Go types of string fields. Type errors mention them. The package defaults to the struct's own."""

ENUMS = """
AppArmorProfile: type=Localhost,RuntimeDefault,Unconfined
AzureDiskVolumeSource: cachingMode=None,ReadOnly,ReadWrite kind=Dedicated,Managed,Shared
Container: imagePullPolicy=Always,IfNotPresent,Never
  terminationMessagePolicy=FallbackToLogsOnError,File
ContainerPort: protocol=SCTP,TCP,UDP
ContainerStatus:
  stopSignal=SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,SIGPOLL,SIGPROF,SIGPWR,SIGQUIT,SIGRTMAX,SIGRTMAX-1,SIGRTMAX-10,SIGRTMAX-11,SIGRTMAX-12,SIGRTMAX-13,SIGRTMAX-14,SIGRTMAX-2,SIGRTMAX-3,SIGRTMAX-4,SIGRTMAX-5,SIGRTMAX-6,SIGRTMAX-7,SIGRTMAX-8,SIGRTMAX-9,SIGRTMIN,SIGRTMIN+1,SIGRTMIN+10,SIGRTMIN+11,SIGRTMIN+12,SIGRTMIN+13,SIGRTMIN+14,SIGRTMIN+15,SIGRTMIN+2,SIGRTMIN+3,SIGRTMIN+4,SIGRTMIN+5,SIGRTMIN+6,SIGRTMIN+7,SIGRTMIN+8,SIGRTMIN+9,SIGSEGV,SIGSTKFLT,SIGSTOP,SIGSYS,SIGTERM,SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGVTALRM,SIGWINCH,SIGXCPU,SIGXFSZ
CronJobSpec: concurrencyPolicy=Allow,Forbid,Replace
DaemonSetUpdateStrategy: type=OnDelete,RollingUpdate
DeploymentStrategy: type=Recreate,RollingUpdate
DeviceTaint: effect=NoExecute,NoSchedule
DeviceToleration: effect=NoExecute,NoSchedule operator=Equal,Exists
EndpointPort: protocol=SCTP,TCP,UDP
EndpointSlice: addressType=FQDN,IPv4,IPv6
EphemeralContainer: imagePullPolicy=Always,IfNotPresent,Never
  terminationMessagePolicy=FallbackToLogsOnError,File
HTTPGetAction: scheme=HTTP,HTTPS
HTTPIngressPath: pathType=Exact,ImplementationSpecific,Prefix
HostPathVolumeSource:
  type=,BlockDevice,CharDevice,Directory,DirectoryOrCreate,File,FileOrCreate,Socket
ImageVolumeSource: pullPolicy=Always,IfNotPresent,Never
IngressPortStatus: protocol=SCTP,TCP,UDP
JobSpec: completionMode=Indexed,NonIndexed podReplacementPolicy=Failed,TerminatingOrFailed
Lifecycle:
  stopSignal=SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,SIGPOLL,SIGPROF,SIGPWR,SIGQUIT,SIGRTMAX,SIGRTMAX-1,SIGRTMAX-10,SIGRTMAX-11,SIGRTMAX-12,SIGRTMAX-13,SIGRTMAX-14,SIGRTMAX-2,SIGRTMAX-3,SIGRTMAX-4,SIGRTMAX-5,SIGRTMAX-6,SIGRTMAX-7,SIGRTMAX-8,SIGRTMAX-9,SIGRTMIN,SIGRTMIN+1,SIGRTMIN+10,SIGRTMIN+11,SIGRTMIN+12,SIGRTMIN+13,SIGRTMIN+14,SIGRTMIN+15,SIGRTMIN+2,SIGRTMIN+3,SIGRTMIN+4,SIGRTMIN+5,SIGRTMIN+6,SIGRTMIN+7,SIGRTMIN+8,SIGRTMIN+9,SIGSEGV,SIGSTKFLT,SIGSTOP,SIGSYS,SIGTERM,SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGVTALRM,SIGWINCH,SIGXCPU,SIGXFSZ
MatchResources: matchPolicy=Equivalent,Exact
ModifyVolumeStatus: status=InProgress,Infeasible,Pending
MutatingWebhook: failurePolicy=Fail,Ignore matchPolicy=Equivalent,Exact
  sideEffects=None,NoneOnDryRun,Some,Unknown
NamespaceStatus: phase=Active,Terminating
NetworkPolicyPort: protocol=SCTP,TCP,UDP
NodeSelectorRequirement: operator=DoesNotExist,Exists,Gt,In,Lt,NotIn
NodeStatus: phase=Pending,Running,Terminated
PersistentVolumeClaimSpec: volumeMode=Block,Filesystem
PersistentVolumeClaimStatus: phase=Bound,Lost,Pending
PersistentVolumeSpec: persistentVolumeReclaimPolicy=Delete,Recycle,Retain
  volumeMode=Block,Filesystem
PersistentVolumeStatus: phase=Available,Bound,Failed,Pending,Released
PodDisruptionBudgetSpec: unhealthyPodEvictionPolicy=AlwaysAllow,IfHealthyBudget
PodFailurePolicyOnExitCodesRequirement: operator=In,NotIn
PodFailurePolicyRule: action=Count,FailIndex,FailJob,Ignore
PodSecurityContext: fsGroupChangePolicy=Always,OnRootMismatch supplementalGroupsPolicy=Merge,Strict
PodSpec: dnsPolicy=ClusterFirst,ClusterFirstWithHostNet,Default,None
  preemptionPolicy=Never,PreemptLowerPriority restartPolicy=Always,Never,OnFailure
PodStatus: phase=Failed,Pending,Running,Succeeded,Unknown qosClass=BestEffort,Burstable,Guaranteed
PortStatus: protocol=SCTP,TCP,UDP
PriorityClass: preemptionPolicy=Never,PreemptLowerPriority
ScopedResourceSelectorRequirement: operator=DoesNotExist,Exists,In,NotIn
  scopeName=BestEffort,CrossNamespacePodAffinity,NotBestEffort,NotTerminating,PriorityClass,Terminating,VolumeAttributesClass
SeccompProfile: type=Localhost,RuntimeDefault,Unconfined
SecurityContext: procMount=Default,Unmasked
ServicePort: protocol=SCTP,TCP,UDP
ServiceSpec: externalTrafficPolicy=Cluster,Local internalTrafficPolicy=Cluster,Local
  ipFamilyPolicy=PreferDualStack,RequireDualStack,SingleStack sessionAffinity=ClientIP,None
  type=ClusterIP,ExternalName,LoadBalancer,NodePort
StatefulSetSpec: podManagementPolicy=OrderedReady,Parallel
StatefulSetUpdateStrategy: type=OnDelete,RollingUpdate
StorageClass: reclaimPolicy=Delete,Recycle,Retain volumeBindingMode=Immediate,WaitForFirstConsumer
Taint: effect=NoExecute,NoSchedule,PreferNoSchedule
Toleration: effect=NoExecute,NoSchedule,PreferNoSchedule operator=Equal,Exists
TopologySpreadConstraint: nodeAffinityPolicy=Honor,Ignore nodeTaintsPolicy=Honor,Ignore
  whenUnsatisfiable=DoNotSchedule,ScheduleAnyway
ValidatingAdmissionPolicySpec: failurePolicy=Fail,Ignore
ValidatingWebhook: failurePolicy=Fail,Ignore matchPolicy=Equivalent,Exact
  sideEffects=None,NoneOnDryRun,Some,Unknown
ValidationRule: reason=FieldValueDuplicate,FieldValueForbidden,FieldValueInvalid,FieldValueRequired
VolumeMount: mountPropagation=Bidirectional,HostToContainer,None
"""
"""Allowed values, as an API server lists them at /openapi/v3. The schema's source leaves them out."""
