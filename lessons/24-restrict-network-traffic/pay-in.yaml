apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-pay
spec:
  podSelector:
    matchLabels: {app: ___}
  # ingress:
  # - from:
  #   - podSelector:
  #       matchLabels: {app: backup}
  #   ports:
  #   - port: 5432
