# Valid examples of each kind and volume type that a lab acts on. The comparison changes every field of each.
apiVersion: v1
kind: Pod
metadata:
  name: plain
  labels: {app: web}
  annotations: {note: hello}
  finalizers: [example.com/keep]
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: abc, controller: true}
spec:
  containers:
  - {name: app, image: nginx}
  restartPolicy: Always
  nodeSelector: {disk: ssd}
  imagePullSecrets:
  - {name: registry}
---
apiVersion: v1
kind: Pod
metadata: {name: ports}
spec:
  containers:
  - name: app
    image: nginx
    ports:
    - {name: http, containerPort: 80, hostPort: 8080, hostIP: 10.0.0.1, protocol: TCP}
    command: [nginx]
---
apiVersion: v1
kind: Pod
metadata: {name: variables}
spec:
  containers:
  - name: app
    image: nginx
    env:
    - {name: A, value: b}
    - name: B
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: metadata.name}
    - name: C
      valueFrom:
        resourceFieldRef: {resource: limits.cpu, divisor: 1m}
    - name: D
      valueFrom:
        configMapKeyRef: {name: settings, key: d}
    - name: E
      valueFrom:
        secretKeyRef: {name: login, key: e}
    envFrom:
    - prefix: A_
      configMapRef: {name: settings}
    - secretRef: {name: login}
---
apiVersion: v1
kind: Pod
metadata: {name: probes}
spec:
  containers:
  - name: app
    image: nginx
    livenessProbe:
      httpGet:
        path: /
        port: 80
        httpHeaders:
        - {name: Accept, value: text/html}
    readinessProbe:
      tcpSocket: {port: 80}
    startupProbe:
      grpc: {port: 81}
---
apiVersion: v1
kind: Pod
metadata: {name: hooks}
spec:
  containers:
  - name: app
    image: nginx
    lifecycle:
      postStart:
        exec:
          command: [date]
      preStop:
        sleep: {seconds: 5}
---
apiVersion: v1
kind: Pod
metadata: {name: resources}
spec:
  containers:
  - name: app
    image: nginx
    resources:
      requests: {cpu: 100m, memory: 64Mi}
      limits: {cpu: '1', memory: 128Mi, example.com/gpu: '1', hugepages-2Mi: 4Mi}
    resizePolicy:
    - {resourceName: cpu, restartPolicy: RestartContainer}
---
apiVersion: v1
kind: Pod
metadata: {name: hardened}
spec:
  containers:
  - name: app
    image: nginx
    securityContext:
      runAsUser: 1000
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      seccompProfile: {type: Localhost, localhostProfile: app.json}
      appArmorProfile: {type: Localhost, localhostProfile: app}
---
apiVersion: v1
kind: Pod
metadata: {name: security}
spec:
  containers:
  - {name: app, image: nginx}
  os: {name: linux}
  hostUsers: false
  securityContext:
    fsGroup: 2000
    supplementalGroups: [3000]
    sysctls:
    - {name: net.core.somaxconn, value: '1024'}
    seccompProfile: {type: RuntimeDefault}
    appArmorProfile: {type: RuntimeDefault}
---
apiVersion: v1
kind: Pod
metadata: {name: windows}
spec:
  os: {name: windows}
  securityContext:
    windowsOptions: {runAsUserName: app}
  containers:
  - name: app
    image: nginx
    securityContext: {runAsNonRoot: true}
---
apiVersion: v1
kind: Pod
metadata: {name: host}
spec:
  hostNetwork: true
  hostPID: true
  nodeName: worker-1
  containers:
  - name: app
    image: nginx
    ports:
    - {containerPort: 80}
---
apiVersion: v1
kind: Pod
metadata: {name: init}
spec:
  containers:
  - {name: app, image: nginx}
  initContainers:
  - {name: setup, image: busybox}
  - name: proxy
    image: nginx
    restartPolicy: Always
    ports:
    - {containerPort: 81, hostPort: 81}
