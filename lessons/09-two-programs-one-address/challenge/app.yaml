apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
spec:
  replicas: 2
  selector:
    matchLabels:
      app: {app}
  template:
    metadata:
      labels:
        app: {app}
    spec:
      volumes:
        - name: files
          emptyDir: {}
      containers:
        - name: {app}
          image: ghcr.io/shop/{app}:1.0
          volumeMounts:
            - name: files
              mountPath: /data
        - name: helper
          image: ghcr.io/shop/tickets:1.0
          volumeMounts:
            - name: files
              mountPath: /tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: solo
spec:
  replicas: 2
  selector:
    matchLabels:
      app: solo
  template:
    metadata:
      labels:
        app: solo
    spec:
      containers:
        - name: solo
          image: ghcr.io/shop/backup:1.0
