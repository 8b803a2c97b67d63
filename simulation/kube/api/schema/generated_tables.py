"""Field tables generated from kubernetes.json.xz by `python -m tools.schema`. Don't edit this file.

Derived from the OpenAPI definitions of Kubernetes, Copyright The Kubernetes Authors, under Apache-2.0.
"""

# fmt: off

FIELDS = """
APIResource: categories=*s group=s kind=s name=s namespaced=b shortNames=*s singularName=s
  storageVersionHash=s verbs=*s version=s
APIResourceList: kind=s apiVersion=s groupVersion=s resources=*APIResource
APIService: kind=s apiVersion=s metadata=ObjectMeta spec=APIServiceSpec status=APIServiceStatus
APIServiceCondition: lastTransitionTime=t message=s reason=s status=s type=s
APIServiceSpec: caBundle=s group=s groupPriorityMinimum=i insecureSkipTLSVerify=b
  service=apiregistration.ServiceReference version=s versionPriority=i
APIServiceStatus: conditions=*APIServiceCondition
AWSElasticBlockStoreVolumeSource: volumeID=s fsType=s partition=i readOnly=b
Affinity: nodeAffinity=NodeAffinity podAffinity=PodAffinity podAntiAffinity=PodAntiAffinity
AggregationRule: clusterRoleSelectors=*LabelSelector
AllocatedDeviceStatus: driver=s pool=s device=s shareID=s conditions=*Condition data=a
  networkData=NetworkDeviceData
AllocationResult: devices=DeviceAllocationResult nodeSelector=NodeSelector allocationTimestamp=t
AppArmorProfile: type=s localhostProfile=s
ApplyConfiguration: expression=s
AttachedVolume: name=s devicePath=s
AuditAnnotation: key=s valueExpression=s
AzureDiskVolumeSource: diskName=s diskURI=s cachingMode=s fsType=s readOnly=b kind=s
AzureFilePersistentVolumeSource: secretName=s shareName=s readOnly=b secretNamespace=s
AzureFileVolumeSource: secretName=s shareName=s readOnly=b
Binding: kind=s apiVersion=s metadata=ObjectMeta target=ObjectReference
BoundObjectReference: kind=s apiVersion=s name=s uid=s
CELDeviceSelector: expression=s
CSIDriver: kind=s apiVersion=s metadata=ObjectMeta spec=CSIDriverSpec
CSIDriverSpec: attachRequired=b podInfoOnMount=b volumeLifecycleModes=*s storageCapacity=b
  fsGroupPolicy=s tokenRequests=*storage.TokenRequest requiresRepublish=b seLinuxMount=b
  nodeAllocatableUpdatePeriodSeconds=i serviceAccountTokenInSecrets=b
  preventPodSchedulingIfMissing=b
CSINode: kind=s apiVersion=s metadata=ObjectMeta spec=CSINodeSpec
CSINodeDriver: name=s nodeID=s topologyKeys=*s allocatable=VolumeNodeResources
CSINodeSpec: drivers=*CSINodeDriver
CSIPersistentVolumeSource: driver=s volumeHandle=s readOnly=b fsType=s volumeAttributes={s}
  controllerPublishSecretRef=SecretReference nodeStageSecretRef=SecretReference
  nodePublishSecretRef=SecretReference controllerExpandSecretRef=SecretReference
  nodeExpandSecretRef=SecretReference
CSIStorageCapacity: kind=s apiVersion=s metadata=ObjectMeta nodeTopology=LabelSelector
  storageClassName=s capacity=q maximumVolumeSize=q
CSIVolumeSource: driver=s readOnly=b fsType=s volumeAttributes={s}
  nodePublishSecretRef=LocalObjectReference
Capabilities: add=*s drop=*s
CapacityRequestPolicy: default=q validValues=*q validRange=CapacityRequestPolicyRange
CapacityRequestPolicyRange: min=q max=q step=q
CapacityRequirements: requests={q}
CephFSPersistentVolumeSource: monitors=*s path=s user=s secretFile=s secretRef=SecretReference
  readOnly=b
CephFSVolumeSource: monitors=*s path=s user=s secretFile=s secretRef=LocalObjectReference readOnly=b
CertificateSigningRequest: kind=s apiVersion=s metadata=ObjectMeta
  spec=CertificateSigningRequestSpec status=CertificateSigningRequestStatus
CertificateSigningRequestCondition: type=s status=s reason=s message=s lastUpdateTime=t
  lastTransitionTime=t
CertificateSigningRequestSpec: request=s signerName=s expirationSeconds=i usages=*s username=s uid=s
  groups=*s extra={*s}
CertificateSigningRequestStatus: conditions=*CertificateSigningRequestCondition certificate=s
CinderPersistentVolumeSource: volumeID=s fsType=s readOnly=b secretRef=SecretReference
CinderVolumeSource: volumeID=s fsType=s readOnly=b secretRef=LocalObjectReference
ClientIPConfig: timeoutSeconds=i
ClusterRole: kind=s apiVersion=s metadata=ObjectMeta rules=*PolicyRule
  aggregationRule=AggregationRule
ClusterRoleBinding: kind=s apiVersion=s metadata=ObjectMeta subjects=*rbac.Subject roleRef=RoleRef
ClusterTrustBundleProjection: name=s signerName=s labelSelector=LabelSelector optional=b path=s
ComponentCondition: type=s status=s message=s error=s
ComponentStatus: kind=s apiVersion=s metadata=ObjectMeta conditions=*ComponentCondition
Condition: type=s status=s observedGeneration=i lastTransitionTime=t reason=s message=s
ConfigMap: kind=s apiVersion=s metadata=ObjectMeta immutable=b data={s} binaryData={s}
ConfigMapEnvSource: name=s optional=b
ConfigMapKeySelector: name=s key=s optional=b
ConfigMapNodeConfigSource: namespace=s name=s uid=s resourceVersion=s kubeletConfigKey=s
ConfigMapProjection: name=s items=*KeyToPath optional=b
ConfigMapVolumeSource: name=s items=*KeyToPath defaultMode=i optional=b
Container: name=s image=s command=*s args=*s workingDir=s ports=*ContainerPort
  envFrom=*EnvFromSource env=*EnvVar resources=ResourceRequirements
  resizePolicy=*ContainerResizePolicy restartPolicy=s restartPolicyRules=*ContainerRestartRule
  volumeMounts=*VolumeMount volumeDevices=*VolumeDevice livenessProbe=Probe readinessProbe=Probe
  startupProbe=Probe lifecycle=Lifecycle terminationMessagePath=s terminationMessagePolicy=s
  imagePullPolicy=s securityContext=SecurityContext stdin=b stdinOnce=b tty=b
ContainerExtendedResourceRequest: containerName=s resourceName=s requestName=s
ContainerImage: names=*s sizeBytes=i
ContainerPort: name=s hostPort=i containerPort=i protocol=s hostIP=s
ContainerResizePolicy: resourceName=s restartPolicy=s
ContainerResourceMetricSource: name=s target=MetricTarget container=s
ContainerResourceMetricStatus: name=s current=MetricValueStatus container=s
ContainerRestartRule: action=s exitCodes=ContainerRestartRuleOnExitCodes
ContainerRestartRuleOnExitCodes: operator=s values=*i
ContainerState: waiting=ContainerStateWaiting running=ContainerStateRunning
  terminated=ContainerStateTerminated
ContainerStateRunning: startedAt=t
ContainerStateTerminated: exitCode=i signal=i reason=s message=s startedAt=t finishedAt=t
  containerID=s
ContainerStateWaiting: reason=s message=s
ContainerStatus: name=s state=ContainerState lastState=ContainerState ready=b restartCount=i image=s
  imageID=s containerID=s started=b allocatedResources={q} resources=ResourceRequirements
  volumeMounts=*VolumeMountStatus user=ContainerUser allocatedResourcesStatus=*ResourceStatus
  stopSignal=s
ContainerUser: linux=LinuxContainerUser
ControllerRevision: kind=s apiVersion=s metadata=ObjectMeta data=a revision=i
Counter: value=q
CounterSet: name=s counters={Counter}
CronJob: kind=s apiVersion=s metadata=ObjectMeta spec=CronJobSpec status=CronJobStatus
CronJobSpec: schedule=s timeZone=s startingDeadlineSeconds=i concurrencyPolicy=s suspend=b
  jobTemplate=JobTemplateSpec successfulJobsHistoryLimit=i failedJobsHistoryLimit=i
CronJobStatus: active=*ObjectReference lastScheduleTime=t lastSuccessfulTime=t
CrossVersionObjectReference: kind=s name=s apiVersion=s
CustomResourceColumnDefinition: name=s type=s format=s description=s priority=i jsonPath=s
CustomResourceConversion: strategy=s webhook=WebhookConversion
CustomResourceDefinition: kind=s apiVersion=s metadata=ObjectMeta spec=CustomResourceDefinitionSpec
  status=CustomResourceDefinitionStatus
CustomResourceDefinitionCondition: type=s status=s lastTransitionTime=t reason=s message=s
  observedGeneration=i
CustomResourceDefinitionNames: plural=s singular=s shortNames=*s kind=s listKind=s categories=*s
CustomResourceDefinitionSpec: group=s names=CustomResourceDefinitionNames scope=s
  versions=*CustomResourceDefinitionVersion conversion=CustomResourceConversion
  preserveUnknownFields=b
CustomResourceDefinitionStatus: conditions=*CustomResourceDefinitionCondition
  acceptedNames=CustomResourceDefinitionNames storedVersions=*s observedGeneration=i
CustomResourceDefinitionVersion: name=s served=b storage=b deprecated=b deprecationWarning=s
  schema=CustomResourceValidation subresources=CustomResourceSubresources
  additionalPrinterColumns=*CustomResourceColumnDefinition selectableFields=*SelectableField
CustomResourceSubresourceScale: specReplicasPath=s statusReplicasPath=s labelSelectorPath=s
CustomResourceSubresources: status=a scale=CustomResourceSubresourceScale
CustomResourceValidation: openAPIV3Schema=JSONSchemaProps
DaemonEndpoint: Port=i
DaemonSet: kind=s apiVersion=s metadata=ObjectMeta spec=DaemonSetSpec status=DaemonSetStatus
DaemonSetCondition: type=s status=s lastTransitionTime=t reason=s message=s
DaemonSetSpec: selector=LabelSelector template=PodTemplateSpec
  updateStrategy=DaemonSetUpdateStrategy minReadySeconds=i revisionHistoryLimit=i
DaemonSetStatus: currentNumberScheduled=i numberMisscheduled=i desiredNumberScheduled=i
  numberReady=i observedGeneration=i updatedNumberScheduled=i numberAvailable=i numberUnavailable=i
  collisionCount=i conditions=*DaemonSetCondition
DaemonSetUpdateStrategy: type=s rollingUpdate=RollingUpdateDaemonSet
DeleteOptions: kind=s apiVersion=s gracePeriodSeconds=i preconditions=Preconditions
  orphanDependents=b propagationPolicy=s dryRun=*s
  ignoreStoreReadErrorWithClusterBreakingPotential=b
Deployment: kind=s apiVersion=s metadata=ObjectMeta spec=DeploymentSpec status=DeploymentStatus
DeploymentCondition: type=s status=s lastUpdateTime=t lastTransitionTime=t reason=s message=s
DeploymentSpec: replicas=i selector=LabelSelector template=PodTemplateSpec
  strategy=DeploymentStrategy minReadySeconds=i revisionHistoryLimit=i paused=b
  progressDeadlineSeconds=i
DeploymentStatus: observedGeneration=i replicas=i updatedReplicas=i readyReplicas=i
  availableReplicas=i unavailableReplicas=i terminatingReplicas=i conditions=*DeploymentCondition
  collisionCount=i
DeploymentStrategy: type=s rollingUpdate=RollingUpdateDeployment
Device: name=s attributes={DeviceAttribute} capacity={DeviceCapacity}
  consumesCounters=*DeviceCounterConsumption nodeName=s nodeSelector=NodeSelector allNodes=b
  taints=*DeviceTaint bindsToNode=b bindingConditions=*s bindingFailureConditions=*s
  allowMultipleAllocations=b nodeAllocatableResourceMappings={NodeAllocatableResourceMapping}
DeviceAllocationConfiguration: source=s requests=*s opaque=OpaqueDeviceConfiguration
DeviceAllocationResult: results=*DeviceRequestAllocationResult config=*DeviceAllocationConfiguration
DeviceAttribute: int=i bool=b string=s version=s ints=*i bools=*b strings=*s versions=*s
DeviceCapacity: value=q requestPolicy=CapacityRequestPolicy
DeviceClaim: requests=*DeviceRequest constraints=*DeviceConstraint config=*DeviceClaimConfiguration
DeviceClaimConfiguration: requests=*s opaque=OpaqueDeviceConfiguration
DeviceClass: kind=s apiVersion=s metadata=ObjectMeta spec=DeviceClassSpec
DeviceClassConfiguration: opaque=OpaqueDeviceConfiguration
DeviceClassSpec: selectors=*DeviceSelector config=*DeviceClassConfiguration extendedResourceName=s
DeviceConstraint: requests=*s matchAttribute=s distinctAttribute=s
DeviceCounterConsumption: counterSet=s counters={Counter}
DeviceRequest: name=s exactly=ExactDeviceRequest firstAvailable=*DeviceSubRequest
DeviceRequestAllocationResult: request=s driver=s pool=s device=s adminAccess=b
  tolerations=*DeviceToleration bindingConditions=*s bindingFailureConditions=*s shareID=s
  consumedCapacity={q}
DeviceSelector: cel=CELDeviceSelector
DeviceSubRequest: name=s deviceClassName=s selectors=*DeviceSelector allocationMode=s count=i
  tolerations=*DeviceToleration capacity=CapacityRequirements
DeviceTaint: key=s value=s effect=s timeAdded=t
DeviceToleration: key=s operator=s value=s effect=s tolerationSeconds=i
DownwardAPIProjection: items=*DownwardAPIVolumeFile
DownwardAPIVolumeFile: path=s fieldRef=ObjectFieldSelector resourceFieldRef=ResourceFieldSelector
  mode=i
DownwardAPIVolumeSource: items=*DownwardAPIVolumeFile defaultMode=i
EmptyDirVolumeSource: medium=s sizeLimit=q
Endpoint: addresses=*s conditions=EndpointConditions hostname=s targetRef=ObjectReference
  deprecatedTopology={s} nodeName=s zone=s hints=EndpointHints
EndpointAddress: ip=s hostname=s nodeName=s targetRef=ObjectReference
EndpointConditions: ready=b serving=b terminating=b
EndpointHints: forZones=*ForZone forNodes=*ForNode
EndpointSlice: kind=s apiVersion=s metadata=ObjectMeta addressType=s endpoints=*Endpoint
  ports=*discovery.EndpointPort
EndpointSubset: addresses=*EndpointAddress notReadyAddresses=*EndpointAddress
  ports=*core.EndpointPort
Endpoints: kind=s apiVersion=s metadata=ObjectMeta subsets=*EndpointSubset
EnvFromSource: prefix=s configMapRef=ConfigMapEnvSource secretRef=SecretEnvSource
EnvVar: name=s value=s valueFrom=EnvVarSource
EnvVarSource: fieldRef=ObjectFieldSelector resourceFieldRef=ResourceFieldSelector
  configMapKeyRef=ConfigMapKeySelector secretKeyRef=SecretKeySelector fileKeyRef=FileKeySelector
EphemeralContainer: name=s image=s command=*s args=*s workingDir=s ports=*ContainerPort
  envFrom=*EnvFromSource env=*EnvVar resources=ResourceRequirements
  resizePolicy=*ContainerResizePolicy restartPolicy=s restartPolicyRules=*ContainerRestartRule
  volumeMounts=*VolumeMount volumeDevices=*VolumeDevice livenessProbe=Probe readinessProbe=Probe
  startupProbe=Probe lifecycle=Lifecycle terminationMessagePath=s terminationMessagePolicy=s
  imagePullPolicy=s securityContext=SecurityContext stdin=b stdinOnce=b tty=b targetContainerName=s
EphemeralVolumeSource: volumeClaimTemplate=PersistentVolumeClaimTemplate
Event: kind=s apiVersion=s metadata=ObjectMeta involvedObject=ObjectReference reason=s message=s
  source=EventSource firstTimestamp=t lastTimestamp=t count=i type=s eventTime=t series=EventSeries
  action=s related=ObjectReference reportingComponent=s reportingInstance=s
EventSeries: count=i lastObservedTime=t
EventSource: component=s host=s
Eviction: kind=s apiVersion=s metadata=ObjectMeta deleteOptions=DeleteOptions
ExactDeviceRequest: deviceClassName=s selectors=*DeviceSelector allocationMode=s count=i
  adminAccess=b tolerations=*DeviceToleration capacity=CapacityRequirements
ExecAction: command=*s
ExemptPriorityLevelConfiguration: nominalConcurrencyShares=i lendablePercent=i
ExpressionWarning: fieldRef=s warning=s
ExternalDocumentation: description=s url=s
ExternalMetricSource: metric=MetricIdentifier target=MetricTarget
ExternalMetricStatus: metric=MetricIdentifier current=MetricValueStatus
FCVolumeSource: targetWWNs=*s lun=i fsType=s readOnly=b wwids=*s
FieldSelectorAttributes: rawSelector=s requirements=*FieldSelectorRequirement
FieldSelectorRequirement: key=s operator=s values=*s
FileKeySelector: volumeName=s path=s key=s optional=b
FlexPersistentVolumeSource: driver=s fsType=s secretRef=SecretReference readOnly=b options={s}
FlexVolumeSource: driver=s fsType=s secretRef=LocalObjectReference readOnly=b options={s}
FlockerVolumeSource: datasetName=s datasetUUID=s
FlowDistinguisherMethod: type=s
FlowSchema: kind=s apiVersion=s metadata=ObjectMeta spec=FlowSchemaSpec status=FlowSchemaStatus
FlowSchemaCondition: type=s status=s lastTransitionTime=t reason=s message=s
FlowSchemaSpec: priorityLevelConfiguration=PriorityLevelConfigurationReference matchingPrecedence=i
  distinguisherMethod=FlowDistinguisherMethod rules=*PolicyRulesWithSubjects
FlowSchemaStatus: conditions=*FlowSchemaCondition
ForNode: name=s
ForZone: name=s
GCEPersistentDiskVolumeSource: pdName=s fsType=s partition=i readOnly=b
GRPCAction: port=i service=s
GitRepoVolumeSource: repository=s revision=s directory=s
GlusterfsPersistentVolumeSource: endpoints=s path=s readOnly=b endpointsNamespace=s
GlusterfsVolumeSource: endpoints=s path=s readOnly=b
GroupSubject: name=s
HPAScalingPolicy: type=s value=i periodSeconds=i
HPAScalingRules: stabilizationWindowSeconds=i selectPolicy=s policies=*HPAScalingPolicy tolerance=q
HTTPGetAction: path=s port=x host=s scheme=s httpHeaders=*HTTPHeader
HTTPHeader: name=s value=s
HTTPIngressPath: path=s pathType=s backend=IngressBackend
HTTPIngressRuleValue: paths=*HTTPIngressPath
HorizontalPodAutoscaler: kind=s apiVersion=s metadata=ObjectMeta spec=HorizontalPodAutoscalerSpec
  status=HorizontalPodAutoscalerStatus
HorizontalPodAutoscalerBehavior: scaleUp=HPAScalingRules scaleDown=HPAScalingRules
HorizontalPodAutoscalerCondition: type=s status=s lastTransitionTime=t reason=s message=s
HorizontalPodAutoscalerSpec: scaleTargetRef=CrossVersionObjectReference minReplicas=i maxReplicas=i
  metrics=*MetricSpec behavior=HorizontalPodAutoscalerBehavior
HorizontalPodAutoscalerStatus: observedGeneration=i lastScaleTime=t currentReplicas=i
  desiredReplicas=i currentMetrics=*MetricStatus conditions=*HorizontalPodAutoscalerCondition
HostAlias: ip=s hostnames=*s
HostIP: ip=s
HostPathVolumeSource: path=s type=s
IPAddress: kind=s apiVersion=s metadata=ObjectMeta spec=IPAddressSpec
IPAddressSpec: parentRef=ParentReference
IPBlock: cidr=s except=*s
ISCSIPersistentVolumeSource: targetPortal=s iqn=s lun=i iscsiInterface=s fsType=s readOnly=b
  portals=*s chapAuthDiscovery=b chapAuthSession=b secretRef=SecretReference initiatorName=s
ISCSIVolumeSource: targetPortal=s iqn=s lun=i iscsiInterface=s fsType=s readOnly=b portals=*s
  chapAuthDiscovery=b chapAuthSession=b secretRef=LocalObjectReference initiatorName=s
ImageVolumeSource: reference=s pullPolicy=s
ImageVolumeStatus: imageRef=s
Ingress: kind=s apiVersion=s metadata=ObjectMeta spec=IngressSpec status=IngressStatus
IngressBackend: service=IngressServiceBackend resource=TypedLocalObjectReference
IngressClass: kind=s apiVersion=s metadata=ObjectMeta spec=IngressClassSpec
IngressClassParametersReference: apiGroup=s kind=s name=s scope=s namespace=s
IngressClassSpec: controller=s parameters=IngressClassParametersReference
IngressLoadBalancerIngress: ip=s hostname=s ports=*IngressPortStatus
IngressLoadBalancerStatus: ingress=*IngressLoadBalancerIngress
IngressPortStatus: port=i protocol=s error=s
IngressRule: host=s http=HTTPIngressRuleValue
IngressServiceBackend: name=s port=ServiceBackendPort
IngressSpec: ingressClassName=s defaultBackend=IngressBackend tls=*IngressTLS rules=*IngressRule
IngressStatus: loadBalancer=IngressLoadBalancerStatus
IngressTLS: hosts=*s secretName=s
JSONPatch: expression=s
JSONSchemaProps: id=s $schema=s $ref=s description=s type=s format=s title=s default=a maximum=a
  exclusiveMaximum=b minimum=a exclusiveMinimum=b maxLength=i minLength=i pattern=s maxItems=i
  minItems=i uniqueItems=b multipleOf=a enum=*a maxProperties=i minProperties=i required=*s items=a
  allOf=*JSONSchemaProps oneOf=*JSONSchemaProps anyOf=*JSONSchemaProps not=JSONSchemaProps
  properties={JSONSchemaProps} additionalProperties=a patternProperties={JSONSchemaProps}
  dependencies={a} additionalItems=a definitions={JSONSchemaProps}
  externalDocs=ExternalDocumentation example=a nullable=b x-kubernetes-preserve-unknown-fields=b
  x-kubernetes-embedded-resource=b x-kubernetes-int-or-string=b x-kubernetes-list-map-keys=*s
  x-kubernetes-list-type=s x-kubernetes-map-type=s x-kubernetes-validations=*ValidationRule
Job: kind=s apiVersion=s metadata=ObjectMeta spec=JobSpec status=JobStatus
JobCondition: type=s status=s lastProbeTime=t lastTransitionTime=t reason=s message=s
JobSpec: parallelism=i completions=i activeDeadlineSeconds=i podFailurePolicy=PodFailurePolicy
  successPolicy=SuccessPolicy backoffLimit=i backoffLimitPerIndex=i maxFailedIndexes=i
  selector=LabelSelector manualSelector=b template=PodTemplateSpec ttlSecondsAfterFinished=i
  completionMode=s suspend=b podReplacementPolicy=s managedBy=s
JobStatus: conditions=*JobCondition startTime=t completionTime=t active=i succeeded=i failed=i
  terminating=i completedIndexes=s failedIndexes=s uncountedTerminatedPods=UncountedTerminatedPods
  ready=i
JobTemplateSpec: metadata=ObjectMeta spec=JobSpec
KeyToPath: key=s path=s mode=i
LabelSelector: matchLabels={s} matchExpressions=*LabelSelectorRequirement
LabelSelectorAttributes: rawSelector=s requirements=*LabelSelectorRequirement
LabelSelectorRequirement: key=s operator=s values=*s
Lease: kind=s apiVersion=s metadata=ObjectMeta spec=LeaseSpec
LeaseSpec: holderIdentity=s leaseDurationSeconds=i acquireTime=t renewTime=t leaseTransitions=i
  strategy=s preferredHolder=s
Lifecycle: postStart=LifecycleHandler preStop=LifecycleHandler stopSignal=s
LifecycleHandler: exec=ExecAction httpGet=HTTPGetAction tcpSocket=TCPSocketAction sleep=SleepAction
LimitRange: kind=s apiVersion=s metadata=ObjectMeta spec=LimitRangeSpec
LimitRangeItem: type=s max={q} min={q} default={q} defaultRequest={q} maxLimitRequestRatio={q}
LimitRangeSpec: limits=*LimitRangeItem
LimitResponse: type=s queuing=QueuingConfiguration
LimitedPriorityLevelConfiguration: nominalConcurrencyShares=i limitResponse=LimitResponse
  lendablePercent=i borrowingLimitPercent=i
LinuxContainerUser: uid=i gid=i supplementalGroups=*i
LoadBalancerIngress: ip=s hostname=s ipMode=s ports=*PortStatus
LoadBalancerStatus: ingress=*LoadBalancerIngress
LocalObjectReference: name=s
LocalSubjectAccessReview: kind=s apiVersion=s metadata=ObjectMeta spec=SubjectAccessReviewSpec
  status=SubjectAccessReviewStatus
LocalVolumeSource: path=s fsType=s
ManagedFieldsEntry: manager=s operation=s apiVersion=s time=t fieldsType=s fieldsV1=a subresource=s
MatchCondition: name=s expression=s
MatchResources: namespaceSelector=LabelSelector objectSelector=LabelSelector
  resourceRules=*NamedRuleWithOperations excludeResourceRules=*NamedRuleWithOperations matchPolicy=s
MetricIdentifier: name=s selector=LabelSelector
MetricSpec: type=s object=ObjectMetricSource pods=PodsMetricSource resource=ResourceMetricSource
  containerResource=ContainerResourceMetricSource external=ExternalMetricSource
MetricStatus: type=s object=ObjectMetricStatus pods=PodsMetricStatus resource=ResourceMetricStatus
  containerResource=ContainerResourceMetricStatus external=ExternalMetricStatus
MetricTarget: type=s value=q averageValue=q averageUtilization=i
MetricValueStatus: value=q averageValue=q averageUtilization=i
ModifyVolumeStatus: targetVolumeAttributesClassName=s status=s
MutatingAdmissionPolicy: kind=s apiVersion=s metadata=ObjectMeta spec=MutatingAdmissionPolicySpec
MutatingAdmissionPolicyBinding: kind=s apiVersion=s metadata=ObjectMeta
  spec=MutatingAdmissionPolicyBindingSpec
MutatingAdmissionPolicyBindingSpec: policyName=s paramRef=ParamRef matchResources=MatchResources
MutatingAdmissionPolicySpec: paramKind=ParamKind matchConstraints=MatchResources variables=*Variable
  mutations=*Mutation failurePolicy=s matchConditions=*MatchCondition reinvocationPolicy=s
MutatingWebhook: name=s clientConfig=admissionregistration.WebhookClientConfig
  rules=*RuleWithOperations failurePolicy=s matchPolicy=s namespaceSelector=LabelSelector
  objectSelector=LabelSelector sideEffects=s timeoutSeconds=i admissionReviewVersions=*s
  reinvocationPolicy=s matchConditions=*MatchCondition
MutatingWebhookConfiguration: kind=s apiVersion=s metadata=ObjectMeta webhooks=*MutatingWebhook
Mutation: patchType=s applyConfiguration=ApplyConfiguration jsonPatch=JSONPatch
NFSVolumeSource: server=s path=s readOnly=b
NamedRuleWithOperations: resourceNames=*s operations=*s apiGroups=*s apiVersions=*s resources=*s
  scope=s
Namespace: kind=s apiVersion=s metadata=ObjectMeta spec=NamespaceSpec status=NamespaceStatus
NamespaceCondition: type=s status=s lastTransitionTime=t reason=s message=s
NamespaceSpec: finalizers=*s
NamespaceStatus: phase=s conditions=*NamespaceCondition
NetworkDeviceData: interfaceName=s ips=*s hardwareAddress=s
NetworkPolicy: kind=s apiVersion=s metadata=ObjectMeta spec=NetworkPolicySpec
NetworkPolicyEgressRule: ports=*NetworkPolicyPort to=*NetworkPolicyPeer
NetworkPolicyIngressRule: ports=*NetworkPolicyPort from=*NetworkPolicyPeer
NetworkPolicyPeer: podSelector=LabelSelector namespaceSelector=LabelSelector ipBlock=IPBlock
NetworkPolicyPort: protocol=s port=x endPort=i
NetworkPolicySpec: podSelector=LabelSelector ingress=*NetworkPolicyIngressRule
  egress=*NetworkPolicyEgressRule policyTypes=*s
Node: kind=s apiVersion=s metadata=ObjectMeta spec=NodeSpec status=NodeStatus
NodeAddress: type=s address=s
NodeAffinity: requiredDuringSchedulingIgnoredDuringExecution=NodeSelector
  preferredDuringSchedulingIgnoredDuringExecution=*PreferredSchedulingTerm
NodeAllocatableResourceClaimStatus: resourceClaimName=s containers=*s resources={q}
NodeAllocatableResourceMapping: capacityKey=s allocationMultiplier=q
NodeCondition: type=s status=s lastHeartbeatTime=t lastTransitionTime=t reason=s message=s
NodeConfigSource: configMap=ConfigMapNodeConfigSource
NodeConfigStatus: assigned=NodeConfigSource active=NodeConfigSource lastKnownGood=NodeConfigSource
  error=s
NodeDaemonEndpoints: kubeletEndpoint=DaemonEndpoint
NodeFeatures: supplementalGroupsPolicy=b
NodeRuntimeHandler: name=s features=NodeRuntimeHandlerFeatures
NodeRuntimeHandlerFeatures: recursiveReadOnlyMounts=b userNamespaces=b
NodeSelector: nodeSelectorTerms=*NodeSelectorTerm
NodeSelectorRequirement: key=s operator=s values=*s
NodeSelectorTerm: matchExpressions=*NodeSelectorRequirement matchFields=*NodeSelectorRequirement
NodeSpec: podCIDR=s podCIDRs=*s providerID=s unschedulable=b taints=*Taint
  configSource=NodeConfigSource externalID=s
NodeStatus: capacity={q} allocatable={q} phase=s conditions=*NodeCondition addresses=*NodeAddress
  daemonEndpoints=NodeDaemonEndpoints nodeInfo=NodeSystemInfo images=*ContainerImage volumesInUse=*s
  volumesAttached=*AttachedVolume config=NodeConfigStatus runtimeHandlers=*NodeRuntimeHandler
  features=NodeFeatures declaredFeatures=*s
NodeSwapStatus: capacity=i
NodeSystemInfo: machineID=s systemUUID=s bootID=s kernelVersion=s osImage=s
  containerRuntimeVersion=s kubeletVersion=s kubeProxyVersion=s operatingSystem=s architecture=s
  swap=NodeSwapStatus
NonResourceAttributes: path=s verb=s
NonResourcePolicyRule: verbs=*s nonResourceURLs=*s
NonResourceRule: verbs=*s nonResourceURLs=*s
ObjectFieldSelector: apiVersion=s fieldPath=s
ObjectMeta: name=s generateName=s namespace=s selfLink=s uid=s resourceVersion=s generation=i
  creationTimestamp=t deletionTimestamp=t deletionGracePeriodSeconds=i labels={s} annotations={s}
  ownerReferences=*OwnerReference finalizers=*s managedFields=*ManagedFieldsEntry
ObjectMetricSource: describedObject=CrossVersionObjectReference target=MetricTarget
  metric=MetricIdentifier
ObjectMetricStatus: metric=MetricIdentifier current=MetricValueStatus
  describedObject=CrossVersionObjectReference
ObjectReference: kind=s namespace=s name=s uid=s apiVersion=s resourceVersion=s fieldPath=s
OpaqueDeviceConfiguration: driver=s parameters=a
Overhead: podFixed={q}
OwnerReference: apiVersion=s kind=s name=s uid=s controller=b blockOwnerDeletion=b
ParamKind: apiVersion=s kind=s
ParamRef: name=s namespace=s selector=LabelSelector parameterNotFoundAction=s
ParentReference: group=s resource=s namespace=s name=s
PersistentVolume: kind=s apiVersion=s metadata=ObjectMeta spec=PersistentVolumeSpec
  status=PersistentVolumeStatus
PersistentVolumeClaim: kind=s apiVersion=s metadata=ObjectMeta spec=PersistentVolumeClaimSpec
  status=PersistentVolumeClaimStatus
PersistentVolumeClaimCondition: type=s status=s lastProbeTime=t lastTransitionTime=t reason=s
  message=s
PersistentVolumeClaimSpec: accessModes=*s selector=LabelSelector
  resources=VolumeResourceRequirements volumeName=s storageClassName=s volumeMode=s
  dataSource=TypedLocalObjectReference dataSourceRef=TypedObjectReference
  volumeAttributesClassName=s
PersistentVolumeClaimStatus: phase=s accessModes=*s capacity={q}
  conditions=*PersistentVolumeClaimCondition allocatedResources={q} allocatedResourceStatuses={s}
  currentVolumeAttributesClassName=s modifyVolumeStatus=ModifyVolumeStatus
PersistentVolumeClaimTemplate: metadata=ObjectMeta spec=PersistentVolumeClaimSpec
PersistentVolumeClaimVolumeSource: claimName=s readOnly=b
PersistentVolumeSpec: capacity={q} gcePersistentDisk=GCEPersistentDiskVolumeSource
  awsElasticBlockStore=AWSElasticBlockStoreVolumeSource hostPath=HostPathVolumeSource
  glusterfs=GlusterfsPersistentVolumeSource nfs=NFSVolumeSource rbd=RBDPersistentVolumeSource
  iscsi=ISCSIPersistentVolumeSource cinder=CinderPersistentVolumeSource
  cephfs=CephFSPersistentVolumeSource fc=FCVolumeSource flocker=FlockerVolumeSource
  flexVolume=FlexPersistentVolumeSource azureFile=AzureFilePersistentVolumeSource
  vsphereVolume=VsphereVirtualDiskVolumeSource quobyte=QuobyteVolumeSource
  azureDisk=AzureDiskVolumeSource photonPersistentDisk=PhotonPersistentDiskVolumeSource
  portworxVolume=PortworxVolumeSource scaleIO=ScaleIOPersistentVolumeSource local=LocalVolumeSource
  storageos=StorageOSPersistentVolumeSource csi=CSIPersistentVolumeSource accessModes=*s
  claimRef=ObjectReference persistentVolumeReclaimPolicy=s storageClassName=s mountOptions=*s
  volumeMode=s nodeAffinity=VolumeNodeAffinity volumeAttributesClassName=s
PersistentVolumeStatus: phase=s message=s reason=s lastPhaseTransitionTime=t
PhotonPersistentDiskVolumeSource: pdID=s fsType=s
Pod: kind=s apiVersion=s metadata=ObjectMeta spec=PodSpec status=PodStatus
PodAffinity: requiredDuringSchedulingIgnoredDuringExecution=*PodAffinityTerm
  preferredDuringSchedulingIgnoredDuringExecution=*WeightedPodAffinityTerm
PodAffinityTerm: labelSelector=LabelSelector namespaces=*s topologyKey=s
  namespaceSelector=LabelSelector matchLabelKeys=*s mismatchLabelKeys=*s
PodAntiAffinity: requiredDuringSchedulingIgnoredDuringExecution=*PodAffinityTerm
  preferredDuringSchedulingIgnoredDuringExecution=*WeightedPodAffinityTerm
PodCertificateProjection: signerName=s keyType=s maxExpirationSeconds=i credentialBundlePath=s
  keyPath=s certificateChainPath=s userAnnotations={s}
PodCondition: type=s observedGeneration=i status=s lastProbeTime=t lastTransitionTime=t reason=s
  message=s
PodDNSConfig: nameservers=*s searches=*s options=*PodDNSConfigOption
PodDNSConfigOption: name=s value=s
PodDisruptionBudget: kind=s apiVersion=s metadata=ObjectMeta spec=PodDisruptionBudgetSpec
  status=PodDisruptionBudgetStatus
PodDisruptionBudgetSpec: minAvailable=x selector=LabelSelector maxUnavailable=x
  unhealthyPodEvictionPolicy=s
PodDisruptionBudgetStatus: observedGeneration=i disruptedPods={t} disruptionsAllowed=i
  currentHealthy=i desiredHealthy=i expectedPods=i conditions=*Condition
PodExtendedResourceClaimStatus: requestMappings=*ContainerExtendedResourceRequest
  resourceClaimName=s
PodFailurePolicy: rules=*PodFailurePolicyRule
PodFailurePolicyOnExitCodesRequirement: containerName=s operator=s values=*i
PodFailurePolicyOnPodConditionsPattern: type=s status=s
PodFailurePolicyRule: action=s onExitCodes=PodFailurePolicyOnExitCodesRequirement
  onPodConditions=*PodFailurePolicyOnPodConditionsPattern
PodIP: ip=s
PodOS: name=s
PodReadinessGate: conditionType=s
PodResourceClaim: name=s resourceClaimName=s resourceClaimTemplateName=s
PodResourceClaimStatus: name=s resourceClaimName=s
PodSchedulingGate: name=s
PodSchedulingGroup: podGroupName=s
PodSecurityContext: seLinuxOptions=SELinuxOptions windowsOptions=WindowsSecurityContextOptions
  runAsUser=i runAsGroup=i runAsNonRoot=b supplementalGroups=*i supplementalGroupsPolicy=s fsGroup=i
  sysctls=*Sysctl fsGroupChangePolicy=s seccompProfile=SeccompProfile
  appArmorProfile=AppArmorProfile seLinuxChangePolicy=s
PodSpec: volumes=*Volume initContainers=*Container containers=*Container
  ephemeralContainers=*EphemeralContainer restartPolicy=s terminationGracePeriodSeconds=i
  activeDeadlineSeconds=i dnsPolicy=s nodeSelector={s} serviceAccountName=s serviceAccount=s
  automountServiceAccountToken=b nodeName=s hostNetwork=b hostPID=b hostIPC=b
  shareProcessNamespace=b securityContext=PodSecurityContext imagePullSecrets=*LocalObjectReference
  hostname=s subdomain=s affinity=Affinity schedulerName=s tolerations=*Toleration
  hostAliases=*HostAlias priorityClassName=s priority=i dnsConfig=PodDNSConfig
  readinessGates=*PodReadinessGate runtimeClassName=s enableServiceLinks=b preemptionPolicy=s
  overhead={q} topologySpreadConstraints=*TopologySpreadConstraint setHostnameAsFQDN=b os=PodOS
  hostUsers=b schedulingGates=*PodSchedulingGate resourceClaims=*PodResourceClaim
  resources=ResourceRequirements hostnameOverride=s schedulingGroup=PodSchedulingGroup
PodStatus: observedGeneration=i phase=s conditions=*PodCondition message=s reason=s
  nominatedNodeName=s hostIP=s hostIPs=*HostIP podIP=s podIPs=*PodIP startTime=t
  initContainerStatuses=*ContainerStatus containerStatuses=*ContainerStatus qosClass=s
  ephemeralContainerStatuses=*ContainerStatus resize=s resourceClaimStatuses=*PodResourceClaimStatus
  extendedResourceClaimStatus=PodExtendedResourceClaimStatus allocatedResources={q}
  resources=ResourceRequirements
  nodeAllocatableResourceClaimStatuses=*NodeAllocatableResourceClaimStatus
PodTemplate: kind=s apiVersion=s metadata=ObjectMeta template=PodTemplateSpec
PodTemplateSpec: metadata=ObjectMeta spec=PodSpec
PodsMetricSource: metric=MetricIdentifier target=MetricTarget
PodsMetricStatus: metric=MetricIdentifier current=MetricValueStatus
PolicyRule: verbs=*s apiGroups=*s resources=*s resourceNames=*s nonResourceURLs=*s
PolicyRulesWithSubjects: subjects=*flowcontrol.Subject resourceRules=*ResourcePolicyRule
  nonResourceRules=*NonResourcePolicyRule
PortStatus: port=i protocol=s error=s
PortworxVolumeSource: volumeID=s fsType=s readOnly=b
Preconditions: uid=s resourceVersion=s
PreferredSchedulingTerm: weight=i preference=NodeSelectorTerm
PriorityClass: kind=s apiVersion=s metadata=ObjectMeta value=i globalDefault=b description=s
  preemptionPolicy=s
PriorityLevelConfiguration: kind=s apiVersion=s metadata=ObjectMeta
  spec=PriorityLevelConfigurationSpec status=PriorityLevelConfigurationStatus
PriorityLevelConfigurationCondition: type=s status=s lastTransitionTime=t reason=s message=s
PriorityLevelConfigurationReference: name=s
PriorityLevelConfigurationSpec: type=s limited=LimitedPriorityLevelConfiguration
  exempt=ExemptPriorityLevelConfiguration
PriorityLevelConfigurationStatus: conditions=*PriorityLevelConfigurationCondition
Probe: exec=ExecAction httpGet=HTTPGetAction tcpSocket=TCPSocketAction grpc=GRPCAction
  initialDelaySeconds=i timeoutSeconds=i periodSeconds=i successThreshold=i failureThreshold=i
  terminationGracePeriodSeconds=i
ProjectedVolumeSource: sources=*VolumeProjection defaultMode=i
QueuingConfiguration: queues=i handSize=i queueLengthLimit=i
QuobyteVolumeSource: registry=s volume=s readOnly=b user=s group=s tenant=s
RBDPersistentVolumeSource: monitors=*s image=s fsType=s pool=s user=s keyring=s
  secretRef=SecretReference readOnly=b
RBDVolumeSource: monitors=*s image=s fsType=s pool=s user=s keyring=s secretRef=LocalObjectReference
  readOnly=b
ReplicaSet: kind=s apiVersion=s metadata=ObjectMeta spec=ReplicaSetSpec status=ReplicaSetStatus
ReplicaSetCondition: type=s status=s lastTransitionTime=t reason=s message=s
ReplicaSetSpec: replicas=i minReadySeconds=i selector=LabelSelector template=PodTemplateSpec
ReplicaSetStatus: replicas=i fullyLabeledReplicas=i readyReplicas=i availableReplicas=i
  terminatingReplicas=i observedGeneration=i conditions=*ReplicaSetCondition
ReplicationController: kind=s apiVersion=s metadata=ObjectMeta spec=ReplicationControllerSpec
  status=ReplicationControllerStatus
ReplicationControllerCondition: type=s status=s lastTransitionTime=t reason=s message=s
ReplicationControllerSpec: replicas=i minReadySeconds=i selector={s} template=PodTemplateSpec
ReplicationControllerStatus: replicas=i fullyLabeledReplicas=i readyReplicas=i availableReplicas=i
  observedGeneration=i conditions=*ReplicationControllerCondition
ResourceAttributes: namespace=s verb=s group=s version=s resource=s subresource=s name=s
  fieldSelector=FieldSelectorAttributes labelSelector=LabelSelectorAttributes
ResourceClaim: kind=s apiVersion=s metadata=ObjectMeta spec=ResourceClaimSpec
  status=ResourceClaimStatus
ResourceClaimConsumerReference: apiGroup=s resource=s name=s uid=s
ResourceClaimSpec: devices=DeviceClaim
ResourceClaimStatus: allocation=AllocationResult reservedFor=*ResourceClaimConsumerReference
  devices=*AllocatedDeviceStatus
ResourceClaimTemplate: kind=s apiVersion=s metadata=ObjectMeta spec=ResourceClaimTemplateSpec
ResourceClaimTemplateSpec: metadata=ObjectMeta spec=ResourceClaimSpec
ResourceFieldSelector: containerName=s resource=s divisor=q
ResourceHealth: resourceID=s health=s message=s
ResourceMetricSource: name=s target=MetricTarget
ResourceMetricStatus: name=s current=MetricValueStatus
ResourcePolicyRule: verbs=*s apiGroups=*s resources=*s clusterScope=b namespaces=*s
ResourcePool: name=s generation=i resourceSliceCount=i
ResourceQuota: kind=s apiVersion=s metadata=ObjectMeta spec=ResourceQuotaSpec
  status=ResourceQuotaStatus
ResourceQuotaSpec: hard={q} scopes=*s scopeSelector=ScopeSelector
ResourceQuotaStatus: hard={q} used={q}
ResourceRequirements: limits={q} requests={q} claims=*core.ResourceClaim
ResourceRule: verbs=*s apiGroups=*s resources=*s resourceNames=*s
ResourceSlice: kind=s apiVersion=s metadata=ObjectMeta spec=ResourceSliceSpec
ResourceSliceSpec: driver=s pool=ResourcePool nodeName=s nodeSelector=NodeSelector allNodes=b
  devices=*Device perDeviceNodeSelection=b sharedCounters=*CounterSet
ResourceStatus: name=s resources=*ResourceHealth
Role: kind=s apiVersion=s metadata=ObjectMeta rules=*PolicyRule
RoleBinding: kind=s apiVersion=s metadata=ObjectMeta subjects=*rbac.Subject roleRef=RoleRef
RoleRef: apiGroup=s kind=s name=s
RollingUpdateDaemonSet: maxUnavailable=x maxSurge=x
RollingUpdateDeployment: maxUnavailable=x maxSurge=x
RollingUpdateStatefulSetStrategy: partition=i maxUnavailable=x
RuleWithOperations: operations=*s apiGroups=*s apiVersions=*s resources=*s scope=s
RuntimeClass: kind=s apiVersion=s metadata=ObjectMeta handler=s overhead=Overhead
  scheduling=Scheduling
SELinuxOptions: user=s role=s type=s level=s
Scale: kind=s apiVersion=s metadata=ObjectMeta spec=ScaleSpec status=ScaleStatus
ScaleIOPersistentVolumeSource: gateway=s system=s secretRef=SecretReference sslEnabled=b
  protectionDomain=s storagePool=s storageMode=s volumeName=s fsType=s readOnly=b
ScaleIOVolumeSource: gateway=s system=s secretRef=LocalObjectReference sslEnabled=b
  protectionDomain=s storagePool=s storageMode=s volumeName=s fsType=s readOnly=b
ScaleSpec: replicas=i
ScaleStatus: replicas=i selector=s
Scheduling: nodeSelector={s} tolerations=*Toleration
ScopeSelector: matchExpressions=*ScopedResourceSelectorRequirement
ScopedResourceSelectorRequirement: scopeName=s operator=s values=*s
SeccompProfile: type=s localhostProfile=s
Secret: kind=s apiVersion=s metadata=ObjectMeta immutable=b data={s} stringData={s} type=s
SecretEnvSource: name=s optional=b
SecretKeySelector: name=s key=s optional=b
SecretProjection: name=s items=*KeyToPath optional=b
SecretReference: name=s namespace=s
SecretVolumeSource: secretName=s items=*KeyToPath defaultMode=i optional=b
SecurityContext: capabilities=Capabilities privileged=b seLinuxOptions=SELinuxOptions
  windowsOptions=WindowsSecurityContextOptions runAsUser=i runAsGroup=i runAsNonRoot=b
  readOnlyRootFilesystem=b allowPrivilegeEscalation=b procMount=s seccompProfile=SeccompProfile
  appArmorProfile=AppArmorProfile
SelectableField: jsonPath=s
SelfSubjectAccessReview: kind=s apiVersion=s metadata=ObjectMeta spec=SelfSubjectAccessReviewSpec
  status=SubjectAccessReviewStatus
SelfSubjectAccessReviewSpec: resourceAttributes=ResourceAttributes
  nonResourceAttributes=NonResourceAttributes
SelfSubjectReview: kind=s apiVersion=s metadata=ObjectMeta status=SelfSubjectReviewStatus
SelfSubjectReviewStatus: userInfo=UserInfo
SelfSubjectRulesReview: kind=s apiVersion=s metadata=ObjectMeta spec=SelfSubjectRulesReviewSpec
  status=SubjectRulesReviewStatus
SelfSubjectRulesReviewSpec: namespace=s
Service: kind=s apiVersion=s metadata=ObjectMeta spec=ServiceSpec status=ServiceStatus
ServiceAccount: kind=s apiVersion=s metadata=ObjectMeta secrets=*ObjectReference
  imagePullSecrets=*LocalObjectReference automountServiceAccountToken=b
ServiceAccountSubject: namespace=s name=s
ServiceAccountTokenProjection: audience=s expirationSeconds=i path=s
ServiceBackendPort: name=s number=i
ServiceCIDR: kind=s apiVersion=s metadata=ObjectMeta spec=ServiceCIDRSpec status=ServiceCIDRStatus
ServiceCIDRSpec: cidrs=*s
ServiceCIDRStatus: conditions=*Condition
ServicePort: name=s protocol=s appProtocol=s port=i targetPort=x nodePort=i
ServiceSpec: ports=*ServicePort selector={s} clusterIP=s clusterIPs=*s type=s externalIPs=*s
  sessionAffinity=s loadBalancerIP=s loadBalancerSourceRanges=*s externalName=s
  externalTrafficPolicy=s healthCheckNodePort=i publishNotReadyAddresses=b
  sessionAffinityConfig=SessionAffinityConfig ipFamilies=*s ipFamilyPolicy=s
  allocateLoadBalancerNodePorts=b loadBalancerClass=s internalTrafficPolicy=s trafficDistribution=s
ServiceStatus: loadBalancer=LoadBalancerStatus conditions=*Condition
SessionAffinityConfig: clientIP=ClientIPConfig
SleepAction: seconds=i
StatefulSet: kind=s apiVersion=s metadata=ObjectMeta spec=StatefulSetSpec status=StatefulSetStatus
StatefulSetCondition: type=s status=s lastTransitionTime=t reason=s message=s
StatefulSetOrdinals: start=i
StatefulSetPersistentVolumeClaimRetentionPolicy: whenDeleted=s whenScaled=s
StatefulSetSpec: replicas=i selector=LabelSelector template=PodTemplateSpec
  volumeClaimTemplates=*PersistentVolumeClaim serviceName=s podManagementPolicy=s
  updateStrategy=StatefulSetUpdateStrategy revisionHistoryLimit=i minReadySeconds=i
  persistentVolumeClaimRetentionPolicy=StatefulSetPersistentVolumeClaimRetentionPolicy
  ordinals=StatefulSetOrdinals
StatefulSetStatus: observedGeneration=i replicas=i readyReplicas=i currentReplicas=i
  updatedReplicas=i currentRevision=s updateRevision=s collisionCount=i
  conditions=*StatefulSetCondition availableReplicas=i
StatefulSetUpdateStrategy: type=s rollingUpdate=RollingUpdateStatefulSetStrategy
StorageClass: kind=s apiVersion=s metadata=ObjectMeta provisioner=s parameters={s} reclaimPolicy=s
  mountOptions=*s allowVolumeExpansion=b volumeBindingMode=s allowedTopologies=*TopologySelectorTerm
StorageOSPersistentVolumeSource: volumeName=s volumeNamespace=s fsType=s readOnly=b
  secretRef=ObjectReference
StorageOSVolumeSource: volumeName=s volumeNamespace=s fsType=s readOnly=b
  secretRef=LocalObjectReference
SubjectAccessReview: kind=s apiVersion=s metadata=ObjectMeta spec=SubjectAccessReviewSpec
  status=SubjectAccessReviewStatus
SubjectAccessReviewSpec: resourceAttributes=ResourceAttributes
  nonResourceAttributes=NonResourceAttributes user=s groups=*s extra={*s} uid=s
SubjectAccessReviewStatus: allowed=b denied=b reason=s evaluationError=s
SubjectRulesReviewStatus: resourceRules=*ResourceRule nonResourceRules=*NonResourceRule incomplete=b
  evaluationError=s
SuccessPolicy: rules=*SuccessPolicyRule
SuccessPolicyRule: succeededIndexes=s succeededCount=i
Sysctl: name=s value=s
TCPSocketAction: port=x host=s
Taint: key=s value=s effect=s timeAdded=t
TokenRequest: kind=s apiVersion=s metadata=ObjectMeta spec=TokenRequestSpec
  status=TokenRequestStatus
TokenRequestSpec: audiences=*s expirationSeconds=i boundObjectRef=BoundObjectReference
TokenRequestStatus: token=s expirationTimestamp=t
TokenReview: kind=s apiVersion=s metadata=ObjectMeta spec=TokenReviewSpec status=TokenReviewStatus
TokenReviewSpec: token=s audiences=*s
TokenReviewStatus: authenticated=b user=UserInfo audiences=*s error=s
Toleration: key=s operator=s value=s effect=s tolerationSeconds=i
TopologySelectorLabelRequirement: key=s values=*s
TopologySelectorTerm: matchLabelExpressions=*TopologySelectorLabelRequirement
TopologySpreadConstraint: maxSkew=i topologyKey=s whenUnsatisfiable=s labelSelector=LabelSelector
  minDomains=i nodeAffinityPolicy=s nodeTaintsPolicy=s matchLabelKeys=*s
TypeChecking: expressionWarnings=*ExpressionWarning
TypedLocalObjectReference: apiGroup=s kind=s name=s
TypedObjectReference: apiGroup=s kind=s name=s namespace=s
UncountedTerminatedPods: succeeded=*s failed=*s
UserInfo: username=s uid=s groups=*s extra={*s}
UserSubject: name=s
ValidatingAdmissionPolicy: kind=s apiVersion=s metadata=ObjectMeta
  spec=ValidatingAdmissionPolicySpec status=ValidatingAdmissionPolicyStatus
ValidatingAdmissionPolicyBinding: kind=s apiVersion=s metadata=ObjectMeta
  spec=ValidatingAdmissionPolicyBindingSpec
ValidatingAdmissionPolicyBindingSpec: policyName=s paramRef=ParamRef matchResources=MatchResources
  validationActions=*s
ValidatingAdmissionPolicySpec: paramKind=ParamKind matchConstraints=MatchResources
  validations=*Validation failurePolicy=s auditAnnotations=*AuditAnnotation
  matchConditions=*MatchCondition variables=*Variable
ValidatingAdmissionPolicyStatus: observedGeneration=i typeChecking=TypeChecking
  conditions=*Condition
ValidatingWebhook: name=s clientConfig=admissionregistration.WebhookClientConfig
  rules=*RuleWithOperations failurePolicy=s matchPolicy=s namespaceSelector=LabelSelector
  objectSelector=LabelSelector sideEffects=s timeoutSeconds=i admissionReviewVersions=*s
  matchConditions=*MatchCondition
ValidatingWebhookConfiguration: kind=s apiVersion=s metadata=ObjectMeta webhooks=*ValidatingWebhook
Validation: expression=s message=s reason=s messageExpression=s
ValidationRule: rule=s message=s messageExpression=s reason=s fieldPath=s optionalOldSelf=b
Variable: name=s expression=s
Volume: name=s hostPath=HostPathVolumeSource emptyDir=EmptyDirVolumeSource
  gcePersistentDisk=GCEPersistentDiskVolumeSource
  awsElasticBlockStore=AWSElasticBlockStoreVolumeSource gitRepo=GitRepoVolumeSource
  secret=SecretVolumeSource nfs=NFSVolumeSource iscsi=ISCSIVolumeSource
  glusterfs=GlusterfsVolumeSource persistentVolumeClaim=PersistentVolumeClaimVolumeSource
  rbd=RBDVolumeSource flexVolume=FlexVolumeSource cinder=CinderVolumeSource
  cephfs=CephFSVolumeSource flocker=FlockerVolumeSource downwardAPI=DownwardAPIVolumeSource
  fc=FCVolumeSource azureFile=AzureFileVolumeSource configMap=ConfigMapVolumeSource
  vsphereVolume=VsphereVirtualDiskVolumeSource quobyte=QuobyteVolumeSource
  azureDisk=AzureDiskVolumeSource photonPersistentDisk=PhotonPersistentDiskVolumeSource
  projected=ProjectedVolumeSource portworxVolume=PortworxVolumeSource scaleIO=ScaleIOVolumeSource
  storageos=StorageOSVolumeSource csi=CSIVolumeSource ephemeral=EphemeralVolumeSource
  image=ImageVolumeSource
VolumeAttachment: kind=s apiVersion=s metadata=ObjectMeta spec=VolumeAttachmentSpec
  status=VolumeAttachmentStatus
VolumeAttachmentSource: persistentVolumeName=s inlineVolumeSpec=PersistentVolumeSpec
VolumeAttachmentSpec: attacher=s source=VolumeAttachmentSource nodeName=s
VolumeAttachmentStatus: attached=b attachmentMetadata={s} attachError=VolumeError
  detachError=VolumeError
VolumeAttributesClass: kind=s apiVersion=s metadata=ObjectMeta driverName=s parameters={s}
VolumeDevice: name=s devicePath=s
VolumeError: time=t message=s errorCode=i
VolumeMount: name=s readOnly=b recursiveReadOnly=s mountPath=s subPath=s mountPropagation=s
  subPathExpr=s
VolumeMountStatus: name=s mountPath=s readOnly=b recursiveReadOnly=s volumeStatus=VolumeStatus
VolumeNodeAffinity: required=NodeSelector
VolumeNodeResources: count=i
VolumeProjection: secret=SecretProjection downwardAPI=DownwardAPIProjection
  configMap=ConfigMapProjection serviceAccountToken=ServiceAccountTokenProjection
  clusterTrustBundle=ClusterTrustBundleProjection podCertificate=PodCertificateProjection
VolumeResourceRequirements: limits={q} requests={q}
VolumeStatus: image=ImageVolumeStatus
VsphereVirtualDiskVolumeSource: volumePath=s fsType=s storagePolicyName=s storagePolicyID=s
WebhookConversion: clientConfig=apiextensions.WebhookClientConfig conversionReviewVersions=*s
WeightedPodAffinityTerm: weight=i podAffinityTerm=PodAffinityTerm
WindowsSecurityContextOptions: gmsaCredentialSpecName=s gmsaCredentialSpec=s runAsUserName=s
  hostProcess=b
admissionregistration.ServiceReference: namespace=s name=s path=s port=i
admissionregistration.WebhookClientConfig: url=s service=admissionregistration.ServiceReference
  caBundle=s
apiextensions.ServiceReference: namespace=s name=s path=s port=i
apiextensions.WebhookClientConfig: url=s service=apiextensions.ServiceReference caBundle=s
apiregistration.ServiceReference: name=s namespace=s port=i
core.EndpointPort: name=s port=i protocol=s appProtocol=s
core.ResourceClaim: name=s request=s
discovery.EndpointPort: name=s protocol=s port=i appProtocol=s
flowcontrol.Subject: kind=s user=UserSubject group=GroupSubject serviceAccount=ServiceAccountSubject
rbac.Subject: kind=s apiGroup=s name=s namespace=s
storage.TokenRequest: audience=s expirationSeconds=i
"""
"""Each struct's fields and types, in the notation of `known_fields.py`."""

