apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-dns
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Egress]
