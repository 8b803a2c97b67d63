apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: cart}
  template:
    metadata:
      labels: {app: cart}
    spec:
      terminationGracePeriodSeconds: 2
      initContainers:
      - name: check-db
        image: busybox:1.37
        command: [nc, -zv, db, "5432"]
      containers:
      - name: cart
        image: shop.local/v2/cart:2.0
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
          periodSeconds: 2