FORMATS = {
    ("APIServiceSpec", "caBundle"): "byte",
    ("CSIDriverSpec", "nodeAllocatableUpdatePeriodSeconds"): "int64",
    ("CertificateSigningRequestSpec", "request"): "byte",
    ("CertificateSigningRequestStatus", "certificate"): "byte",
    ("Condition", "observedGeneration"): "int64",
    ("ConfigMap", "binaryData"): "byte",
    ("ContainerImage", "sizeBytes"): "int64",
    ("ControllerRevision", "revision"): "int64",
    ("CronJobSpec", "startingDeadlineSeconds"): "int64",
    ("CustomResourceDefinitionCondition", "observedGeneration"): "int64",
    ("CustomResourceDefinitionStatus", "observedGeneration"): "int64",
    ("DaemonSetStatus", "observedGeneration"): "int64",
    ("DeleteOptions", "gracePeriodSeconds"): "int64",
    ("DeploymentStatus", "observedGeneration"): "int64",
    ("DeviceAttribute", "int"): "int64",
    ("DeviceAttribute", "ints"): "int64",
    ("DeviceSubRequest", "count"): "int64",
    ("DeviceToleration", "tolerationSeconds"): "int64",
    ("ExactDeviceRequest", "count"): "int64",
    ("HorizontalPodAutoscalerStatus", "observedGeneration"): "int64",
    ("JSONSchemaProps", "maxItems"): "int64",
    ("JSONSchemaProps", "maxLength"): "int64",
    ("JSONSchemaProps", "maxProperties"): "int64",
    ("JSONSchemaProps", "minItems"): "int64",
    ("JSONSchemaProps", "minLength"): "int64",
    ("JSONSchemaProps", "minProperties"): "int64",
    ("JobSpec", "activeDeadlineSeconds"): "int64",
    ("LinuxContainerUser", "gid"): "int64",
    ("LinuxContainerUser", "supplementalGroups"): "int64",
    ("LinuxContainerUser", "uid"): "int64",
    ("NodeSwapStatus", "capacity"): "int64",
    ("ObjectMeta", "deletionGracePeriodSeconds"): "int64",
    ("ObjectMeta", "generation"): "int64",
    ("PodCondition", "observedGeneration"): "int64",
    ("PodDisruptionBudgetStatus", "observedGeneration"): "int64",
    ("PodSecurityContext", "fsGroup"): "int64",
    ("PodSecurityContext", "runAsGroup"): "int64",
    ("PodSecurityContext", "runAsUser"): "int64",
    ("PodSecurityContext", "supplementalGroups"): "int64",
    ("PodSpec", "activeDeadlineSeconds"): "int64",
    ("PodSpec", "terminationGracePeriodSeconds"): "int64",
    ("PodStatus", "observedGeneration"): "int64",
    ("Probe", "terminationGracePeriodSeconds"): "int64",
    ("ReplicaSetStatus", "observedGeneration"): "int64",
    ("ReplicationControllerStatus", "observedGeneration"): "int64",
    ("ResourcePool", "generation"): "int64",
    ("ResourcePool", "resourceSliceCount"): "int64",
    ("Secret", "data"): "byte",
    ("SecurityContext", "runAsGroup"): "int64",
    ("SecurityContext", "runAsUser"): "int64",
    ("ServiceAccountTokenProjection", "expirationSeconds"): "int64",
    ("SleepAction", "seconds"): "int64",
    ("StatefulSetStatus", "observedGeneration"): "int64",
    ("TokenRequestSpec", "expirationSeconds"): "int64",
    ("Toleration", "tolerationSeconds"): "int64",
    ("ValidatingAdmissionPolicyStatus", "observedGeneration"): "int64",
    ("admissionregistration.WebhookClientConfig", "caBundle"): "byte",
    ("apiextensions.WebhookClientConfig", "caBundle"): "byte",
    ("storage.TokenRequest", "expirationSeconds"): "int64",
}
"""Fields that hold 64-bit integers or bytes."""

