# One object of most kinds, with few optional fields, and workloads that end up in unusual states.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: sample}}
- {apiVersion: v1, kind: Secret, metadata: {name: sample}, stringData: {a: b}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: sample}}
- {apiVersion: v1, kind: Node, metadata: {name: sample}}
- {apiVersion: v1, kind: Service, metadata: {name: sample}, spec: {type: LoadBalancer, selector: {app: none}, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, metadata: {name: manual}, spec: {clusterIP: None}}
- {apiVersion: v1, kind: Endpoints, metadata: {name: manual}, subsets: [{addresses: [{ip: 10.1.1.1}], ports: [{port: 80}]}]}
- {apiVersion: v1, kind: LimitRange, metadata: {name: sample}, spec: {limits: [{type: Container, defaultRequest: {cpu: 10m}}]}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: sample}, spec: {hard: {configmaps: "50"}}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: sample}
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: sample}
  spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: no-image}
  spec:
    containers:
    - name: app
      image: nginx:no-such-tag
      env: [{name: EMPTY, value: ""}]
      readinessProbe: {tcpSocket: {port: 80}}
- apiVersion: v1
  kind: Pod
  metadata: {name: crashing}
  spec:
    initContainers: [{name: init, image: busybox, command: ["true"]}]
    containers: [{name: app, image: busybox, command: ["false"], volumeMounts: [{name: data, mountPath: /data}]}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: sample}}]
- {apiVersion: v1, kind: Pod, metadata: {name: too-big}, spec: {containers: [{name: app, image: nginx, resources: {requests: {cpu: "99"}}}]}}
- apiVersion: v1
  kind: PodTemplate
  metadata: {name: sample}
  template: &template
    metadata: {labels: {app: sample}}
    spec: &pod {containers: [{name: app, image: nginx}]}
- {apiVersion: v1, kind: ReplicationController, metadata: {name: sample}, spec: {replicas: 0, template: *template}}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: sample}, spec: {selector: &selector {matchLabels: {app: sample}}, template: *template}}
- {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: sample}, spec: {selector: *selector, template: *template}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: sample}
  spec: {selector: *selector, template: *template, volumeClaimTemplates: [{metadata: {name: data}, spec: *claim}]}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: sample}
  spec: &job {template: {spec: {restartPolicy: Never, containers: [{name: app, image: busybox, command: ["true"]}]}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: sample}, spec: {schedule: "* * * * *", jobTemplate: {spec: *job}}}
- apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  metadata: {name: sample}
  spec: {maxReplicas: 6, targetCPUUtilizationPercentage: 70, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: no-target}
  spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: sample}, spec: {minAvailable: 0, selector: *selector}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: sample}}
- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: sample}, spec: {podSelector: *selector}}
- {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: sample}, spec: {defaultBackend: {service: {name: sample, port: {number: 80}}}}}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: empty}, addressType: IPv4, endpoints: []}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: sample}, handler: runc}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: sample}, value: 0}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: sample}, provisioner: example.com/disk}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: sample}, spec: {}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: sample}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: sample}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: sample}
  subjects: [{kind: ServiceAccount, name: sample}]
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: sample}}
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: sample}, spec: {}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {kind: Widget, plural: widgets}
    versions:
    - name: v1beta1
      served: true
      storage: true
      deprecated: true
      selectableFields: [{jsonPath: .spec.color}]
      schema: &schema {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {color: {type: string}}}}}}
    - {name: v1, served: true, storage: false, selectableFields: [{jsonPath: .spec.color}], schema: *schema}
