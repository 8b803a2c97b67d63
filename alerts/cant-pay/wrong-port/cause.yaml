lesson: one-name-for-many
easy: true
choices:
  port: ["80", "3000", "9000"]
breaks:
  - >-
    kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":{port}}]}}'
answer: {objects: [Service/pay]}
clues:
  target:
    - {of: Service/pay, field: "spec.ports[0].targetPort"}
    - {of: Endpoints/pay, field: "subsets[0].ports[0].port"}
    - {of: EndpointSlice/pay, field: "ports[0].port"}
    - {of: Service/pay, printed: "Endpoints ... :{port}"}
  listening:
    - {of: Deployment/pay, field: "spec.template.spec.containers[0].ports[0].containerPort"}
    - {of: Deployment/pay, log: "listening on :8080"}
signs: [{of: Deployment/web, log: cannot reach pay}]
evidence: kubectl describe service pay
shortest: [kubectl get pods, kubectl describe service pay, kubectl describe deployment pay]
repair:
  - >-
    kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
also:
  - [kubectl delete service pay, kubectl expose deployment pay --port=80 --target-port=8080]
lazy:
  - {lines: [kubectl rollout restart deployment/pay], loses: restored}
