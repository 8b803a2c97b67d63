apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: ___
  selector:
    ___
  template:
    metadata:
      ___
    spec:
      containers:
        - name: shop
          image: ___
          resources:
            limits:
              cpu: 325m
            requests:
              ___
