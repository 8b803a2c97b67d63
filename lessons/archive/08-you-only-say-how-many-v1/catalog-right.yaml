apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  replicas: 4
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      containers:
        - image: shop.local/catalog:1.0
          name: catalog
