lesson: set-requests-and-limits
choices:
  limit: [40Mi, 48Mi]
breaks:
  - >-
    kubectl patch limitrange defaults --type=json -p
    '[{"op":"replace","path":"/spec/limits/0/default/memory","value":"{limit}"}]'
  - wait 2m
  - kubectl set image deployment/cart cart=shop.local/v2/cart:2.1
remains: object("LimitRange", "defaults").spec.limits[0].default.memory == "{limit}"
answer: {objects: [LimitRange/defaults, Deployment/cart]}
clues:
  killed: [{of: Deployment/cart, status: OOMKilled}]
  default: [{of: LimitRange/defaults, field: "spec.limits[0].default.memory"}]
signs: [{of: Deployment/cart, printed: "memory: {limit}"}]
evidence: kubectl describe limitrange defaults
shortest:
  - kubectl get pods
  - kubectl describe pods -l app=cart --show-events
  - kubectl describe deployment cart
  - kubectl describe limitrange defaults
repair:
  - >-
    kubectl patch limitrange defaults --type=json -p
    '[{"op":"replace","path":"/spec/limits/0/default/memory","value":"256Mi"}]'
  - kubectl rollout restart deployment/cart
lazy:
  # db only finds out about the default when its pod is replaced.
  - {lines: [kubectl set resources deployment/cart --limits=memory=256Mi], loses: intact}
  - {lines: [kubectl rollout undo deployment/cart], loses: restored}
  - {lines: [kubectl delete limitrange defaults, kubectl rollout restart deployment/cart], loses: intact}
