apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {app}}
  template:
    metadata:
      labels: {app: {app}}
    spec:
      containers:
        - name: {app}
          image: shop.local/{app}:1.0
          resources:
            requests: {cpu: 500m}
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
            periodSeconds: 2