---
apiVersion: v1
kind: Pod
metadata: {name: pod-resources}
spec:
  resources:
    requests: {cpu: 500m}
    limits: {cpu: '1'}
  containers:
  - name: app
    image: nginx
    resources:
      limits: {cpu: 200m}
---
apiVersion: v1
kind: Pod
metadata: {name: devices}
spec:
  resourceClaims:
  - {name: gpu, resourceClaimName: gpu}
  containers:
  - name: app
    image: nginx
    resources:
      claims:
      - {name: gpu}
---
apiVersion: v1
kind: Pod
metadata: {name: dns}
spec:
  containers:
  - {name: app, image: nginx}
  hostname: web
  subdomain: shop
  dnsPolicy: None
  dnsConfig:
    nameservers: [10.0.0.2]
    searches: [shop.local]
    options:
    - {name: ndots, value: '2'}
  hostAliases:
  - ip: 10.0.0.3
    hostnames: [db.local]
---
apiVersion: v1
kind: Pod
metadata: {name: gates}
spec:
  containers:
  - {name: app, image: nginx}
  schedulingGates:
  - {name: example.com/wait}
  readinessGates:
  - {conditionType: example.com/ready}
  tolerations:
  - {key: gpu, operator: Equal, value: large, effect: NoExecute, tolerationSeconds: 60}
---
apiVersion: v1
kind: Pod
metadata: {name: node-affinity}
spec:
  containers:
  - {name: app, image: nginx}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - key: disk
            operator: In
            values: [ssd]
          - key: cores
            operator: Gt
            values: ['2']
          matchFields:
          - key: metadata.name
            operator: In
            values: [worker-1]
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 1
        preference:
          matchExpressions:
          - key: zone
            operator: NotIn
            values: [a]
---
apiVersion: v1
kind: Pod
metadata: {name: pod-affinity}
spec:
  containers:
  - {name: app, image: nginx}
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: zone
        labelSelector:
          matchLabels: {app: db}
        namespaces: [shop]
        namespaceSelector:
          matchLabels: {team: a}
        matchLabelKeys: [version]
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 1
        podAffinityTerm:
          topologyKey: zone
          mismatchLabelKeys: [version]
          labelSelector:
            matchExpressions:
            - key: app
              operator: In
              values: [web]
---
apiVersion: v1
kind: Pod
metadata: {name: spread}
spec:
  containers:
  - {name: app, image: nginx}
  topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: zone
    whenUnsatisfiable: DoNotSchedule
    minDomains: 2
    labelSelector:
      matchLabels: {app: web}
    matchLabelKeys: [version]
---
apiVersion: v1
kind: Pod
metadata: {name: mounts}
spec:
  containers:
  - name: app
    image: nginx
    volumeMounts:
    - {name: data, mountPath: /data, subPath: app, readOnly: true, recursiveReadOnly: Enabled}
    volumeDevices:
    - {name: disk, devicePath: /dev/xvda}
  volumes:
  - name: data
    emptyDir: {medium: Memory, sizeLimit: 1Gi}
  - name: disk
    persistentVolumeClaim: {claimName: disk}
---
apiVersion: v1
kind: Pod
metadata: {name: host-path}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    hostPath: {path: /data, type: Directory}
---
apiVersion: v1
kind: Pod
metadata: {name: config-map}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    configMap:
      name: settings
      defaultMode: 420
      items:
      - {key: a, path: a.txt}
---
apiVersion: v1
kind: Pod
metadata: {name: secret}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    secret:
      secretName: login
      items:
      - {key: a, path: a.txt}
---
apiVersion: v1
kind: Pod
metadata: {name: nfs}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    nfs: {server: files.local, path: /data}
---
apiVersion: v1
kind: Pod
metadata: {name: downward}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    downwardAPI:
      items:
      - path: labels
        fieldRef: {fieldPath: metadata.labels}
      - path: memory
        resourceFieldRef: {containerName: app, resource: limits.memory, divisor: 1Mi}
