apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: close-pay
spec:
  podSelector:
    matchLabels:
      app: pay
  policyTypes: [Ingress]
  ingress: []
