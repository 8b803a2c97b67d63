apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
spec:
  selector:
    matchLabels:
      app: {app}
  template:
    metadata:
      labels:
        app: {app}
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - name: cache
          hostPath: {path: /var/cache}
      containers:
        - name: app
          image: busybox:1.36
          command: [httpd, -f, -p, "8080"]
          volumeMounts:
            - name: cache
              mountPath: /{folder}
