# Two pods fill a worker. A web pod serves up to 208 requests per second, and its autoscaler aims for 120.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
load: {shop.local/: 300}
placement:
  default/web: [worker-1, worker-1, worker-2]
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: cluster-autoscaler, namespace: kube-system}
  data: {min-nodes: "2", max-nodes: "6"}
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: standby}
  value: -5
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 3
    selector:
      matchLabels: {app: web}
    template:
      metadata:
        labels: {app: web}
      spec:
        containers:
          - name: web
            image: shop.local/web:1.4
            resources:
              requests: {cpu: 800m}
              limits: {cpu: 1040m}
            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
    minReplicas: 3
    maxReplicas: 8
    metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 75}}}]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: spare
  spec:
    replicas: 0
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: spare}
    template:
      metadata:
        labels: {app: spare}
      spec:
        containers:
          - name: spare
            image: registry.k8s.io/pause:3.10
            resources:
              requests: {cpu: 800m}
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
