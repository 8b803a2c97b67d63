lesson: one-name-for-many
breaks: [kubectl scale deployment coredns -n kube-system --replicas=0]
shows: failing("shop.local/orders") > 0
answer: {objects: [Deployment/kube-system/coredns]}
clues:
  log:
    - {printed: lookup ... i/o timeout}
    - {printed: no servers could be reached}
  replicas: [{of: Deployment/kube-system/coredns, field: spec.replicas}]
evidence: kubectl get deployments -n kube-system
shortest: [kubectl logs deploy/web --tail=5, kubectl get pods, kubectl get deployments -n kube-system]
repair: [kubectl scale deployment coredns -n kube-system --replicas=2]
lazy:
  - {lines: [kubectl rollout restart deployment/web], loses: restored}
  - {lines: [kubectl scale deployment coredns -n kube-system --replicas=1], loses: intact}
