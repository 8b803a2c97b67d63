lesson: set-requests-and-limits
choices:
  cpu: ["4", "400"]
breaks:
  - >-
    kubectl patch deployment web -p
    '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"shop.local/v2/web:2.1","resources":{"requests":{"cpu":"{cpu}"}}}]}}}}'
answer: {objects: [Deployment/web]}
clues:
  event: [{of: Deployment/web, event: Insufficient cpu}]
  request: [{of: Deployment/web, field: "spec.template.spec.containers[0].resources.requests.cpu"}]
evidence: kubectl describe pods -l app=web --show-events
shortest: [kubectl get pods, kubectl get events --field-selector type=Warning, kubectl describe deployment web]
repair: [kubectl set resources deployment/web --requests=cpu=400m]
also: [[kubectl rollout undo deployment/web, kubectl set image deployment/web web=shop.local/v2/web:2.1]]
lazy:
  - {lines: [kubectl delete pods -l app=web], loses: restored}
  - lines:
      - >-
        kubectl patch deployment web --type=json -p
        '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/requests/cpu"}]'
    loses: intact
