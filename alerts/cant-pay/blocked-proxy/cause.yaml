lesson: restrict-network-traffic
breaks:
  - kubectl apply --server-side -f https://github.com/envoyproxy/gateway/releases/download/v1.9.0/install.yaml
  - kubectl apply -f gateway.yaml
  - kubectl wait --for=condition=Programmed gateway/shop --timeout=3m
  - wait 5s
  - point-dns shop.local shop
answer: {objects: [NetworkPolicy/pay]}
clues:
  proxy:
    - {printed: upstream connect error}
    - {printed: envoy-default-shop}
    - {printed: envoy-gateway-system}
  allowed: [{of: NetworkPolicy/pay, field: "spec.ingress[0].from[0].namespaceSelector.matchLabels"}]
evidence: kubectl describe networkpolicy pay
shortest:
  - curl -i shop.local/pay
  - kubectl get gateways
  - kubectl get pods -A
  - kubectl describe networkpolicy pay
may_break:
  closed ingress-nginx: Customers now come in through the Gateway.
repair:
  - >-
    kubectl patch networkpolicy pay --type=json -p
    '[{"op":"replace","path":"/spec/ingress/0/from/0/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"envoy-gateway-system"}}]'
also:
  - - >-
      kubectl patch networkpolicy pay --type=json -p
      '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"namespaceSelector":{},"podSelector":{"matchLabels":{"gateway.envoyproxy.io/owning-gateway-name":"shop"}}}}]'
lazy:
  - {lines: [kubectl rollout restart deployment/pay], loses: restored}
  - {lines: [kubectl delete networkpolicy pay], loses: intact}
