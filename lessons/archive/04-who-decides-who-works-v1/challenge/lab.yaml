# The web pods decide how the 3.95 free cores are spread.
workers: [{zone: a}, {zone: b}, {zone: a}]
worker: {cpu: "3"}
placement:
  default/web: [{web}]
  default/cart: [worker-1, worker-1, worker-2, worker-3]
  default/pay: [worker-3]
  default/report: [worker-3]
  kube-system/coredns: [worker-2, worker-3]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-2]
images:
  - {name: shop.local/search, extends: shop.local/catalog, tags: "1.0"}
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: search, labels: {app: search}}
  spec:
    replicas: 0
    strategy: {type: Recreate}
    selector: {matchLabels: {app: search}}
    template:
      metadata: {labels: {app: search}}
      spec:
        containers:
          - name: search
            image: shop.local/search:1.0
            resources: {requests: {cpu: 3600m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