VERSIONS = {
    "ContainerResourceMetricSource": "v2",
    "ContainerResourceMetricStatus": "v2",
    "CrossVersionObjectReference": "v2",
    "ExternalMetricSource": "v2",
    "ExternalMetricStatus": "v2",
    "HPAScalingPolicy": "v2",
    "HPAScalingRules": "v2",
    "HorizontalPodAutoscaler": "v2",
    "HorizontalPodAutoscalerBehavior": "v2",
    "HorizontalPodAutoscalerCondition": "v2",
    "HorizontalPodAutoscalerSpec": "v2",
    "HorizontalPodAutoscalerStatus": "v2",
    "MetricIdentifier": "v2",
    "MetricSpec": "v2",
    "MetricStatus": "v2",
    "MetricTarget": "v2",
    "MetricValueStatus": "v2",
    "ObjectMetricSource": "v2",
    "ObjectMetricStatus": "v2",
    "PodsMetricSource": "v2",
    "PodsMetricStatus": "v2",
    "ResourceMetricSource": "v2",
    "ResourceMetricStatus": "v2",
}
"""The API version of each struct that isn't in v1."""

MERGE_KEYS = {
    ("APIServiceStatus", "conditions"): "type",
    ("CSINodeSpec", "drivers"): "name",
    ("ComponentStatus", "conditions"): "type",
    ("Container", "env"): "name",
    ("Container", "ports"): "containerPort",
    ("Container", "volumeDevices"): "devicePath",
    ("Container", "volumeMounts"): "mountPath",
    ("ContainerStatus", "allocatedResourcesStatus"): "name",
    ("ContainerStatus", "volumeMounts"): "mountPath",
    ("DaemonSetStatus", "conditions"): "type",
    ("DeploymentStatus", "conditions"): "type",
    ("EphemeralContainer", "env"): "name",
    ("EphemeralContainer", "ports"): "containerPort",
    ("EphemeralContainer", "volumeDevices"): "devicePath",
    ("EphemeralContainer", "volumeMounts"): "mountPath",
    ("FlowSchemaStatus", "conditions"): "type",
    ("HorizontalPodAutoscalerStatus", "conditions"): "type",
    ("JSONSchemaProps", "x-kubernetes-validations"): "rule",
    ("JobStatus", "conditions"): "type",
    ("MutatingAdmissionPolicySpec", "matchConditions"): "name",
    ("MutatingWebhook", "matchConditions"): "name",
    ("MutatingWebhookConfiguration", "webhooks"): "name",
    ("NamespaceStatus", "conditions"): "type",
    ("NodeSpec", "podCIDRs"): "",
    ("NodeStatus", "addresses"): "type",
    ("NodeStatus", "conditions"): "type",
    ("ObjectMeta", "finalizers"): "",
    ("ObjectMeta", "ownerReferences"): "uid",
    ("PersistentVolumeClaimStatus", "conditions"): "type",
    ("PodDisruptionBudgetStatus", "conditions"): "type",
    ("PodSpec", "containers"): "name",
    ("PodSpec", "ephemeralContainers"): "name",
    ("PodSpec", "hostAliases"): "ip",
    ("PodSpec", "imagePullSecrets"): "name",
    ("PodSpec", "initContainers"): "name",
    ("PodSpec", "resourceClaims"): "name",
    ("PodSpec", "schedulingGates"): "name",
    ("PodSpec", "topologySpreadConstraints"): "topologyKey",
    ("PodSpec", "volumes"): "name",
    ("PodStatus", "conditions"): "type",
    ("PodStatus", "hostIPs"): "ip",
    ("PodStatus", "podIPs"): "ip",
    ("PodStatus", "resourceClaimStatuses"): "name",
    ("PriorityLevelConfigurationStatus", "conditions"): "type",
    ("ReplicaSetStatus", "conditions"): "type",
    ("ReplicationControllerStatus", "conditions"): "type",
    ("ResourceClaimStatus", "reservedFor"): "uid",
    ("ServiceAccount", "secrets"): "name",
    ("ServiceCIDRStatus", "conditions"): "type",
    ("ServiceSpec", "ports"): "port",
    ("ServiceStatus", "conditions"): "type",
    ("StatefulSetStatus", "conditions"): "type",
    ("ValidatingAdmissionPolicySpec", "matchConditions"): "name",
    ("ValidatingAdmissionPolicySpec", "variables"): "name",
    ("ValidatingWebhook", "matchConditions"): "name",
    ("ValidatingWebhookConfiguration", "webhooks"): "name",
}
"""Lists that a strategic merge patch merges, and the key of their items, if any."""