---
apiVersion: v1
kind: Pod
metadata: {name: projected}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    projected:
      sources:
      - secret:
          name: login
          items:
          - {key: a, path: a}
      - configMap: {name: settings}
      - downwardAPI:
          items:
          - path: name
            fieldRef: {fieldPath: metadata.name}
      - serviceAccountToken: {path: token, expirationSeconds: 3600}
---
apiVersion: v1
kind: Pod
metadata: {name: csi}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    csi:
      driver: disk.example.com
      nodePublishSecretRef: {name: login}
---
apiVersion: v1
kind: Pod
metadata: {name: ephemeral}
spec:
  containers:
  - {name: app, image: nginx}
  volumes:
  - name: data
    ephemeral:
      volumeClaimTemplate:
        metadata:
          labels: {app: web}
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests: {storage: 1Gi}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: app, image: nginx}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: app, image: nginx}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: web}
spec:
  selector: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: app, image: nginx}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: app, image: nginx}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: app, image: nginx}
  ordinals: {start: 1}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {partition: 1}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: db-1}
revision: 1
data:
  spec: {}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: app, image: nginx}
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed}
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 2
  backoffLimitPerIndex: 1
  maxFailedIndexes: 2
  successPolicy:
    rules:
    - {succeededIndexes: 0-2, succeededCount: 2}
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: app, image: nginx}
---
apiVersion: batch/v1
kind: Job
metadata: {name: failure-policy}
spec:
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes:
        containerName: app
        operator: In
        values: [1, 42]
    - action: Ignore
      onPodConditions:
      - {type: DisruptionTarget, status: 'True'}
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: app, image: nginx}
---
apiVersion: batch/v1
kind: Job
metadata: {name: manual}
spec:
  manualSelector: true
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      restartPolicy: OnFailure
      containers:
      - {name: app, image: nginx}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: 0 3 * * *
  timeZone: Asia/Seoul
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: app, image: nginx}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: resources}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 5
  minReplicas: 2
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 50}
  - type: ContainerResource
    containerResource:
      name: memory
      container: app
      target: {type: AverageValue, averageValue: 1Gi}
  behavior:
    scaleDown:
      selectPolicy: Min
      policies:
      - {type: Pods, value: 1, periodSeconds: 60}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: custom}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 5
  metrics:
  - type: Pods
    pods:
      metric: {name: rate}
      target: {type: AverageValue, averageValue: '10'}
  - type: Object
    object:
      describedObject: {apiVersion: v1, kind: Service, name: web}
      metric: {name: rate}
      target: {type: Value, value: '10'}
  - type: External
    external:
      metric: {name: queue}
      target: {type: Value, value: '10'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: web}
---
apiVersion: v1
kind: Service
metadata: {name: internal}
spec:
  selector: {app: web}
  clusterIP: 10.96.7.7
  clusterIPs: [10.96.7.7]
  ipFamilies: [IPv4]
  ports:
  - {name: http, port: 80, targetPort: 8080, appProtocol: http}
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP: {timeoutSeconds: 60}
---
apiVersion: v1
kind: Service
metadata: {name: headless}
spec:
  selector: {app: web}
  clusterIP: None
---
apiVersion: v1
kind: Service
metadata: {name: node-port}
spec:
  type: NodePort
  externalIPs: [192.0.2.1]
  ports:
  - {port: 80, nodePort: 30007}
---
apiVersion: v1
kind: Service
metadata: {name: balanced}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  healthCheckNodePort: 30008
  loadBalancerSourceRanges: [192.0.2.0/24]
  ports:
  - {port: 80}
---
apiVersion: v1
kind: Service
metadata: {name: external}
spec: {type: ExternalName, externalName: db.example.com}
---
apiVersion: v1
kind: Endpoints
metadata: {name: db}
subsets:
- addresses:
  - {ip: 192.0.2.1}
  ports:
  - {port: 80}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: db}
addressType: IPv4
ports:
- {name: http, port: 80}
endpoints:
- addresses: [192.0.2.1]
  hints:
    forZones:
    - {name: a}
    forNodes:
    - {name: worker-1}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: nginx
  tls:
  - hosts: [shop.local]
    secretName: tls
  defaultBackend:
    resource: {apiGroup: example.com, kind: Bucket, name: pages}
  rules:
  - host: shop.local
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: web
            port: {number: 80}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: other}
