lesson: grant-permissions
choices:
  user: [jun, mina]
breaks:
  - >-
    kubectl patch rolebinding deployers --type=json -p
    '[{"op":"add","path":"/subjects/-","value":{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"{user}"}}]'
  - wait 2m
  - kubectl annotate deployment pay scaled-by='test-cleanup.sh, run by {user}' --as {user}
  - kubectl scale deployment pay --replicas=0 --as {user}
answer: {objects: [Deployment/pay, RoleBinding/deployers]}
clues:
  replicas: [{of: Deployment/pay, field: spec.replicas}]
  script: [{of: Deployment/pay, field: metadata.annotations.scaled-by}]
  binding: [{of: RoleBinding/deployers, field: 'subjects[?(@.name=="{user}")].name'}]
signs: [{of: Deployment/web, log: cannot reach pay}]
evidence: kubectl describe deployment pay
shortest: [kubectl get deployments, kubectl describe deployment pay, kubectl get rolebindings -o wide]
repair:
  - kubectl scale deployment pay --replicas=2
  - >-
    kubectl patch rolebinding deployers --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
also:
  - - kubectl delete rolebinding deployers
    - kubectl create rolebinding deployers --clusterrole=edit --user=ci
    - kubectl scale deployment pay --replicas=3
lazy:
  - {lines: [kubectl scale deployment pay --replicas=2], loses: intact}
  - {lines: [kubectl scale deployment pay --replicas=2, kubectl delete rolebinding deployers], loses: intact}
  - {lines: [kubectl rollout undo deployment/pay], loses: restored}
