lesson: it-scales-itself
breaks:
  - >-
    kubectl patch hpa cart -p '{"spec":{"scaleTargetRef":{"name":"web"}}}'
  - wait 40s
  - kubectl scale deployment web --replicas=8
remains: object("HorizontalPodAutoscaler", "cart").spec.scaleTargetRef.name == "web"
answer: {objects: [HorizontalPodAutoscaler/cart]}
clues:
  target: [{of: HorizontalPodAutoscaler/cart, field: spec.scaleTargetRef.name}]
evidence: kubectl get hpa
shortest:
  - kubectl describe deployment web
  - kubectl get hpa
repair:
  - >-
    kubectl patch hpa cart -p '{"spec":{"scaleTargetRef":{"name":"cart"}}}'
  - kubectl scale deployment web --replicas=8
lazy:
  - {lines: [kubectl scale deployment web --replicas=8], loses: restored}
  - {lines: [kubectl delete hpa cart, kubectl scale deployment web --replicas=8], loses: intact}
