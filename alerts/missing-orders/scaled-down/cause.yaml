lesson: run-a-statefulset
breaks: [kubectl scale statefulset db --replicas=1]
answer: {objects: [StatefulSet/db]}
clues:
  log: [{printed: lookup db-1.db ... no such host}]
  replicas: [{of: StatefulSet/db, field: spec.replicas}]
evidence: kubectl get statefulsets
shortest: [kubectl logs deploy/web --tail=5, kubectl get statefulsets, kubectl get pvc]
repair: [kubectl scale statefulset db --replicas=2]
lazy:
  - lines:
      - >-
        kubectl patch configmap shop -p '{"data":{"DB_HOST":"db-0.db"}}'
      - kubectl rollout restart deployment/web
    loses: restored
