lesson: who-can-read-a-secret
breaks:
  # This is what `echo open-sesame | base64` prints.
  - >-
    kubectl patch secret web-login -p '{"data":{"password":"b3Blbi1zZXNhbWUK"}}'
  - wait 2m
  - kubectl set image deployment/web web=shop.local/v2/web:2.1
answer: {objects: [Secret/web-login]}
clues:
  log: [{printed: password authentication failed}]
  length: [{of: Secret/web-login, field: data.password}]
evidence: kubectl describe secrets
shortest: [kubectl logs deploy/web --tail=5, kubectl describe deployment web, kubectl describe secrets]
repair:
  - >-
    kubectl patch secret web-login -p '{"stringData":{"password":"open-sesame"}}'
  - kubectl rollout restart deployment/web
also:
  - - >-
      kubectl patch deployment web -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","env":[{"name":"DB_PASSWORD","valueFrom":{"secretKeyRef":{"name":"db","key":"password"}}}]}]}}}}'
lazy:
  - {lines: [kubectl rollout undo deployment/web], loses: restored}
  - lines:
      - >-
        kubectl patch secret web-login -p '{"stringData":{"password":"open-sesame"}}'
    loses: restored