REPLACE_FIELDS = {
    ("PodDisruptionBudgetSpec", "selector"),
}
"""Structs that a strategic merge patch replaces as a whole."""

RETAIN_KEYS_FIELDS = {
    ("DeploymentSpec", "strategy"),
    ("PodSpec", "resourceClaims"),
    ("PodSpec", "volumes"),
    ("PodStatus", "resourceClaimStatuses"),
}
"""Structs for which a patch lists the fields to keep, such as a volume's source."""

LIST_KEYS = {
    ("APIServiceStatus", "conditions"): ("type",),
    ("AllocatedDeviceStatus", "conditions"): ("type",),
    ("CSIDriverSpec", "volumeLifecycleModes"): (),
    ("CSINodeSpec", "drivers"): ("name",),
    ("CertificateSigningRequestStatus", "conditions"): ("type",),
    ("ComponentStatus", "conditions"): ("type",),
    ("Container", "env"): ("name",),
    ("Container", "ports"): ("containerPort", "protocol"),
    ("Container", "volumeDevices"): ("devicePath",),
    ("Container", "volumeMounts"): ("mountPath",),
    ("ContainerRestartRuleOnExitCodes", "values"): (),
    ("ContainerStatus", "allocatedResourcesStatus"): ("name",),
    ("ContainerStatus", "volumeMounts"): ("mountPath",),
    ("CustomResourceDefinitionStatus", "conditions"): ("type",),
    ("DaemonSetStatus", "conditions"): ("type",),
    ("DeploymentStatus", "conditions"): ("type",),
    ("Endpoint", "addresses"): (),
    ("EphemeralContainer", "env"): ("name",),
    ("EphemeralContainer", "ports"): ("containerPort", "protocol"),
    ("EphemeralContainer", "volumeDevices"): ("devicePath",),
    ("EphemeralContainer", "volumeMounts"): ("mountPath",),
    ("FlowSchemaStatus", "conditions"): ("type",),
    ("HorizontalPodAutoscalerStatus", "conditions"): ("type",),
    ("JSONSchemaProps", "x-kubernetes-validations"): ("rule",),
    ("MutatingAdmissionPolicySpec", "matchConditions"): ("name",),
    ("MutatingWebhook", "matchConditions"): ("name",),
    ("MutatingWebhookConfiguration", "webhooks"): ("name",),
    ("NamespaceStatus", "conditions"): ("type",),
    ("NodeAllocatableResourceClaimStatus", "containers"): (),
    ("NodeSpec", "podCIDRs"): (),
    ("NodeStatus", "addresses"): ("type",),
    ("NodeStatus", "conditions"): ("type",),
    ("NonResourcePolicyRule", "nonResourceURLs"): (),
    ("NonResourcePolicyRule", "verbs"): (),
    ("ObjectMeta", "finalizers"): (),
    ("ObjectMeta", "ownerReferences"): ("uid",),
    ("PersistentVolumeClaimStatus", "conditions"): ("type",),
    ("PodDisruptionBudgetStatus", "conditions"): ("type",),
    ("PodFailurePolicyOnExitCodesRequirement", "values"): (),
    ("PodSpec", "containers"): ("name",),
    ("PodSpec", "ephemeralContainers"): ("name",),
    ("PodSpec", "hostAliases"): ("ip",),
    ("PodSpec", "imagePullSecrets"): ("name",),
    ("PodSpec", "initContainers"): ("name",),
    ("PodSpec", "resourceClaims"): ("name",),
    ("PodSpec", "schedulingGates"): ("name",),
    ("PodSpec", "topologySpreadConstraints"): ("topologyKey", "whenUnsatisfiable"),
    ("PodSpec", "volumes"): ("name",),
    ("PodStatus", "conditions"): ("type",),
    ("PodStatus", "podIPs"): ("ip",),
    ("PodStatus", "resourceClaimStatuses"): ("name",),
    ("PriorityLevelConfigurationStatus", "conditions"): ("type",),
    ("ReplicaSetStatus", "conditions"): ("type",),
    ("ReplicationControllerStatus", "conditions"): ("type",),
    ("ResourceClaimStatus", "devices"): ("device", "driver", "pool", "shareID"),
    ("ResourceClaimStatus", "reservedFor"): ("uid",),
    ("ResourcePolicyRule", "apiGroups"): (),
    ("ResourcePolicyRule", "namespaces"): (),
    ("ResourcePolicyRule", "resources"): (),
    ("ResourcePolicyRule", "verbs"): (),
    ("ResourceRequirements", "claims"): ("name",),
    ("ResourceStatus", "resources"): ("resourceID",),
    ("ServiceAccount", "secrets"): ("name",),
    ("ServiceCIDRStatus", "conditions"): ("type",),
    ("ServiceSpec", "ports"): ("port", "protocol"),
    ("ServiceStatus", "conditions"): ("type",),
    ("StatefulSetStatus", "conditions"): ("type",),
    ("UncountedTerminatedPods", "failed"): (),
    ("UncountedTerminatedPods", "succeeded"): (),
    ("ValidatingAdmissionPolicyBindingSpec", "validationActions"): (),
    ("ValidatingAdmissionPolicySpec", "matchConditions"): ("name",),
    ("ValidatingAdmissionPolicySpec", "variables"): ("name",),
    ("ValidatingAdmissionPolicyStatus", "conditions"): ("type",),
    ("ValidatingWebhook", "matchConditions"): ("name",),
    ("ValidatingWebhookConfiguration", "webhooks"): ("name",),
}
"""Lists whose items have separate owners, and the keys of an item. A set has no keys."""

