lesson: probe-a-container
cured_blindly: true
cases:
  - {app: cart, path: /healthz, port: "8081", error: 'connection refused'}
  - {app: pay, path: /health, port: "8080", error: 'statuscode: 404'}
  - {app: web, path: /healthz, port: "80", error: 'connection refused'}
breaks:
  - >-
    kubectl patch deployment {app} --type=json -p
    '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/httpGet","value":{"path":"{path}","port":{port}}}]'
  - wait 20s
  # An innocent release follows, so the previous revision has the same probe.
  - kubectl set image deployment/{app} {app}=shop.local/v2/{app}:2.1
answer: {objects: ["Deployment/{app}"]}
clues:
  probe: [{of: "Deployment/{app}", field: "spec.template.spec.containers[0].livenessProbe.httpGet"}]
  failure: [{of: "Deployment/{app}", event: "Liveness probe failed: ... {error}"}]
evidence: kubectl describe pods -l app={app} --show-events
shortest: [kubectl get pods, "kubectl describe pods -l app={app} --show-events"]
repair:
  - >-
    kubectl patch deployment {app} --type=json -p
    '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe/httpGet","value":{"path":"/healthz","port":8080}}]'
also: [["kubectl rollout undo deployment/{app} --to-revision=1"]]
lazy:
  - {lines: ["kubectl rollout undo deployment/{app}"], loses: restored}
  - lines:
      - >-
        kubectl patch deployment {app} --type=json -p
        '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
    loses: intact
