# A smaller shop on three workers. No worker has enough free CPU for `search`, and `film` needs more
# memory than any worker has.
workers: [{zone: a}, {zone: b}, {zone: a}]
worker: {cpu: "3"}
placement:
  default/web: [worker-1, worker-1, worker-2, worker-2, worker-3, worker-3]
  default/cart: [worker-1, worker-1, worker-2, worker-3]
  default/pay: [worker-3]
  default/report: [worker-3]
  kube-system/coredns: [worker-2, worker-3]
  ingress-nginx/ingress-nginx-controller: [worker-1, worker-2]
load:
  shop.local/search: 30
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: search, labels: {app: search}}
  spec:
    replicas: 0
    selector: {matchLabels: {app: search}}
    template:
      metadata: {labels: {app: search}}
      spec:
        containers:
          - name: search
            image: solr:9.8
            resources: {requests: {cpu: 1800m, memory: 512Mi}}
            ports: [{containerPort: 8983}]
            readinessProbe: {httpGet: {path: /solr/, port: 8983}, periodSeconds: 5}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: search, labels: {app: search}}
  spec: {selector: {app: search}, ports: [{port: 80, targetPort: 8983}]}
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
