apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
spec:
  replicas: 4
  selector:
    matchLabels:
      app: cart
  template:
    metadata:
      labels:
        app: cart
    spec:
      containers:
        - name: cart
          image: shop.local/cart:1.4
