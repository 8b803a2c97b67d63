apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: shop.local/v2/web:2.0
          envFrom:
            - configMapRef: {name: shop}
            - secretRef: {name: db-login}
          env:
            - name: BANNER
              value: {text}
