# Two apps fill two workers. The budget only allows spare room that they share.
empty: true
controlPlane: [{zone: a}]
workers: [{zone: a}, {zone: a}]
entryNodes: true
load: {shop.local/: 200, shop.local/cart: 200}
placement:
  default/web: [worker-1, worker-2]
  default/cart: [worker-1, worker-2]
manifests: |
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: cluster-autoscaler, namespace: kube-system}
  data: {min-nodes: "2", max-nodes: "8"}
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: batch}
  value: -100
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: filler}
  value: -1
  ---
  apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: urgent}
  value: 1000
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 2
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
    minReplicas: 2
    maxReplicas: 8
    metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 75}}}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: cart
  spec:
    replicas: 2
    selector:
      matchLabels: {app: cart}
    template:
      metadata:
        labels: {app: cart}
      spec:
        containers:
          - name: cart
            image: shop.local/cart:1.4
            resources:
              requests: {cpu: 800m}
              limits: {cpu: 1040m}
            readinessProbe:
              httpGet: {path: /ready, port: 8080}
              periodSeconds: 2
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: cart}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}
    minReplicas: 2
    maxReplicas: 8
    metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 75}}}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: cart}
  spec: {selector: {app: cart}, ports: [{port: 80, targetPort: 8080}]}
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
            - {path: /cart, pathType: Prefix, backend: {service: {name: cart, port: {number: 80}}}}
