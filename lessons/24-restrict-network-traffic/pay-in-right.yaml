apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-pay
spec:
  podSelector:
    matchLabels: {app: pay}
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
    ports:
    - port: 8080
