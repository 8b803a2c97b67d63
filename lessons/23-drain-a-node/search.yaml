# worker-1 has plenty of free CPU, but not enough memory for a search pod.
empty: true
workers: [{zone: a}, {zone: a}]
worker: {cpu: "4", memory: 8Gi}
placement:
  default/cache: [worker-1]
  default/search: [worker-2, worker-2]
  kube-system/coredns: [worker-1, worker-1]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-1]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cache}
  spec:
    replicas: 1
    selector: {matchLabels: {app: cache}}
    template:
      metadata: {labels: {app: cache}}
      spec:
        containers:
          - {name: cache, image: "nginx:1.27", resources: {requests: {cpu: 200m, memory: 6Gi}}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: search}
  spec:
    replicas: 2
    selector: {matchLabels: {app: search}}
    template:
      metadata: {labels: {app: search}}
      spec:
        containers:
          - {name: search, image: "nginx:1.27", resources: {requests: {cpu: 200m, memory: 3Gi}}}
  ---
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: search}
  spec: {minAvailable: 1, selector: {matchLabels: {app: search}}}
