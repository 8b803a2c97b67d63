"""OpenAPI field data: the enum values and required fields of the API's structures.

Derived from an API server's response at /openapi/v3. `name!=*Type(A,B)` is a required field that holds a
list of Type and allows the values A and B. A type appears here only if `kube/api/schema/known_fields.py` lacks it, and uses
the same notation. A field with no type in either table is a string.
"""

OPENAPI_FIELDS = """
APIService: apiVersion kind metadata=ObjectMeta spec=APIServiceSpec status=APIServiceStatus
APIServiceCondition: lastTransitionTime message reason status! type!
APIServiceSpec: caBundle group groupPriorityMinimum!=i insecureSkipTLSVerify=b
  service=ServiceReference version versionPriority!=i
APIServiceStatus: conditions=*APIServiceCondition
AWSElasticBlockStoreVolumeSource: fsType partition=i readOnly=b volumeID!
AppArmorProfile: type!(Localhost,RuntimeDefault,Unconfined)
AttachedVolume: devicePath! name!
AuditAnnotation: key! valueExpression!
AzureDiskVolumeSource: cachingMode(None,ReadOnly,ReadWrite) diskName! diskURI! fsType
  kind(Dedicated,Managed,Shared) readOnly=b
AzureFilePersistentVolumeSource: readOnly=b secretName! secretNamespace shareName!
AzureFileVolumeSource: readOnly=b secretName! shareName!
Binding: apiVersion kind metadata=ObjectMeta target!=ObjectReference
BoundObjectReference: apiVersion kind name uid
CELDeviceSelector: expression!
CSIDriver: apiVersion kind metadata=ObjectMeta spec!=CSIDriverSpec
CSIDriverSpec: attachRequired=b fsGroupPolicy nodeAllocatableUpdatePeriodSeconds=i
  podInfoOnMount=b requiresRepublish=b seLinuxMount=b storageCapacity=b tokenRequests=*TokenRequest
  volumeLifecycleModes=*s
CSINode: apiVersion kind metadata=ObjectMeta spec!=CSINodeSpec
CSINodeDriver: allocatable=VolumeNodeResources name! nodeID! topologyKeys=*s
CSINodeSpec: drivers!=*CSINodeDriver
CSIPersistentVolumeSource: controllerExpandSecretRef=SecretReference
  controllerPublishSecretRef=SecretReference driver! fsType nodeExpandSecretRef=SecretReference
  nodePublishSecretRef=SecretReference nodeStageSecretRef=SecretReference readOnly=b
  volumeAttributes={s} volumeHandle!
CSIStorageCapacity: apiVersion capacity=q kind maximumVolumeSize=q metadata=ObjectMeta
  nodeTopology=LabelSelector storageClassName!
CSIVolumeSource: driver!
CapacityRequestPolicy: default=q validRange=CapacityRequestPolicyRange validValues=*q
CapacityRequestPolicyRange: max=q min!=q step=q
CapacityRequirements: requests={q}
CephFSPersistentVolumeSource: monitors!=*s path readOnly=b secretFile secretRef=SecretReference
  user
CephFSVolumeSource: monitors!=*s path readOnly=b secretFile secretRef=LocalObjectReference user
CertificateSigningRequest: apiVersion kind metadata=ObjectMeta spec!=CertificateSigningRequestSpec
  status=CertificateSigningRequestStatus
CertificateSigningRequestCondition: lastTransitionTime lastUpdateTime message reason status! type!
CertificateSigningRequestSpec: expirationSeconds=i extra={*s} groups=*s request! signerName! uid
  usages=*s username
CertificateSigningRequestStatus: certificate conditions=*CertificateSigningRequestCondition
CinderPersistentVolumeSource: fsType readOnly=b secretRef=SecretReference volumeID!
CinderVolumeSource: fsType readOnly=b secretRef=LocalObjectReference volumeID!
ClusterRoleBinding: roleRef!
ClusterTrustBundleProjection: path!
ComponentCondition: error message status! type!
ComponentStatus: apiVersion conditions=*ComponentCondition kind metadata=ObjectMeta
Condition: lastTransitionTime! message! observedGeneration=i reason! status! type!
ConfigMapKeySelector: key!
ConfigMapNodeConfigSource: kubeletConfigKey! name! namespace!
Container: imagePullPolicy(Always,IfNotPresent,Never) name!
  restartPolicyRules=*ContainerRestartRule terminationMessagePolicy(FallbackToLogsOnError,File)
ContainerExtendedResourceRequest: containerName! requestName! resourceName!
ContainerImage: names=*s sizeBytes=i
ContainerPort: containerPort! protocol(SCTP,TCP,UDP)
ContainerResizePolicy: resourceName! restartPolicy!
ContainerResourceMetricSource: container! name! target!
ContainerResourceMetricStatus: container! current!=MetricValueStatus name!
ContainerRestartRule: action! exitCodes=ContainerRestartRuleOnExitCodes
ContainerRestartRuleOnExitCodes: operator! values=*i
ContainerState: running=ContainerStateRunning terminated=ContainerStateTerminated
  waiting=ContainerStateWaiting
ContainerStateRunning: startedAt
ContainerStateTerminated: containerID exitCode!=i finishedAt message reason signal=i startedAt
ContainerStateWaiting: message reason
ContainerStatus: allocatedResources={q} allocatedResourcesStatus=*ResourceStatus containerID
  image! imageID! lastState=ContainerState name! ready!=b resources=ResourceRequirements
  restartCount!=i started=b state=ContainerState
  stopSignal(SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,SIGPOLL,SIGPROF,SIGPWR,SIGQUIT,SIGRTMAX,SIGRTMAX-1,SIGRTMAX-10,SIGRTMAX-11,SIGRTMAX-12,SIGRTMAX-13,SIGRTMAX-14,SIGRTMAX-2,SIGRTMAX-3,SIGRTMAX-4,SIGRTMAX-5,SIGRTMAX-6,SIGRTMAX-7,SIGRTMAX-8,SIGRTMAX-9,SIGRTMIN,SIGRTMIN+1,SIGRTMIN+10,SIGRTMIN+11,SIGRTMIN+12,SIGRTMIN+13,SIGRTMIN+14,SIGRTMIN+15,SIGRTMIN+2,SIGRTMIN+3,SIGRTMIN+4,SIGRTMIN+5,SIGRTMIN+6,SIGRTMIN+7,SIGRTMIN+8,SIGRTMIN+9,SIGSEGV,SIGSTKFLT,SIGSTOP,SIGSYS,SIGTERM,SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGVTALRM,SIGWINCH,SIGXCPU,SIGXFSZ)
  user=ContainerUser volumeMounts=*VolumeMountStatus
ContainerUser: linux=LinuxContainerUser
ControllerRevision: apiVersion data=RawExtension kind metadata=ObjectMeta revision!=i
Counter: value!=q
CounterSet: counters!={Counter} name!
CronJobSpec: concurrencyPolicy(Allow,Forbid,Replace) jobTemplate! schedule!
CronJobStatus: active=*ObjectReference lastScheduleTime lastSuccessfulTime
CrossVersionObjectReference: kind! name!
CustomResourceColumnDefinition: jsonPath! name! type!
CustomResourceConversion: strategy! webhook=WebhookConversion
CustomResourceDefinition: spec!
CustomResourceDefinitionCondition: status! type!
CustomResourceDefinitionNames: kind! plural!
CustomResourceDefinitionSpec: group! names! scope! versions!
CustomResourceDefinitionVersion: name! selectableFields=*SelectableField served! storage!
  subresources=CustomResourceSubresources
CustomResourceSubresourceScale: labelSelectorPath specReplicasPath! statusReplicasPath!
CustomResourceSubresources: scale=CustomResourceSubresourceScale
  status=CustomResourceSubresourceStatus
CustomResourceValidation: openAPIV3Schema=JSONSchemaProps
DaemonEndpoint: Port!=i
DaemonSetCondition: lastTransitionTime message reason status! type!
DaemonSetSpec: selector! template!
DaemonSetStatus: collisionCount=i conditions=*DaemonSetCondition currentNumberScheduled!=i
  desiredNumberScheduled!=i numberAvailable=i numberMisscheduled!=i numberReady!=i
  numberUnavailable=i observedGeneration=i updatedNumberScheduled=i
DaemonSetUpdateStrategy: type(OnDelete,RollingUpdate)
DeploymentCondition: lastTransitionTime lastUpdateTime message reason status! type!
DeploymentSpec: selector! template!
DeploymentStatus: availableReplicas=i collisionCount=i conditions=*DeploymentCondition
  observedGeneration=i readyReplicas=i replicas=i terminatingReplicas=i unavailableReplicas=i
  updatedReplicas=i
DeploymentStrategy: type(Recreate,RollingUpdate)
Device: allNodes=b allowMultipleAllocations=b attributes={DeviceAttribute} bindingConditions=*s
  bindingFailureConditions=*s bindsToNode=b capacity={DeviceCapacity}
  consumesCounters=*DeviceCounterConsumption name! nodeName nodeSelector=NodeSelector
  taints=*DeviceTaint
DeviceAttribute: bool=b int=i string version
DeviceCapacity: requestPolicy=CapacityRequestPolicy value!=q
DeviceClaim: config=*DeviceClaimConfiguration constraints=*DeviceConstraint
  requests=*DeviceRequest
DeviceClaimConfiguration: opaque=OpaqueDeviceConfiguration requests=*s
DeviceClass: apiVersion kind metadata=ObjectMeta spec!=DeviceClassSpec
DeviceClassConfiguration: opaque=OpaqueDeviceConfiguration
DeviceClassSpec: config=*DeviceClassConfiguration extendedResourceName selectors=*DeviceSelector
DeviceConstraint: distinctAttribute matchAttribute requests=*s
DeviceCounterConsumption: counterSet! counters!={Counter}
DeviceRequest: exactly=ExactDeviceRequest firstAvailable=*DeviceSubRequest name!
DeviceSelector: cel=CELDeviceSelector
DeviceSubRequest: allocationMode capacity=CapacityRequirements count=i deviceClassName! name!
  selectors=*DeviceSelector tolerations=*DeviceToleration
DeviceTaint: effect!(NoExecute,NoSchedule) key! timeAdded value
DeviceToleration: effect(NoExecute,NoSchedule) key operator(Equal,Exists) tolerationSeconds=i
  value
DownwardAPIVolumeFile: path!
Endpoint: addresses!
EndpointAddress: ip!
EndpointHints: forNodes=*ForNode
EndpointPort: port! protocol(SCTP,TCP,UDP)
EndpointSlice: addressType!(FQDN,IPv4,IPv6) endpoints!
EnvVar: name!
EnvVarSource: fileKeyRef=FileKeySelector
EphemeralContainer: imagePullPolicy(Always,IfNotPresent,Never) name!
  restartPolicyRules=*ContainerRestartRule terminationMessagePolicy(FallbackToLogsOnError,File)
Event: action apiVersion count=i eventTime firstTimestamp involvedObject!=ObjectReference kind
  lastTimestamp message metadata!=ObjectMeta reason related=ObjectReference reportingComponent
  reportingInstance series=EventSeries source=EventSource type
EventSeries: count=i lastObservedTime
EventSource: component host
ExactDeviceRequest: adminAccess=b allocationMode capacity=CapacityRequirements count=i
  deviceClassName! selectors=*DeviceSelector tolerations=*DeviceToleration
ExemptPriorityLevelConfiguration: lendablePercent=i nominalConcurrencyShares=i
ExpressionWarning: fieldRef! warning!
ExternalDocumentation: description url
ExternalMetricSource: metric! target!
ExternalMetricStatus: current!=MetricValueStatus metric!=MetricIdentifier
FCVolumeSource: fsType lun=i readOnly=b targetWWNs=*s wwids=*s
FileKeySelector: key! optional=b path! volumeName!
FlexPersistentVolumeSource: driver! fsType options={s} readOnly=b secretRef=SecretReference
FlexVolumeSource: driver! fsType options={s} readOnly=b secretRef=LocalObjectReference
FlockerVolumeSource: datasetName datasetUUID
FlowDistinguisherMethod: type!
FlowSchema: apiVersion kind metadata=ObjectMeta spec=FlowSchemaSpec status=FlowSchemaStatus
FlowSchemaCondition: lastTransitionTime message reason status type
FlowSchemaSpec: distinguisherMethod=FlowDistinguisherMethod matchingPrecedence=i
  priorityLevelConfiguration!=PriorityLevelConfigurationReference rules=*PolicyRulesWithSubjects
FlowSchemaStatus: conditions=*FlowSchemaCondition
ForNode: name!
ForZone: name!
GCEPersistentDiskVolumeSource: fsType partition=i pdName! readOnly=b
GRPCAction: port!
GitRepoVolumeSource: directory repository! revision
GlusterfsPersistentVolumeSource: endpoints! endpointsNamespace path! readOnly=b
GlusterfsVolumeSource: endpoints! path! readOnly=b
HPAScalingPolicy: periodSeconds! type! value!
HTTPGetAction: port! scheme(HTTP,HTTPS)
HTTPHeader: name! value!
HTTPIngressPath: backend! pathType!(Exact,ImplementationSpecific,Prefix)
HTTPIngressRuleValue: paths!
HorizontalPodAutoscalerCondition: lastTransitionTime message reason status! type!
HorizontalPodAutoscalerSpec: maxReplicas! scaleTargetRef!
HorizontalPodAutoscalerStatus: conditions=*HorizontalPodAutoscalerCondition
  currentMetrics=*MetricStatus currentReplicas=i desiredReplicas!=i lastScaleTime
  observedGeneration=i
HostAlias: ip!
HostIP: ip!
HostPathVolumeSource: path!
  type(,BlockDevice,CharDevice,Directory,DirectoryOrCreate,File,FileOrCreate,Socket)
IPAddress: apiVersion kind metadata=ObjectMeta spec=IPAddressSpec
IPAddressSpec: parentRef!=ParentReference
IPBlock: cidr!
ISCSIPersistentVolumeSource: chapAuthDiscovery=b chapAuthSession=b fsType initiatorName iqn!
  iscsiInterface lun!=i portals=*s readOnly=b secretRef=SecretReference targetPortal!
ISCSIVolumeSource: chapAuthDiscovery=b chapAuthSession=b fsType initiatorName iqn! iscsiInterface
  lun!=i portals=*s readOnly=b secretRef=LocalObjectReference targetPortal!
ImageVolumeSource: pullPolicy(Always,IfNotPresent,Never)
IngressClassParametersReference: kind! name!
IngressLoadBalancerIngress: hostname ip ports=*IngressPortStatus
IngressLoadBalancerStatus: ingress=*IngressLoadBalancerIngress
IngressPortStatus: error port!=i protocol!(SCTP,TCP,UDP)
IngressServiceBackend: name!
IngressStatus: loadBalancer=IngressLoadBalancerStatus
JSONSchemaProps: $ref $schema additionalItems=JSONSchemaPropsOrBool
  additionalProperties=JSONSchemaPropsOrBool allOf=*JSONSchemaProps anyOf=*JSONSchemaProps
  default=JSON definitions={JSONSchemaProps} dependencies={JSONSchemaPropsOrStringArray} description
  enum=*JSON example=JSON exclusiveMaximum=b exclusiveMinimum=b externalDocs=ExternalDocumentation
  format id items=JSONSchemaPropsOrArray maxItems=i maxLength=i maxProperties=i maximum=n minItems=i
  minLength=i minProperties=i minimum=n multipleOf=n not=JSONSchemaProps nullable=b
  oneOf=*JSONSchemaProps pattern patternProperties={JSONSchemaProps} properties={JSONSchemaProps}
  required=*s title type uniqueItems=b x-kubernetes-embedded-resource=b x-kubernetes-int-or-string=b
  x-kubernetes-list-map-keys=*s x-kubernetes-list-type x-kubernetes-map-type
  x-kubernetes-preserve-unknown-fields=b x-kubernetes-validations=*ValidationRule
JobCondition: lastProbeTime lastTransitionTime message reason status! type!
JobSpec: completionMode(Indexed,NonIndexed) podReplacementPolicy(Failed,TerminatingOrFailed)
  template!
JobStatus: active=i completedIndexes completionTime conditions=*JobCondition failed=i
  failedIndexes ready=i startTime succeeded=i terminating=i
  uncountedTerminatedPods=UncountedTerminatedPods
KeyToPath: key! path!
LabelSelectorRequirement: key! operator!
Lifecycle:
  stopSignal(SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,SIGPOLL,SIGPROF,SIGPWR,SIGQUIT,SIGRTMAX,SIGRTMAX-1,SIGRTMAX-10,SIGRTMAX-11,SIGRTMAX-12,SIGRTMAX-13,SIGRTMAX-14,SIGRTMAX-2,SIGRTMAX-3,SIGRTMAX-4,SIGRTMAX-5,SIGRTMAX-6,SIGRTMAX-7,SIGRTMAX-8,SIGRTMAX-9,SIGRTMIN,SIGRTMIN+1,SIGRTMIN+10,SIGRTMIN+11,SIGRTMIN+12,SIGRTMIN+13,SIGRTMIN+14,SIGRTMIN+15,SIGRTMIN+2,SIGRTMIN+3,SIGRTMIN+4,SIGRTMIN+5,SIGRTMIN+6,SIGRTMIN+7,SIGRTMIN+8,SIGRTMIN+9,SIGSEGV,SIGSTKFLT,SIGSTOP,SIGSYS,SIGTERM,SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGVTALRM,SIGWINCH,SIGXCPU,SIGXFSZ)
LimitRangeItem: type!
LimitRangeSpec: limits!
LimitResponse: queuing=QueuingConfiguration type!
LimitedPriorityLevelConfiguration: borrowingLimitPercent=i lendablePercent=i
  limitResponse=LimitResponse nominalConcurrencyShares=i
LinuxContainerUser: gid!=i supplementalGroups=*i uid!=i
LoadBalancerIngress: hostname ip ipMode ports=*PortStatus
LoadBalancerStatus: ingress=*LoadBalancerIngress
LocalVolumeSource: path!
ManagedFieldsEntry: apiVersion fieldsType fieldsV1=FieldsV1 manager operation subresource time
MatchCondition: expression! name!
MatchResources: excludeResourceRules=*NamedRuleWithOperations matchPolicy(Equivalent,Exact)
  namespaceSelector=LabelSelector objectSelector=LabelSelector
  resourceRules=*NamedRuleWithOperations
MetricIdentifier: name!
MetricSpec: type!
MetricStatus: containerResource=ContainerResourceMetricStatus external=ExternalMetricStatus
  object=ObjectMetricStatus pods=PodsMetricStatus resource=ResourceMetricStatus type!
MetricTarget: type!
MetricValueStatus: averageUtilization=i averageValue=q value=q
ModifyVolumeStatus: status!(InProgress,Infeasible,Pending) targetVolumeAttributesClassName
MutatingWebhook: admissionReviewVersions!=*s clientConfig!=WebhookClientConfig
  failurePolicy(Fail,Ignore) matchConditions=*MatchCondition matchPolicy(Equivalent,Exact) name!
  namespaceSelector=LabelSelector objectSelector=LabelSelector reinvocationPolicy
  rules=*RuleWithOperations sideEffects!(None,NoneOnDryRun,Some,Unknown) timeoutSeconds=i
MutatingWebhookConfiguration: apiVersion kind metadata=ObjectMeta webhooks=*MutatingWebhook
NFSVolumeSource: path! server!
NamedRuleWithOperations: apiGroups=*s apiVersions=*s operations=*s resourceNames=*s resources=*s
  scope
NamespaceCondition: lastTransitionTime message reason status! type!
NamespaceStatus: conditions=*NamespaceCondition phase(Active,Terminating)
NetworkPolicyPort: protocol(SCTP,TCP,UDP)
NodeAddress: address! type!
NodeCondition: lastHeartbeatTime lastTransitionTime message reason status! type!
NodeConfigStatus: active=NodeConfigSource assigned=NodeConfigSource error
  lastKnownGood=NodeConfigSource
NodeDaemonEndpoints: kubeletEndpoint=DaemonEndpoint
NodeFeatures: supplementalGroupsPolicy=b
NodeRuntimeHandler: features=NodeRuntimeHandlerFeatures name
NodeRuntimeHandlerFeatures: recursiveReadOnlyMounts=b userNamespaces=b
NodeSelector: nodeSelectorTerms!
NodeSelectorRequirement: key! operator!(DoesNotExist,Exists,Gt,In,Lt,NotIn)
NodeStatus: addresses=*NodeAddress allocatable={q} capacity={q} conditions=*NodeCondition
  config=NodeConfigStatus daemonEndpoints=NodeDaemonEndpoints features=NodeFeatures
  images=*ContainerImage nodeInfo=NodeSystemInfo phase(Pending,Running,Terminated)
  runtimeHandlers=*NodeRuntimeHandler volumesAttached=*AttachedVolume volumesInUse=*s
NodeSwapStatus: capacity=i
NodeSystemInfo: architecture! bootID! containerRuntimeVersion! kernelVersion! kubeProxyVersion!
  kubeletVersion! machineID! operatingSystem! osImage! swap=NodeSwapStatus systemUUID!
NonResourcePolicyRule: nonResourceURLs!=*s verbs!=*s
ObjectFieldSelector: fieldPath!
ObjectMeta: managedFields=*ManagedFieldsEntry
ObjectMetricSource: describedObject! metric! target!
ObjectMetricStatus: current!=MetricValueStatus describedObject!=CrossVersionObjectReference
  metric!=MetricIdentifier
OpaqueDeviceConfiguration: driver! parameters!=RawExtension
OwnerReference: apiVersion! kind! name! uid!
ParamKind: apiVersion kind
ParamRef: name namespace parameterNotFoundAction selector=LabelSelector
ParentReference: group name! namespace resource!
PersistentVolumeClaimCondition: lastProbeTime lastTransitionTime message reason status! type!
PersistentVolumeClaimSpec: volumeMode(Block,Filesystem)
PersistentVolumeClaimStatus: phase(Bound,Lost,Pending)
PersistentVolumeClaimTemplate: spec!
PersistentVolumeClaimVolumeSource: claimName!
PersistentVolumeSpec: awsElasticBlockStore=AWSElasticBlockStoreVolumeSource
  azureDisk=AzureDiskVolumeSource azureFile=AzureFilePersistentVolumeSource
  cephfs=CephFSPersistentVolumeSource cinder=CinderPersistentVolumeSource
  csi=CSIPersistentVolumeSource fc=FCVolumeSource flexVolume=FlexPersistentVolumeSource
  flocker=FlockerVolumeSource gcePersistentDisk=GCEPersistentDiskVolumeSource
  glusterfs=GlusterfsPersistentVolumeSource iscsi=ISCSIPersistentVolumeSource
  persistentVolumeReclaimPolicy(Delete,Recycle,Retain)
  photonPersistentDisk=PhotonPersistentDiskVolumeSource portworxVolume=PortworxVolumeSource
  quobyte=QuobyteVolumeSource rbd=RBDPersistentVolumeSource scaleIO=ScaleIOPersistentVolumeSource
  storageos=StorageOSPersistentVolumeSource volumeMode(Block,Filesystem)
  vsphereVolume=VsphereVirtualDiskVolumeSource
PersistentVolumeStatus: phase(Available,Bound,Failed,Pending,Released)
PhotonPersistentDiskVolumeSource: fsType pdID!
PodAffinityTerm: topologyKey!
PodCertificateProjection: keyType! signerName!
PodCondition: lastProbeTime lastTransitionTime message observedGeneration=i reason status! type!
PodDisruptionBudgetSpec: unhealthyPodEvictionPolicy(AlwaysAllow,IfHealthyBudget)
PodDisruptionBudgetStatus: conditions=*Condition currentHealthy!=i desiredHealthy!=i
  disruptedPods={s} disruptionsAllowed!=i expectedPods!=i observedGeneration=i
PodExtendedResourceClaimStatus: requestMappings!=*ContainerExtendedResourceRequest
  resourceClaimName!
PodFailurePolicy: rules!
PodFailurePolicyOnExitCodesRequirement: operator!(In,NotIn) values!
PodFailurePolicyOnPodConditionsPattern: status! type!
PodFailurePolicyRule: action!(Count,FailIndex,FailJob,Ignore)
PodIP: ip!
PodOS: name!
PodReadinessGate: conditionType!
PodResourceClaim: name!
PodResourceClaimStatus: name! resourceClaimName
PodSchedulingGate: name!
PodSecurityContext: fsGroupChangePolicy(Always,OnRootMismatch)
  supplementalGroupsPolicy(Merge,Strict)
PodSpec: containers! dnsPolicy(ClusterFirst,ClusterFirstWithHostNet,Default,None)
  preemptionPolicy(Never,PreemptLowerPriority) restartPolicy(Always,Never,OnFailure)
PodStatus: conditions=*PodCondition containerStatuses=*ContainerStatus
  ephemeralContainerStatuses=*ContainerStatus
  extendedResourceClaimStatus=PodExtendedResourceClaimStatus hostIP hostIPs=*HostIP
  initContainerStatuses=*ContainerStatus message nominatedNodeName observedGeneration=i
  phase(Failed,Pending,Running,Succeeded,Unknown) podIP podIPs=*PodIP
  qosClass(BestEffort,Burstable,Guaranteed) reason resize
  resourceClaimStatuses=*PodResourceClaimStatus startTime
PodTemplate: apiVersion kind metadata=ObjectMeta template=PodTemplateSpec
PodsMetricSource: metric! target!
PodsMetricStatus: current!=MetricValueStatus metric!=MetricIdentifier
PolicyRule: verbs!
PolicyRulesWithSubjects: nonResourceRules=*NonResourcePolicyRule resourceRules=*ResourcePolicyRule
  subjects!=*Subject
PortStatus: error port!=i protocol!(SCTP,TCP,UDP)
PortworxVolumeSource: fsType readOnly=b volumeID!
PreferredSchedulingTerm: preference! weight!
PriorityClass: preemptionPolicy(Never,PreemptLowerPriority) value!
PriorityLevelConfiguration: apiVersion kind metadata=ObjectMeta
  spec=PriorityLevelConfigurationSpec status=PriorityLevelConfigurationStatus
PriorityLevelConfigurationCondition: lastTransitionTime message reason status type
PriorityLevelConfigurationReference: name!
PriorityLevelConfigurationSpec: exempt=ExemptPriorityLevelConfiguration
  limited=LimitedPriorityLevelConfiguration type!
PriorityLevelConfigurationStatus: conditions=*PriorityLevelConfigurationCondition
QueuingConfiguration: handSize=i queueLengthLimit=i queues=i
QuobyteVolumeSource: group readOnly=b registry! tenant user volume!
RBDPersistentVolumeSource: fsType image! keyring monitors!=*s pool readOnly=b
  secretRef=SecretReference user
RBDVolumeSource: fsType image! keyring monitors!=*s pool readOnly=b secretRef=LocalObjectReference
  user
ReplicaSetCondition: lastTransitionTime message reason status! type!
ReplicaSetSpec: selector!
ReplicaSetStatus: availableReplicas=i conditions=*ReplicaSetCondition fullyLabeledReplicas=i
  observedGeneration=i readyReplicas=i replicas!=i terminatingReplicas=i
ReplicationControllerCondition: lastTransitionTime message reason status! type!
ReplicationControllerStatus: availableReplicas=i conditions=*ReplicationControllerCondition
  fullyLabeledReplicas=i observedGeneration=i readyReplicas=i replicas!=i
ResourceClaim: name! request
ResourceClaimSpec: devices=DeviceClaim
ResourceClaimTemplate: apiVersion kind metadata=ObjectMeta spec!=ResourceClaimTemplateSpec
ResourceClaimTemplateSpec: metadata=ObjectMeta spec!=ResourceClaimSpec
ResourceFieldSelector: resource!
ResourceHealth: health resourceID!
ResourceMetricSource: name! target!
ResourceMetricStatus: current!=MetricValueStatus name!
ResourcePolicyRule: apiGroups!=*s clusterScope=b namespaces=*s resources!=*s verbs!=*s
ResourcePool: generation!=i name! resourceSliceCount!=i
ResourceRequirements: claims=*ResourceClaim
ResourceSlice: apiVersion kind metadata=ObjectMeta spec!=ResourceSliceSpec
ResourceSliceSpec: allNodes=b devices=*Device driver! nodeName nodeSelector=NodeSelector
  perDeviceNodeSelection=b pool!=ResourcePool sharedCounters=*CounterSet
ResourceStatus: name! resources=*ResourceHealth
RoleBinding: roleRef!
RoleRef: apiGroup! kind! name!
RuleWithOperations: apiGroups=*s apiVersions=*s operations=*s resources=*s scope
RuntimeClass: handler!
ScaleIOPersistentVolumeSource: fsType gateway! protectionDomain readOnly=b
  secretRef!=SecretReference sslEnabled=b storageMode storagePool system! volumeName
ScaleIOVolumeSource: fsType gateway! protectionDomain readOnly=b secretRef!=LocalObjectReference
  sslEnabled=b storageMode storagePool system! volumeName
ScopedResourceSelectorRequirement: operator!(DoesNotExist,Exists,In,NotIn)
  scopeName!(BestEffort,CrossNamespacePodAffinity,NotBestEffort,NotTerminating,PriorityClass,Terminating,VolumeAttributesClass)
SeccompProfile: type!(Localhost,RuntimeDefault,Unconfined)
SecretKeySelector: key!
SecretReference: name namespace
SecurityContext: procMount(Default,Unmasked)
SelectableField: jsonPath!
ServiceAccountTokenProjection: path!
ServiceCIDR: apiVersion kind metadata=ObjectMeta spec=ServiceCIDRSpec status=ServiceCIDRStatus
ServiceCIDRSpec: cidrs=*s
ServiceCIDRStatus: conditions=*Condition
ServicePort: port! protocol(SCTP,TCP,UDP)
ServiceReference: name! namespace! path port=i
ServiceSpec: externalTrafficPolicy(Cluster,Local) internalTrafficPolicy(Cluster,Local)
  ipFamilyPolicy(PreferDualStack,RequireDualStack,SingleStack) sessionAffinity(ClientIP,None)
  type(ClusterIP,ExternalName,LoadBalancer,NodePort)
ServiceStatus: conditions=*Condition loadBalancer=LoadBalancerStatus
SleepAction: seconds!
StatefulSetCondition: lastTransitionTime message reason status! type!
StatefulSetSpec: podManagementPolicy(OrderedReady,Parallel) selector! template!
StatefulSetStatus: availableReplicas=i collisionCount=i conditions=*StatefulSetCondition
  currentReplicas=i currentRevision observedGeneration=i readyReplicas=i replicas!=i updateRevision
  updatedReplicas=i
StatefulSetUpdateStrategy: type(OnDelete,RollingUpdate)
StorageClass: provisioner! reclaimPolicy(Delete,Recycle,Retain)
  volumeBindingMode(Immediate,WaitForFirstConsumer)
StorageOSPersistentVolumeSource: fsType readOnly=b secretRef=ObjectReference volumeName
  volumeNamespace
StorageOSVolumeSource: fsType readOnly=b secretRef=LocalObjectReference volumeName volumeNamespace
Subject: kind! name!
SuccessPolicy: rules!
Sysctl: name! value!
TCPSocketAction: port!
Taint: effect!(NoExecute,NoSchedule,PreferNoSchedule) key!
TokenRequest: apiVersion kind metadata=ObjectMeta spec!=TokenRequestSpec status=TokenRequestStatus
TokenRequestSpec: audiences!=*s boundObjectRef=BoundObjectReference expirationSeconds=i
TokenRequestStatus: expirationTimestamp! token!
Toleration: effect(NoExecute,NoSchedule,PreferNoSchedule) operator(Equal,Exists)
TopologySelectorLabelRequirement: key! values!
TopologySpreadConstraint: maxSkew! nodeAffinityPolicy(Honor,Ignore) nodeTaintsPolicy(Honor,Ignore)
  topologyKey! whenUnsatisfiable!(DoNotSchedule,ScheduleAnyway)
TypeChecking: expressionWarnings=*ExpressionWarning
TypedLocalObjectReference: kind! name!
TypedObjectReference: kind! name!
UncountedTerminatedPods: failed=*s succeeded=*s
ValidatingAdmissionPolicy: apiVersion kind metadata=ObjectMeta spec=ValidatingAdmissionPolicySpec
  status=ValidatingAdmissionPolicyStatus
ValidatingAdmissionPolicyBinding: apiVersion kind metadata=ObjectMeta
  spec=ValidatingAdmissionPolicyBindingSpec
ValidatingAdmissionPolicyBindingSpec: matchResources=MatchResources paramRef=ParamRef policyName
  validationActions=*s
ValidatingAdmissionPolicySpec: auditAnnotations=*AuditAnnotation failurePolicy(Fail,Ignore)
  matchConditions=*MatchCondition matchConstraints=MatchResources paramKind=ParamKind
  validations=*Validation variables=*Variable
ValidatingAdmissionPolicyStatus: conditions=*Condition observedGeneration=i
  typeChecking=TypeChecking
ValidatingWebhook: admissionReviewVersions!=*s clientConfig!=WebhookClientConfig
  failurePolicy(Fail,Ignore) matchConditions=*MatchCondition matchPolicy(Equivalent,Exact) name!
  namespaceSelector=LabelSelector objectSelector=LabelSelector rules=*RuleWithOperations
  sideEffects!(None,NoneOnDryRun,Some,Unknown) timeoutSeconds=i
ValidatingWebhookConfiguration: apiVersion kind metadata=ObjectMeta webhooks=*ValidatingWebhook
Validation: expression! message messageExpression reason
ValidationRule: fieldPath message messageExpression optionalOldSelf=b
  reason(FieldValueDuplicate,FieldValueForbidden,FieldValueInvalid,FieldValueRequired) rule!
Variable: expression! name!
Volume: awsElasticBlockStore=AWSElasticBlockStoreVolumeSource azureDisk=AzureDiskVolumeSource
  azureFile=AzureFileVolumeSource cephfs=CephFSVolumeSource cinder=CinderVolumeSource
  fc=FCVolumeSource flexVolume=FlexVolumeSource flocker=FlockerVolumeSource
  gcePersistentDisk=GCEPersistentDiskVolumeSource gitRepo=GitRepoVolumeSource
  glusterfs=GlusterfsVolumeSource iscsi=ISCSIVolumeSource name!
  photonPersistentDisk=PhotonPersistentDiskVolumeSource portworxVolume=PortworxVolumeSource
  quobyte=QuobyteVolumeSource rbd=RBDVolumeSource scaleIO=ScaleIOVolumeSource
  storageos=StorageOSVolumeSource vsphereVolume=VsphereVirtualDiskVolumeSource
VolumeAttachment: apiVersion kind metadata=ObjectMeta spec!=VolumeAttachmentSpec
  status=VolumeAttachmentStatus
VolumeAttachmentSource: inlineVolumeSpec=PersistentVolumeSpec persistentVolumeName
VolumeAttachmentSpec: attacher! nodeName! source!=VolumeAttachmentSource
VolumeAttachmentStatus: attachError=VolumeError attached!=b attachmentMetadata={s}
  detachError=VolumeError
VolumeAttributesClass: apiVersion driverName! kind metadata=ObjectMeta parameters={s}
VolumeDevice: devicePath! name!
VolumeError: errorCode=i message time
VolumeMount: mountPath! mountPropagation(Bidirectional,HostToContainer,None) name!
VolumeMountStatus: mountPath! name! readOnly=b recursiveReadOnly
VolumeNodeResources: count=i
VsphereVirtualDiskVolumeSource: fsType storagePolicyID storagePolicyName volumePath!
WebhookClientConfig: caBundle service=ServiceReference url
WebhookConversion: clientConfig=WebhookClientConfig conversionReviewVersions!=*s
WeightedPodAffinityTerm: podAffinityTerm! weight!
"""
