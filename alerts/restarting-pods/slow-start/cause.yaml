lesson: probe-a-container
choices:
  delay: [50s, 60s]
breaks:
  - >-
    kubectl patch configmap pay -p '{"data":{"STARTUP_DELAY":"{delay}"}}'
  - wait 1m
  - kubectl set image deployment/pay pay=shop.local/v2/pay:2.1
answer: {objects: [Deployment/pay, ConfigMap/pay]}
clues:
  log:
    - {of: Deployment/pay, log: "warming up for {delay}"}
    - {of: ConfigMap/pay, field: data.STARTUP_DELAY}
  killed:
    - {of: Deployment/pay, event: failed liveness probe}
    - {of: Deployment/pay, event: Liveness probe failed}
evidence: kubectl logs deploy/pay --previous
shortest: [kubectl get pods, kubectl describe pods -l app=pay --show-events, kubectl logs deploy/pay --previous]
repair:
  - >-
    kubectl patch deployment pay --type=json -p
    '[{"op":"add","path":"/spec/template/spec/containers/0/startupProbe","value":{"httpGet":{"path":"/healthz","port":8080},"failureThreshold":30}}]'
also:
  - - >-
      kubectl patch configmap pay -p '{"data":{"STARTUP_DELAY":"5s"}}'
  - - >-
      kubectl patch deployment pay -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"pay","livenessProbe":{"initialDelaySeconds":90}}]}}}}'
lazy:
  - {lines: [kubectl rollout undo deployment/pay], loses: restored}
  - lines:
      - >-
        kubectl patch deployment pay --type=json -p
        '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
    loses: intact
