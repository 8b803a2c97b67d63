lesson: set-requests-and-limits
cured_blindly: true
cases:
  - {app: web, limit: 48Mi}
  - {app: pay, limit: 40Mi}
breaks: ["kubectl set resources deployment/{app} --requests=memory={limit} --limits=memory={limit}"]
answer: {objects: ["Deployment/{app}"]}
clues:
  killed: [{of: "Deployment/{app}", status: OOMKilled}]
  limit: [{of: "Deployment/{app}", field: "spec.template.spec.containers[0].resources.limits.memory"}]
evidence: kubectl describe pods -l app={app} --show-events
shortest: [kubectl get pods, "kubectl describe pods -l app={app} --show-events"]
repair: ["kubectl set resources deployment/{app} --limits=memory=256Mi"]
also:
  - ["kubectl rollout undo deployment/{app}"]
  # The LimitRange's default takes its place.
  - - >-
      kubectl patch deployment {app} --type=json -p
      '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
lazy:
  - {lines: ["kubectl rollout restart deployment/{app}"], loses: restored}
  - {lines: ["kubectl set resources deployment/{app} --limits=memory=100Gi"], loses: intact}
