apiVersion: apps/v1
kind: Deployment
metadata:
  name: {app}
spec:
  replicas: {need}
  selector:
    matchLabels: {service: {app}}
  template:
    metadata:
      labels: {service: {app}}
    spec:
      containers:
        - name: app
          image: nginx:1.27
          readinessProbe:
            tcpSocket: {port: 80}
            initialDelaySeconds: 6
            periodSeconds: 3
