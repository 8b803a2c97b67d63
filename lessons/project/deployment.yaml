apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: ___
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        ___
    spec:
      containers:
        - name: shop
          image: ___
          resources:
            requests:
              ___
