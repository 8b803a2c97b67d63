lesson: restrict-network-traffic
choices:
  namespace: [ingress, nginx-ingress]
breaks:
  - >-
    kubectl patch networkpolicy pay --type=json -p
    '[{"op":"replace","path":"/spec/ingress/0/from/0/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"{namespace}"}}]'
answer: {objects: [NetworkPolicy/pay]}
clues:
  allowed: [{of: NetworkPolicy/pay, field: "spec.ingress[0].from[0].namespaceSelector.matchLabels"}]
  actual:
    - {of: Namespace/ingress-nginx, field: metadata.labels}
    - {printed: ingress-nginx Active}
    - {printed: ingress-nginx ingress-nginx-controller}
evidence: kubectl describe networkpolicy pay
shortest:
  - curl -i shop.local/pay
  - kubectl describe service pay
  - kubectl describe networkpolicy pay
  - kubectl get namespaces --show-labels
repair:
  - >-
    kubectl patch networkpolicy pay --type=json -p
    '[{"op":"replace","path":"/spec/ingress/0/from/0/namespaceSelector/matchLabels","value":{"kubernetes.io/metadata.name":"ingress-nginx"}}]'
also:
  - - >-
      kubectl patch networkpolicy pay --type=json -p
      '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"namespaceSelector":{},"podSelector":{"matchLabels":{"app.kubernetes.io/name":"ingress-nginx"}}}}]'
lazy:
  - {lines: [kubectl delete networkpolicy pay], loses: intact}
  - lines:
      - >-
        kubectl patch networkpolicy pay -p '{"spec":{"ingress":[{}]}}'
    loses: intact
