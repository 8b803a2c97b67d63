lesson: change-a-configmap
cases:
  - {key: PAY_URL, wrong: "pay:80", right: "http://pay"}
  - {key: CART_URL, wrong: cart.default, right: "http://cart"}
breaks:
  - >-
    kubectl patch configmap shop -p '{"data":{"{key}":"{wrong}"}}'
  - wait 3m
  # Running pods don't read the setting again, so an innocent release gets the blame.
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
answer: {objects: [ConfigMap/shop]}
clues:
  log: [{of: Deployment/web, log: "{key} must look like"}]
  setting: [{of: ConfigMap/shop, field: "data.{key}"}]
evidence: kubectl logs deploy/web --previous
shortest: [kubectl get pods, kubectl logs deploy/web --previous, kubectl describe configmap shop]
repair:
  - >-
    kubectl patch configmap shop -p '{"data":{"{key}":"{right}"}}'
  - kubectl rollout restart deployment/web
also:
  - - >-
      kubectl patch configmap shop -p '{"data":{"{key}":"{right}"}}'
  - ["kubectl set env deployment/web {key}={right}"]
lazy:
  - {lines: [kubectl rollout undo deployment/web], loses: restored}
