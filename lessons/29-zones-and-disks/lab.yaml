# The control plane is in a third zone, and the entry nodes are in none, so that only the apps fail.
empty: true
controlPlane: [{zone: c}]
workers: [{zone: a}, {zone: a}, {zone: b}, {zone: b}]
entryNodes: true
load: {shop.local/: 60}
placement:
  default/web: [worker-1, worker-2]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
    strategy:
      rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels: {app: web}
        containers:
          - name: web
            image: shop.local/web:1.4
            resources:
              requests: {cpu: 500m}
            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: shop
  spec:
    ingressClassName: nginx
    rules:
      - host: shop.local
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
