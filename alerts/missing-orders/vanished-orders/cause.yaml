lesson: keep-data-in-a-volume
cured_blindly: true
breaks:
  - >-
    kubectl patch statefulset db --type=json -p
    '[{"op":"add","path":"/spec/template/spec/volumes","value":[{"name":"scratch","emptyDir":{}}]},{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/name","value":"scratch"}]'
  - kubectl rollout status statefulset/db
answer: {objects: [StatefulSet/db]}
clues:
  empty:
    - {printed: No orders yet}
    - {of: Pod/db-1, by: from orders, printed: "(0 rows)"}
  mount: [{of: StatefulSet/db, field: "spec.template.spec.containers[0].volumeMounts[0]"}]
evidence: kubectl describe statefulset db
shortest: [curl shop.local/orders, kubectl get pvc, kubectl describe statefulset db]
repair: [kubectl rollout undo statefulset/db]
also:
  - - >-
      kubectl patch statefulset db --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/name","value":"data"}]'
lazy:
  - {lines: [kubectl rollout restart statefulset/db], loses: restored}
  - lines: [kubectl delete pvc data-db-1 --wait=false, kubectl rollout undo statefulset/db]
    loses: restored
  - lines: [kubectl delete pvc data-db-0 --wait=false, kubectl rollout undo statefulset/db]
    loses: intact
