apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-pay
spec:
  podSelector:
    matchLabels:
      app: pay
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
