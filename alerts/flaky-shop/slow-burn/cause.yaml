lesson: set-requests-and-limits
cured_blindly: true
breaks:
  - kubectl set image deployment/pay pay=shop.local/v3/pay:3.1
  - wait 2m
  - kubectl set image deployment/pay pay=shop.local/v3/pay:3.2
shows: pods("pay").exists(p, p.restarts > 1)
holds: 4m
relapse: {within: 70m}
answer: {objects: [Deployment/pay]}
clues:
  killed: [{of: Deployment/pay, status: OOMKilled}]
  release: [{of: Deployment/pay, field: "spec.template.spec.containers[0].image"}]
evidence: kubectl describe pods -l app=pay
shortest: [kubectl get pods, kubectl describe pods -l app=pay, kubectl rollout history deployment/pay]
repair: ["kubectl set image deployment/pay pay=shop.local/v3/pay:3.0"]
also: [[kubectl rollout undo deployment/pay --to-revision=1]]
lazy:
  - {lines: [kubectl set resources deployment/pay --limits=memory=1Gi], loses: fixed}
  - {lines: [kubectl rollout restart deployment/pay], loses: restored}
  - {lines: [kubectl rollout undo deployment/pay], loses: restored}
