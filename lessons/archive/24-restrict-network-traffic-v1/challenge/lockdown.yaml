apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lockdown
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [web, {app}]}
  policyTypes: [Ingress]
