lesson: set-requests-and-limits
cured_blindly: true
breaks:
  - kubectl set resources deployment/cart --limits=cpu=200m
  - wait 1m
  - kubectl set image deployment/cart cart=shop.local/v2/cart:2.1
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
relapse: {after: [load 135/s http://shop.local/], within: 1m}
remains: object("Deployment", "cart").spec.template.spec.containers[0].resources.limits.cpu == "200m"
answer: {objects: [Deployment/cart]}
clues:
  limit: [{of: Deployment/cart, field: "spec.template.spec.containers[0].resources.limits.cpu"}]
signs: [{of: Deployment/cart, by: top, printed: "#m", at_least: 180}]
evidence: kubectl describe deployment cart
shortest: [kubectl top pods, kubectl describe deployment cart]
repair: [kubectl set resources deployment/cart --limits=cpu=500m]
also:
  - - >-
      kubectl patch deployment cart --type=json -p
      '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits/cpu"}]'
lazy:
  - {lines: [kubectl scale deployment cart --replicas=3], loses: fixed}
  - {lines: [kubectl rollout undo deployment/web], loses: restored}
