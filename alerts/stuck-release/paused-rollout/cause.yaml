lesson: you-only-say-how-many
breaks:
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
  - kubectl rollout pause deployment/web
answer: {objects: [Deployment/web]}
clues:
  paused:
    - {of: Deployment/web, field: spec.paused}
    - {of: Deployment/web, status: DeploymentPaused}
    - {printed: paused deployment}
evidence: kubectl describe deployment web
shortest: [kubectl get replicasets, kubectl get pods, kubectl describe deployment web]
repair: [kubectl rollout resume deployment/web]
lazy:
  - {lines: [kubectl delete pods -l app=web], loses: restored}
