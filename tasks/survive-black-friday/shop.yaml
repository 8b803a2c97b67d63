apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: pay
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: pay}
  minReplicas: 3
  maxReplicas: 15
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 90}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pay
spec:
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 50%
  selector:
    matchLabels: {app: pay}
  template:
    metadata:
      labels: {app: pay}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: pay}
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: pay
          image: shop.local/pay:1.4
          resources:
            requests: {cpu: 250m}
            limits:
              cpu: 325m
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
