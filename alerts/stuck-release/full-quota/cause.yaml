lesson: the-control-loop
breaks:
  # That's exactly as many pods as are running.
  - >-
    kubectl patch resourcequota shop -p '{"spec":{"hard":{"pods":"8"}}}'
  - wait 2m
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
answer: {objects: [ResourceQuota/shop]}
clues:
  event: [{of: Deployment/web, event: "exceeded quota: shop"}]
  usage: [{of: ResourceQuota/shop, field: status.hard.pods}]
evidence: kubectl describe replicasets -l app=web --show-events
shortest: [kubectl get replicasets, kubectl get events --field-selector type=Warning, kubectl get resourcequotas]
repair:
  - >-
    kubectl patch resourcequota shop -p '{"spec":{"hard":{"pods":"30"}}}'
  # Otherwise, the ReplicaSet's next retry can be 16 minutes away.
  - kubectl rollout restart deployment/web
also:
  - - wait 20m
    - >-
      kubectl patch resourcequota shop -p '{"spec":{"hard":{"pods":"9"}}}'
  - - >-
      kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
lazy:
  - {lines: [kubectl delete resourcequota shop], loses: intact}
  - {lines: [kubectl scale deployment web --replicas=2], loses: intact}
