# The shop from three-servers.yaml on a cluster: one copy of `web`, alone on the first of three workers.
workers: [{zone: a}, {zone: b}, {zone: a}]
worker: {cpu: "3"}
load: {shop.local/: 120, shop.local/cart: 0, shop.local/pay: 0}
placement:
  default/web: [worker-1]
  default/cart: [worker-2, worker-2, worker-3, worker-3]
  kube-system/coredns: [worker-2, worker-3]
  ingress-nginx/ingress-nginx-controller: [worker-2, worker-3]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, labels: {app: web}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            resources: {requests: {cpu: 800m, memory: 768Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