ATOMIC_STRUCTS = {
    "ConfigMapKeySelector",
    "EndpointAddress",
    "FileKeySelector",
    "LabelSelector",
    "LocalObjectReference",
    "MatchResources",
    "NamedRuleWithOperations",
    "NodeSelector",
    "NodeSelectorTerm",
    "ObjectFieldSelector",
    "ObjectReference",
    "OwnerReference",
    "ParamKind",
    "ParamRef",
    "ResourceFieldSelector",
    "RoleRef",
    "ScopeSelector",
    "SecretKeySelector",
    "SecretReference",
    "ServiceBackendPort",
    "TopologySelectorTerm",
    "TypedLocalObjectReference",
    "Variable",
    "core.EndpointPort",
    "discovery.EndpointPort",
    "rbac.Subject",
}
"""Structs that have one owner for all their fields."""

MAP_TYPES = {
    ("PersistentVolumeClaimStatus", "allocatedResourceStatuses"): "granular",
    ("PersistentVolumeSpec", "claimRef"): "granular",
    ("PodSpec", "nodeSelector"): "atomic",
    ("ReplicationControllerSpec", "selector"): "atomic",
    ("Scheduling", "nodeSelector"): "atomic",
    ("ServiceSpec", "selector"): "atomic",
}
"""Fields that are atomic or granular regardless of their struct."""
