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
      volumes:
        - name: files
          emptyDir: {}  # a folder that starts empty
      containers:
        - name: {app}
          image: ghcr.io/shop/{app}:1.0
          volumeMounts:
            - name: files
              mountPath: /data
        # Example. Write yours without the #.
        # - name: logger
        #   image: example/logger:2.0
        #   volumeMounts:
        #     - name: logs
        #       mountPath: /var/log
