# The shop on three workers, with a log collector on each. pay starts slowly, so that its outage is easy to see.
workers: [{zone: a}, {zone: a}, {zone: a}]
worker: {cpu: "4", memory: 8Gi}
placement:
  default/db: [worker-1]
  default/web: [worker-1, worker-1, worker-3]
  default/cart: [worker-2, worker-2]
  default/pay: [worker-3]
  default/report: [worker-2]
  kube-system/coredns: [worker-1, worker-1]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-1]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: pay, labels: {app: pay}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: pay}}
    template:
      metadata: {labels: {app: pay}}
      spec:
        containers:
          - name: pay
            image: shop.local/v2/pay:2.0
            env: [{name: STARTUP_DELAY, value: 12s}]
            resources: {requests: {cpu: 400m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 2}
  ---
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: logs}
  spec:
    selector: {matchLabels: {app: logs}}
    template:
      metadata: {labels: {app: logs}}
      spec:
        containers: [{name: logs, image: "fluent/fluent-bit:4.0", resources: {requests: {cpu: 300m}}}]
