topic: workloads
level: easy
kind: build
minutes: 3
lab: {scenario: default, adds: ./apps.yaml, control_plane: 1}
choices:
  count: ["2", "3"]
healthy: [raffle]
may_break:
  replicas raffle: The task is to scale it.
  deleted Deployment/prize: Its container moves into the raffle's pod.
checks:
  scaled:
    points: 1
    expect: deployment("raffle").ready >= {count} && deployment("raffle").images.exists(i, i.contains("page"))
    within: 30s
  single:
    do: [wait 10s]
    expect: >-
      objects("Pod").filter(p, pod(p.metadata.name).ready && p.spec.containers.exists(c, c.image.contains("tickets"))).size() == 1
    within: 30s
    near:
      copied: deployment("raffle").replicas > 1 && deployment("raffle").images.exists(i, i.contains("tickets"))
  shared:
    points: 1
    do: [wait 5s]
    expect: file("raffle", "/prizes/prize.txt", "page").contains("bicycle")
    within: 10s
    near:
      apart: '!deployment("raffle").images.exists(i, i.contains("prize"))'
result:
  checks: [shared]
  measure: pods("raffle").filter(p, file(p.name, "/prizes/prize.txt", "page") != "").size()
  better: higher
solution:
  - &out >-
    kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"tickets","$patch":"delete"}]}}}}'
  - &own kubectl create deployment tickets --image=ghcr.io/shop/tickets:1.0
  - &in >-
    kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"prize","image":"ghcr.io/shop/prize:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}]}}}}'
  - &delete kubectl delete deployment prize
  - &scale kubectl scale deployment raffle --replicas={count}
also:
  - - *own
    - *scale
    - >-
      kubectl patch deployment raffle --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/1",
      "value":{"name":"prize","image":"ghcr.io/shop/prize:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}}]'
partial:
  all-together:
    earns: []
    do: [*in, *delete, *scale]
    says: {single: copied}
  all-apart:
    earns: [scaled]
    do: [*out, *own, *scale]
    says: {shared: apart}
