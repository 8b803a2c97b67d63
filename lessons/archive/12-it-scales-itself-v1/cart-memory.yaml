# The shop with two cart pods, and an autoscaler that follows their memory usage.
load: {shop.local/cart: 60}
placement:
  default/cart: [worker-3, worker-4]
manifests: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: cart, labels: {app: cart}}
  spec:
    replicas: 2
    selector: {matchLabels: {app: cart}}
    template:
      metadata: {labels: {app: cart}}
      spec:
        containers:
          - name: cart
            image: shop.local/cart:1.4
            resources: {requests: {cpu: 400m, memory: 300Mi}}
            ports: [{containerPort: 8080}]
            readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5}
  ---
  apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: cart}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}
    minReplicas: 2
    maxReplicas: 6
    metrics:
      - type: Resource
        resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}
