apiVersion: apps/v1
kind: Deployment
metadata:
  name: pay
spec:
  selector:
    matchLabels: {app: pay}
  template:
    metadata:
      labels: {app: pay}
    spec:
      containers:
        - name: pay
          image: shop.local/v2/pay:2.1
          resources:
            requests: {cpu: 700m}
          env:
            - name: TZ
              value: UTC
