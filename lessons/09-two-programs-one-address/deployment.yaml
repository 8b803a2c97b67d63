apiVersion: apps/v1
kind: Deployment
metadata:
  name: raffle
spec:
  selector:
    matchLabels:
      app: raffle
  template:
    metadata:
      labels:
        app: raffle
    spec:
      volumes:
        - name: shared
          emptyDir: {}
      containers:
        - name: page
          image: ghcr.io/shop/page:1.0
          # page: volumeMounts
        - name: tickets
          image: ghcr.io/shop/tickets:1.0
          volumeMounts:
            - name: shared
              mountPath: /shared
