apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
spec:
  replicas: 3
  strategy: {type: Recreate}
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
          resources:
            requests:
              memory: 1200Mi
