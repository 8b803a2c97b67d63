apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
spec:
  replicas: 1
  selector:
    matchLabels:
      app: {app}
  template:
    metadata:
      labels:
        app: {app}
    spec:
      containers:
        - name: {app}
          image: shop.local/v2/{app}:2.0
---
apiVersion: v1
kind: Service
metadata:
  name: debug
spec:
  selector:
    app: {app}
  ports:
    - port: 8080
