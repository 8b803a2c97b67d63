apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
spec:
  replicas: 3
  selector:
    matchLabels: {app: search}
  template:
    metadata:
      labels: {app: search}
    spec:
      containers:
        - name: search
          image: shop.local/search:1.4
          resources:
            requests: {cpu: 250m}
            limits:
              cpu: 325m
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
