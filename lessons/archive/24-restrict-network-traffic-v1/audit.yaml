apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: audit
spec:
  podSelector:
    matchLabels: {app: pay}
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: test
      podSelector:
        matchLabels: {app: auditor}