spec:
  controller: example.com/ingress
  parameters: {apiGroup: example.com, kind: Settings, name: main, scope: Namespace, namespace: shop}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector:
    matchLabels: {app: web}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector: {}
      namespaceSelector: {}
    ports:
    - {port: 80, endPort: 90}
  egress:
  - to:
    - ipBlock:
        cidr: 10.0.0.0/16
        except: [10.0.1.0/24]
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: extra}
spec:
  cidrs: [10.200.0.0/24]
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 10.96.9.9}
spec:
  parentRef: {resource: services, namespace: shop, name: web}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {a: b}
binaryData: {c: ZA==}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
type: kubernetes.io/basic-auth
data: {username: YW5u}
---
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: '{"auths": {}}'}
---
apiVersion: v1
kind: Secret
metadata: {name: old-registry}
type: kubernetes.io/dockercfg
stringData: {.dockercfg: '{}'}
---
apiVersion: v1
kind: Secret
metadata: {name: ssh}
type: kubernetes.io/ssh-auth
stringData: {ssh-privatekey: example}
---
apiVersion: v1
kind: Secret
metadata: {name: tls}
type: kubernetes.io/tls
stringData: {tls.crt: example, tls.key: example}
---
apiVersion: v1
kind: Secret
metadata:
  name: token
  annotations: {kubernetes.io/service-account.name: robot}
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
imagePullSecrets:
- {name: registry}
---
apiVersion: v1
kind: Namespace
metadata:
  name: team
  labels: {pod-security.kubernetes.io/enforce: baseline}
spec:
  finalizers: [kubernetes]
---
apiVersion: v1
kind: Node
metadata: {name: extra}
spec:
  podCIDR: 10.244.99.0/24
  podCIDRs: [10.244.99.0/24]
  taints:
  - {key: gpu, value: large, effect: NoSchedule}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader}
spec: {holderIdentity: a, leaseDurationSeconds: 15}
---
apiVersion: v1
kind: Event
metadata: {name: started}
involvedObject: {kind: Pod, name: web, namespace: default}
reason: Started
type: Normal
---
apiVersion: v1
kind: LimitRange
metadata: {name: containers}
spec:
  limits:
  - type: Container
    min: {cpu: 100m}
    max: {cpu: '2'}
    default: {cpu: 500m}
    defaultRequest: {cpu: 200m}
    maxLimitRequestRatio: {cpu: '4'}
---
apiVersion: v1
kind: LimitRange
metadata: {name: others}
spec:
  limits:
  - type: Pod
    max: {memory: 1Gi}
  - type: PersistentVolumeClaim
    min: {storage: 1Gi}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec:
  hard: {pods: '10', requests.cpu: '4', count/jobs.batch: '2'}
  scopes: [NotTerminating]
  scopeSelector:
    matchExpressions:
    - scopeName: PriorityClass
      operator: In
      values: [high]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: runsc
overhead:
  podFixed: {cpu: 100m}
scheduling:
  nodeSelector: {sandbox: runsc}
  tolerations:
  - {key: sandbox, operator: Exists}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules:
- apiGroups: ['']
  resources: [pods]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: health}
