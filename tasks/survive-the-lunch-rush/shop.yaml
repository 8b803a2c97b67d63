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
            requests: {cpu: 250m}
            limits:
              cpu: 325m
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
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
            requests: {cpu: 250m}
            limits:
              cpu: 325m
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
