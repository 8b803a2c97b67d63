apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-dns
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Egress]
  # egress:
  # - to:
  #   - namespaceSelector:
  #       matchLabels:
  #         kubernetes.io/metadata.name: monitoring
  #     podSelector:
  #       matchLabels: {app: metrics}
  #   ports:
  #   - {port: 9090, protocol: TCP}
