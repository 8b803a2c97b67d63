lesson: one-name-for-many
breaks:
  - kubectl set selector service cart team=checkout
  - wait 50s
  - kubectl scale deployment pay --replicas=1
answer:
  objects: [Service/cart]
  others: [{objects: [Deployment/pay]}]
clues:
  selector: [{of: Service/cart, field: spec.selector}]
  replicas: [{of: Deployment/pay, field: spec.replicas}]
evidence: kubectl describe service cart
shortest: [kubectl describe service cart, kubectl get pods --show-labels, kubectl get deployments]
repair: [kubectl set selector service cart app=cart, kubectl scale deployment pay --replicas=2]
lazy:
  - {lines: [kubectl set selector service cart app=cart], loses: restored}
  - {lines: [kubectl scale deployment pay --replicas=2], loses: restored}
