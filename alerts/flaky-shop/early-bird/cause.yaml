lesson: change-a-configmap
cases:
  - {app: cart, key: CART_URL}
  - {app: pay, key: PAY_URL}
breaks:
  - >-
    kubectl patch configmap shop -p '{"data":{"{key}":"http://{app}:8080"}}'
  - wait 3m
  - kubectl delete $(kubectl get pods -l app=web -o name | head -1)
answer: {objects: [ConfigMap/shop]}
clues:
  log: [{of: Deployment/web, log: "{app} ... i/o timeout"}]
  address: [{of: ConfigMap/shop, field: "data.{key}"}]
evidence: kubectl logs -l app=web --prefix --tail=3
shortest: [kubectl get pods, kubectl logs -l app=web --prefix --tail=3, kubectl describe configmap shop]
repair:
  - >-
    kubectl patch configmap shop -p '{"data":{"{key}":"http://{app}"}}'
  - kubectl rollout restart deployment/web
lazy:
  - {lines: [kubectl scale deployment web --replicas=3], loses: fixed}
  - {lines: [kubectl rollout restart deployment/web], loses: restored}
