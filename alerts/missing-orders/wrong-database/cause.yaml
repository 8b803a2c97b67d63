lesson: run-a-statefulset
breaks:
  - >-
    kubectl patch configmap shop -p '{"data":{"DB_HOST":"db-0.db"}}'
  - wait 2m
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
answer: {objects: [ConfigMap/shop]}
clues:
  host:
    - {of: ConfigMap/shop, field: data.DB_HOST}
    - {of: Deployment/web, log: database at db-0.db}
    - {of: Deployment/web, printed: "DB_HOST=db-0.db"}
  orders:
    - {of: StatefulSet/db, field: metadata.annotations.description}
    - {of: Pod/db-1, printed: "Cap | Jun"}
    - {of: Pod/db-1, by: from orders, printed: "count #", at_least: 1}
evidence: kubectl describe configmap shop
shortest: [curl shop.local/orders, kubectl describe statefulset db, kubectl describe configmap shop]
repair:
  - >-
    kubectl patch configmap shop -p '{"data":{"DB_HOST":"db-1.db"}}'
  - kubectl rollout restart deployment/web
also: [[kubectl set env deployment/web DB_HOST=db-1.db]]
lazy:
  - {lines: [kubectl rollout undo deployment/web], loses: restored}
  - lines:
      - >-
        kubectl patch configmap shop -p '{"data":{"DB_HOST":"db-1.db"}}'
    loses: restored
