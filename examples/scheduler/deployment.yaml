# The built-in scheduler ignores these pods, so they stay Pending until scheduler.py binds them.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: guest
spec:
  replicas: 4
  selector:
    matchLabels:
      app: guest
  template:
    metadata:
      labels:
        app: guest
    spec:
      schedulerName: fewest-pods
      containers:
        - name: nginx
          image: nginx:1.27
