# One object of each kind that a person can make, as plain as the API takes it.
{apiVersion: v1, kind: Namespace, metadata: {name: garden}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: seeds}, data: {bed: roses}}
---
{apiVersion: v1, kind: Secret, metadata: {name: shed}, stringData: {key: under the mat}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: gardener}}
---
{apiVersion: v1, kind: Pod, metadata: {name: rake}, spec: {containers: [{name: rake, image: busybox, command: [sleep, 1h]}]}}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: hedge}
spec:
  replicas: 1
  selector: {plant: hedge}
  template: {metadata: {labels: {plant: hedge}}, spec: {containers: [{name: hedge, image: nginx}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: hedge}, spec: {selector: {plant: hedge}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Endpoints, metadata: {name: well}, subsets: [{addresses: [{ip: 192.0.2.7}], ports: [{port: 80}]}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: well, labels: {kubernetes.io/service-name: well}}
addressType: IPv4
endpoints: [{addresses: [192.0.2.7]}]
ports: [{port: 80}]
---
{apiVersion: v1, kind: Event, metadata: {name: rain}, involvedObject: {kind: Pod, name: rake, namespace: default}, reason: Rain, message: it rains, type: Normal}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: fence, namespace: garden}, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: plot, namespace: garden}, spec: {hard: {pods: "3"}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: barrel}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /srv/barrel}, storageClassName: rain}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: water}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: rain}}
---
{apiVersion: v1, kind: PodTemplate, metadata: {name: cutting}, template: {spec: {containers: [{name: a, image: nginx}]}}}
---
{apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: spring}, revision: 1, data: {}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: lawn}
spec:
  selector: {matchLabels: {plant: grass}}
  template: {metadata: {labels: {plant: grass}}, spec: {containers: [{name: grass, image: nginx}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: meadow}
spec:
  selector: {matchLabels: {plant: clover}}
  template: {metadata: {labels: {plant: clover}}, spec: {containers: [{name: clover, image: nginx}]}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: moss}
spec:
  selector: {matchLabels: {plant: moss}}
  template: {metadata: {labels: {plant: moss}}, spec: {containers: [{name: moss, image: nginx}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: oak}
spec:
  serviceName: oak
  selector: {matchLabels: {plant: oak}}
  template: {metadata: {labels: {plant: oak}}, spec: {containers: [{name: oak, image: nginx}]}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: lawn}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: lawn}, maxReplicas: 3}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: dig}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: dig, image: busybox, command: [echo, dug]}]}}}}
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: mow}, spec: {schedule: "0 9 * * 6", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: mow, image: busybox}]}}}}}}
---
{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: visitor}, spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1ZEQ0NBVHdDQVFBd0R6RU5NQXNHQTFVRUF3d0VZVzV1WVRDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRApnZ0VQQURDQ0FRb0NnZ0VCQU9hUk1LNDRjL1A5Zi9GcFBKbGtzdUNabCtRdzhQb3Z5ZWdFYzhJMlY4VlNuMldBCldrcjIvcG16aHJURkx2NWpMcUV0Nlc2akl1NkZyVUZ4bS9vRWpvMjNralhrZGp5ZEUrWHZaYXlFcXlHVXdQL2UKK1pMQnorZ01aeHQrVFZUdlJhTGdpUVVKR0tCLzBCNm1kVkkyNnRQWUN2SGxSSHNBK0pPUm5MMlVCMTFjWUpBegovMlBkZU12VWRDcnU5d0ZrUDNZa3Fwck1wYit3dHZtSjQ0V3pKN3Bza2g1NS9LMzZSWFJnbk8vdkdtbkk0Z1hNCnFvRWZYZTNqNHRpYmRYd2R6TjFPQnY2M1lEM0JKVlFOYzFmay9mS09yTkZvaEtRcSs4ZXo4bkpPcGUyY0xoNDEKZHBaZzFiN01CODArUXZWUXhxZXB6dlBkL0w3ckEwTjd4TzVjZXJFQ0F3RUFBYUFBTUEwR0NTcUdTSWIzRFFFQgpDd1VBQTRJQkFRQVU0dHNrelQwaSt6bHUyY21LcVNQWVJnVlZZZ3lyNmxLcnd5cUorbHhKVlVNZS9HSThXc0pNClRZa2w1c2dQOEo2ZmtyeHBldlZlOEVic1NSLzc1cVcySW5XbDF3UWNRVWg5M09vdlh3TmxrWWhSQnBlUllYUSsKa3FUN05rREtXdERaZEtnaTVMY0FsaFhGYlozSDBPQUdDbXhTMFEzV1k5ZXQxK29YTDVxUDU0MlRZZHlrMW1VTAp6bzQ1M0pwTzl4T3Q4Qk1rZlI3T2tYMC8rd1Rwd0NxUmNzYzBlT2lnaUFkVWRJcXNUMmh1MzRlZkFpaENnVHZwClF6dzJRVTVFWUx1VEJYeThSSFBKamdvbEVXcmhzUnppcVFHRDdRTGxNU3RMNnA4YXFySEw0SjhLODhiaEhlODgKcE5DZzNjNXlVWlBkdUMzTnhVVXNLNVB5Zm5Ta1VQc0YKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: tools}, spec: {holderIdentity: neighbour}}
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: gate}, spec: {controller: example.com/gate}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: path}, spec: {ingressClassName: nginx, defaultBackend: {service: {name: hedge, port: {number: 80}}}}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: wall, namespace: garden}, spec: {podSelector: {}}}
---
{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: street}, spec: {cidrs: [10.97.0.0/24]}}
---
{apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: {name: 10.97.0.9}, spec: {parentRef: {resource: services, namespace: default, name: hedge}}}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: greenhouse}, handler: glass}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: lawn}, spec: {maxUnavailable: 1, selector: {matchLabels: {plant: grass}}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: looks}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: looks}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: looks}, subjects: [{kind: ServiceAccount, name: gardener, namespace: default}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: strolls}, rules: [{apiGroups: [""], resources: [nodes], verbs: [list]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: strolls}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: strolls}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: anna}]}
---
{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: mower}, spec: {}}
---
{apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: mower}, spec: {devices: {requests: [{name: one, exactly: {deviceClassName: mower}}]}}}
---
{apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate, metadata: {name: mower}, spec: {spec: {devices: {requests: [{name: one, exactly: {deviceClassName: mower}}]}}}}
---
{apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: mower}, spec: {driver: garden.example.com, nodeName: worker-1, pool: {name: p, generation: 1, resourceSliceCount: 1}}}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: thirsty}, value: 10}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: rain}, provisioner: kubernetes.io/no-provisioner}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: hose.example.com}, spec: {attachRequired: false}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: worker-9}, spec: {drivers: []}}
---
{apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: hose}, storageClassName: rain}
---
{apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: tap}, spec: {attacher: hose.example.com, nodeName: worker-1, source: {persistentVolumeName: barrel}}}
---
{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: cold}, driverName: hose.example.com, parameters: {degrees: "9"}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: dog}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: cat}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: shoes.example.com}, spec: {validations: [{expression: "true"}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: shoes.example.com}, spec: {policyName: shoes.example.com, validationActions: [Deny]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: {name: hats.example.com}, spec: {reinvocationPolicy: Never}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: {name: hats.example.com}, spec: {policyName: hats.example.com}}
---
{apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration, metadata: {name: queue}, spec: {type: Limited}}
---
{apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: {name: queue}, spec: {priorityLevelConfiguration: {name: queue}}}
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gnomes.example.com}, spec: {group: example.com, scope: Namespaced, names: {plural: gnomes, kind: Gnome}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
---
{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.com}, spec: {group: example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 10}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: gate}, spec: {controllerName: example.com/gate}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: gate}, spec: {gatewayClassName: gate, listeners: [{name: http, port: 80, protocol: HTTP}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: path}, spec: {parentRefs: [{name: gate}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: ReferenceGrant, metadata: {name: grant}, spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: web}], to: [{group: "", kind: Service}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: GRPCRoute, metadata: {name: path}, spec: {parentRefs: [{name: gate}]}}
