apiVersion: apps/v1
kind: Deployment
metadata:
  name: report
spec:
  replicas: 4
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: report}
  template:
    metadata:
      labels: {app: report}
    spec:
      containers:
        - name: report
          image: shop.local/report:1.4
          resources:
            requests: {cpu: 800m}
