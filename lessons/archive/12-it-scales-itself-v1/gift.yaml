apiVersion: apps/v1
kind: Deployment
metadata: {name: gift}
spec:
  selector: {matchLabels: {app: gift}}
  template:
    metadata: {labels: {app: gift}}
    spec:
      containers:
        - name: gift
          image: ghcr.io/shop/gift:1.0
          resources: {requests: {cpu: 0}}
