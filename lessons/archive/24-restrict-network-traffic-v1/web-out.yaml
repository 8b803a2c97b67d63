apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-out
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector:
        matchLabels: {app: cart}
    - podSelector:
        matchLabels: {app: db}
    - podSelector:
        matchLabels: {app: pay}
