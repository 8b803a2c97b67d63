apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-pay
spec:
  podSelector:
    matchLabels: {app: pay}
  # Write your rule here. This one is from db's policy:
  # ingress:
  # - from:
  #   - podSelector:
  #       matchLabels: {app: backup}
  #   ports:
  #   - port: 5432
