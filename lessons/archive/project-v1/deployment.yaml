apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: ___
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: ___}}
    spec:
      containers:
        - name: shop
          image: ___
          ports:
            - containerPort: 8080
          resources:
            requests:
              cpu: 250m
