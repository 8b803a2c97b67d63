lesson: one-name-for-many
easy: true
choices:
  label: [pya, payment, payments]
breaks: ["kubectl set selector service pay app={label}"]
answer: {objects: [Service/pay]}
clues:
  selector: [{of: Service/pay, field: spec.selector}]
signs: [{of: Deployment/web, log: cannot reach pay}]
evidence: kubectl describe service pay
shortest: [kubectl get pods --show-labels, kubectl describe service pay]
repair: [kubectl set selector service pay app=pay]
also:
  - [kubectl delete service pay, kubectl expose deployment pay --port=80 --target-port=8080]
lazy:
  - {lines: [kubectl rollout restart deployment/pay], loses: restored}
