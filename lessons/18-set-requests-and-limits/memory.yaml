apiVersion: apps/v1
kind: Deployment
metadata: {name: cart}
spec:
  selector: {matchLabels: {app: cart}}
  template:
    metadata: {labels: {app: cart}}
    spec:
      containers:
      - name: cart
        image: shop.local/v2/cart:2.0
        resources:
          requests:
            cpu: 400m
          limits:
            cpu: 400m
