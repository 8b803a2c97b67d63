apiVersion: apps/v1
kind: Deployment
metadata:
  name: spare
spec:
  replicas: 0
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: spare}
  template:
    metadata:
      labels: {app: spare}
    spec:
      containers:
        - name: spare
          image: registry.k8s.io/pause:3.10
