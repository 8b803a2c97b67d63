lesson: the-way-in-from-outside
choices:
  wrong: [payments, pay-v2]
breaks:
  - >-
    kubectl patch ingress shop --type=json -p
    '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"{wrong}"}]'
answer: {objects: [Ingress/shop]}
clues:
  backend:
    - {of: Ingress/shop, field: "spec.rules[0].http.paths[1].backend.service.name"}
    - {printed: "default-{wrong}"}
    - {printed: "default/{wrong}"}
evidence: kubectl describe ingress shop
shortest: [kubectl get endpointslices, kubectl describe ingress shop]
repair:
  - >-
    kubectl patch ingress shop --type=json -p
    '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"pay"}]'
also: [["kubectl expose deployment pay --name={wrong} --port=80 --target-port=8080"]]
lazy:
  - {lines: [kubectl rollout restart deployment/pay], loses: restored}
  - lines:
      - >-
        kubectl patch ingress shop --type=json -p
        '[{"op":"replace","path":"/spec/rules/0/http/paths/1/backend/service/name","value":"cart"}]'
    loses: restored
