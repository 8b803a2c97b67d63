lesson: drain-a-node
breaks:
  - kubectl cordon worker-1 worker-2 worker-3
  - wait 40s
  - kubectl scale deployment web --replicas=8
answer: {objects: [Node/worker-1, Node/worker-2, Node/worker-3]}
clues:
  cordoned:
    - {of: Node/worker-1, field: spec.unschedulable}
    - {of: Node/worker-2, field: spec.unschedulable}
    - {of: Node/worker-3, field: spec.unschedulable}
    - {of: Deployment/web, event: "node(s) were unschedulable"}
evidence: kubectl get nodes
shortest:
  - kubectl get pods
  - kubectl get nodes
repair:
  - kubectl uncordon worker-1
  - kubectl uncordon worker-2
  - kubectl uncordon worker-3
lazy:
  - {lines: [kubectl rollout restart deployment/web], loses: restored}
  - {lines: [kubectl uncordon worker-1], loses: intact}
