lesson: place-pods-on-nodes
# Each toleration gets one part of the taint wrong.
cases:
  - {key: dedicated, value: web, effect: NoSchedule}
  - {key: dedicated, value: shop, effect: NoExecute}
  - {key: reserved, value: shop, effect: NoSchedule}
breaks:
  - kubectl label nodes worker-2 worker-3 pool=shop
  - kubectl taint nodes -l pool=shop dedicated=shop:NoSchedule
  - wait 1m
  - >-
    kubectl patch deployment web -p
    '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"shop.local/v2/web:2.1"}],"nodeSelector":{"pool":"shop"},"tolerations":[{"key":"{key}","value":"{value}","effect":"{effect}"}]}}}}'
answer: {objects: [Deployment/web, Node/worker-2, Node/worker-3]}
intact:
  reserved: >-
    objects("Node", "pool=shop").all(n, "dedicated" in fieldValues("Node", n.metadata.name, "spec.taints[*].key"))
clues:
  taint:
    - {of: Node/worker-2, field: "spec.taints[0]"}
    - {of: Node/worker-3, field: "spec.taints[0]"}
    - {of: Deployment/web, event: "dedicated: shop"}
  toleration: [{of: Deployment/web, field: "spec.template.spec.tolerations[0]"}]
evidence: kubectl describe pods -l app=web --show-events
shortest: [kubectl get pods, kubectl describe pods -l app=web --show-events, kubectl describe node worker-2]
may_break:
  worker worker-2: It was reserved on purpose.
  worker worker-3: It was reserved on purpose.
repair:
  - >-
    kubectl patch deployment web -p
    '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"shop","effect":"NoSchedule"}]}}}}'
also:
  - - >-
      kubectl patch deployment web -p
      '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}]}}}}'
lazy:
  - {lines: [kubectl taint nodes -l pool=shop dedicated-], loses: intact}
