topic: workloads
level: easy
kind: build
minutes: 3
lab: {scenario: default, adds: ./apps.yaml, control_plane: 1}
choices:
  folder: [/gifts, /goods, /items]
healthy: [raffle, web]
may_break:
  replicas raffle: Only one tickets container may run.
checks:
  single:
    points: 1
    do: [wait 10s]
    expect: >-
      objects("Pod").filter(p, pod(p.metadata.name).ready && p.spec.containers.exists(c, c.image.contains("tickets"))).size() == 1
    within: 10s
    near:
      in-web: deployment("web").images.exists(i, i.contains("tickets"))
      several: deployment("raffle").replicas > 1 && deployment("raffle").images.exists(i, i.contains("tickets"))
  shared:
    points: 1
    do: [wait 5s]
    expect: file("raffle", "{folder}/prize.txt", "page").contains("bicycle")
    within: 10s
    near:
      apart: '!deployment("raffle").images.exists(i, i.contains("tickets"))'
      path: '["/shared", "/prizes"].exists(each, file("raffle", each + "/prize.txt", "page") != "")'
result:
  checks: [single]
  measure: objects("Pod").filter(p, p.spec.containers.exists(c, c.image.contains("tickets"))).size()
  better: lower
solution:
  - &remove >-
    kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
  - &add >-
    kubectl patch deployment raffle --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/-",
    "value":{"name":"tickets","image":"ghcr.io/shop/tickets:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}}]'
  - &one kubectl scale deployment raffle --replicas=1
  - &mount >-
    kubectl patch deployment raffle --type=json
    -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"{folder}"}]'
also:
  - - *one
    - *remove
    - >-
      kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[
      {"name":"page","volumeMounts":[{"name":"shared","mountPath":"{folder}"}]},
      {"name":"tickets","image":"ghcr.io/shop/tickets:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}]}}}}'
partial:
  two-replicas:
    earns: [shared]
    do: [*remove, *add, *mount]
    says: {single: several}
  left-in-web:
    earns: []
    do: [*one, *mount]
    says: {single: in-web, shared: apart}
  the-same-path:
    earns: [single]
    do: [*remove, *add, *one]
    says: {shared: path}
