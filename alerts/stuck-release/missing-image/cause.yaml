lesson: debug-a-pod
choices:
  image: ["shop.local/v2/web:v2.1", "shop.local/v2/wbe:2.1", "shop.locl/v2/web:2.1"]
breaks: ["kubectl set image deployment/web web={image}"]
answer: {objects: [Deployment/web]}
clues:
  status:
    - {of: Deployment/web, status: ImagePullBackOff}
    - {of: Deployment/web, status: ErrImagePull}
  image:
    - {of: Deployment/web, field: "spec.template.spec.containers[0].image"}
    - {of: Deployment/web, event: 'image "{image}"'}
evidence: kubectl describe pods -l app=web --show-events
shortest: [kubectl get pods, kubectl get events --field-selector type=Warning]
repair: [kubectl set image deployment/web web=shop.local/v2/web:2.1]
lazy:
  - {lines: [kubectl rollout undo deployment/web], loses: restored}
  - {lines: [kubectl rollout restart deployment/web], loses: restored}
