# The shop of search.yaml, with a small search pod. Recreate frees the old pod's CPU before the new pod is placed.
workers: [{zone: a}, {zone: b}, {zone: a}]
worker: {cpu: "3"}
placement:
  default/web: [worker-1, worker-1, worker-2, worker-2, worker-3, worker-3]
  default/cart: [worker-1, worker-1, worker-2, worker-3]
  default/pay: [worker-3]
  default/report: [worker-3]
  kube-system/coredns: [worker-2, worker-3]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-2]
  default/search: [worker-1]
images:
  - {name: shop.local/search, extends: shop.local/catalog, tags: "1.0"}
  # The images from part 1, for learners who try `kubectl run` again.
  - {name: shop.local/shop, extends: shop.local/catalog, tags: 1 2}
load:
  shop.local/search: 30
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: search, labels: {app: search}}
  spec:
    replicas: 1
    strategy: {type: Recreate}
    selector: {matchLabels: {app: search}}
    template:
      metadata: {labels: {app: search}}
      spec:
        containers:
          - name: search
            image: shop.local/search:1.0
            resources: {requests: {cpu: 600m, memory: 128Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: search, labels: {app: search}}
  spec: {selector: {app: search}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: search}
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /search, pathType: Prefix, backend: {service: {name: search, port: {number: 80}}}}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: film, labels: {app: film}}
  spec:
    replicas: 0
    selector: {matchLabels: {app: film}}
    template:
      metadata: {labels: {app: film}}
      spec:
        containers:
          - name: film
            image: nginx:1.29
            resources: {requests: {cpu: 200m, memory: 6Gi}}
