apiVersion: apps/v1
kind: Deployment
metadata:
  name: ___
spec:
  replicas: ___
  selector:
    matchLabels:
      app: ___
  template:
    metadata:
      labels:
        app: ___
    spec:
      containers:
        - name: ___
          image: ___
