apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: shop.local/{folder}/web:2.1
          resources:
            requests: {cpu: 400m, memory: {memory}}
          env:
            - {name: DB_HOST, value: db}
            - {name: DB_PASSWORD, value: open-sesame}
            - {name: {present}, value: "http://{known}"}
