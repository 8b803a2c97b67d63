apiVersion: v1
kind: Namespace
metadata: {name: {ns}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {app}, namespace: {ns}}
spec:
  replicas: {replicas}
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {app}}}
  template:
    metadata: {labels: {app: {app}}}
    spec:
      containers:
        - name: app
          image: shop.local/v2/booking:2.0
          env: [{name: STARTUP_DELAY, value: {delay}s}]
          ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: {app}, namespace: {ns}}
spec:
  selector: {app: {app}}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {app}
  namespace: {ns}
  annotations: {nginx.ingress.kubernetes.io/proxy-next-upstream: "off"}
spec:
  ingressClassName: nginx
  rules:
    - host: {app}.shop.local
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {app}, port: {number: 80}}}}
