# The shop on three workers. Both cart pods are on worker-3, so customers notice when it's cleared.
workers: [{zone: a}, {zone: a}, {zone: a}]
worker: {cpu: "4", memory: 8Gi}
placement:
  default/db: [worker-1]
  default/web: [worker-1, worker-2, worker-3]
  default/cart: [worker-3, worker-3]
  default/pay: [worker-2]
  default/report: [worker-2]
  kube-system/coredns: [worker-1, worker-2]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-2]
manifests: |
  # A pod without a CPU request would have no size in the picture.
  apiVersion: v1
  kind: LimitRange
  metadata: {name: default-request}
  spec: {limits: [{type: Container, defaultRequest: {cpu: 400m}}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: pay
    labels: {app: pay}
    # Without this, kubectl prints a long warning when the learner applies a file.
    annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}
  spec:
    replicas: 1
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - name: pay
            image: shop.local/v2/pay:2.0
            resources: {requests: {cpu: 400m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
