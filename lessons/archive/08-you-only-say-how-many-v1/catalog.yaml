apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  replicas: ___
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      containers:
        - image: ___
          name: catalog