rules:
- nonResourceURLs: [/healthz]
  verbs: [get]
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {team: a}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: readers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects:
- {kind: ServiceAccount, name: robot}
- {apiGroup: rbac.authorization.k8s.io, kind: User, name: ann}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: viewers}
roleRef: {kind: ClusterRole, name: view}
subjects:
- {kind: ServiceAccount, name: robot, namespace: shop}
- {kind: Group, name: team}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: ann}
spec:
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1V6Q0NBVHNDQVFBd0RqRU1NQW9HQTFVRUF3d0RZVzV1TUlJQklqQU5CZ2txaGtpRzl3MEJBUUVGQUFPQwpBUThBTUlJQkNnS0NBUUVBclVNdjFWUmtFbFYvKzhyd3RsQnVvd3cxYVd6ejVodHB2UEhrYURoellQWnRBZnJDCi83U3dOVG12UWdVcmZqZGRhdExFanpXRWxpR29WdnZaSzIwR1pjbnVsWS9FdjRZU052ZWI1SlI3ZU1JZzRQa3gKWlFsRUt0SjdFT25rQ2RxaXJCMTdpUzc2R21nWjlJNUFXcTNFdld3Vk5xYnBPbzlJcXAxSzRQZ1dCZjJlMkpZVwowb3d5OHhQUWJObHUyQ2RlUXgvTVhHNnk3MWZRU3RnNklwVFdIbEFzZ1FnSjlETGVKUDZMRHFWeW1VcVBPNnhwCkkvdGc3azNkcGd5ckk5Z0ZPSjlHTldFZ2tHb1MxVURXMm9maFh4YlBMeXZMbDVaZnFVRTA1dENwQjRUd2hjUXoKSWNkWEpla0lIRkNzUDVPQmJ3aDMwSlAzYU9uUnc4VWZTWU42R1FJREFRQUJvQUF3RFFZSktvWklodmNOQVFFTApCUUFEZ2dFQkFIck80a2s2dDVOTHZkb1MyTlpNL2RzVEYveTVxK2h0YWtHajBsVEx0YTRUbEhOdHZJZkMzU2NECk9ZcWZQUzRyVmQ5eUdCRFFLZS9iL1lvcUcxSzh5YTFNWlVUM0owWjVFRnRWU0VaUUNFd2VJSVBLcHg1UDJFR3AKeHZVSyt0ZTJJR0lMalQrZHpNQVdOV0ZFS29nWmtld0hoNmFRVkdhV214YXNIU0kzNXRScTIrWnIvQ2NNelZiTApHeFBHblRUemZkVlRhLytyak4zY3IzREZVRE0yS05TcEZ1R09LMVR6ZXQwUW5rV2krTm9SODB3TlBNZnA4MW93Cm1KYUdQWWV3ZUNhZk9xdXBEMHFJaTk5MjVicjBGeVEwY09FZHdycDR5SWU3bFVUcWlQdEJsTittSFYvQlJGYmYKSEovaE5rTXA0K2hhaXU3N0Rlb0RNanBtUEYrVW1icz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 3600
  usages: [client auth]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce, ReadOnlyMany]
  resources:
    requests: {storage: 1Gi}
  storageClassName: fast
  selector:
    matchLabels: {disk: ssd}
  dataSource: {kind: PersistentVolumeClaim, name: old}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: restored}
spec:
  accessModes: [ReadWriteOncePod]
  resources:
    requests: {storage: 1Gi}
  dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: nightly}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: host-path}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /data}
  persistentVolumeReclaimPolicy: Recycle
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /data}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - {key: disk, operator: Exists}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: nfs}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteMany, ReadOnlyMany]
  nfs: {server: files.local, path: /data}
  mountOptions: [hard]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: csi}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi:
    driver: disk.example.com
    volumeHandle: disk-1
    nodePublishSecretRef: {name: login, namespace: shop}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: disk.example.com
parameters: {type: ssd}
allowedTopologies:
- matchLabelExpressions:
  - key: zone
    values: [a]
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disk.example.com}
spec:
  fsGroupPolicy: File
  volumeLifecycleModes: [Persistent]
  tokenRequests:
  - {audience: disks, expirationSeconds: 3600}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: disk-1}
spec:
  attacher: disk.example.com
  nodeName: worker-1
  source: {persistentVolumeName: csi}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cakes.example.com}
spec:
  group: example.com
  scope: Namespaced
  names:
    plural: cakes
    singular: cake
    kind: Cake
    shortNames: [ck]
    categories: [all]
  conversion: {strategy: None}
  versions:
  - name: v1
    served: true
    storage: true
    additionalPrinterColumns:
    - {name: Size, type: integer, jsonPath: .spec.size}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              size: {type: integer}
              layers:
                type: array
                items: {type: string}
