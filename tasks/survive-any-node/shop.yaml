apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 4
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:{web}
      containers:
        - name: web
          image: shop.local/web:1.4
          resources:
            requests: {cpu: 250m}
            limits:
              cpu: 325m
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pay
spec:
  replicas: 1
  selector:
    matchLabels: {app: pay}
  template:
    metadata:
      labels: {app: pay}
    spec:{pay}
      containers:
        - name: pay
          image: shop.local/pay:1.4
          resources:
            requests: {cpu: 250m}
            limits:
              cpu: 325m
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
