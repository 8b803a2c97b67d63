topic: workloads
level: easy
kind: build
minutes: 3
lab: {scenario: default, adds: ./apps.yaml, control_plane: 1}
choices:
  count: ["2", "3"]
healthy: [raffle]
may_break:
  deleted Deployment/prize: Its container moves into the raffle's pod.
checks:
  shared:
    points: 1
    do: [wait 5s]
    expect: file("raffle", "/prizes/prize.txt", "page").contains("bicycle")
    within: 10s
    near:
      apart: '!deployment("raffle").images.exists(i, i.contains("prize"))'
  reached:
    points: 1
    expect: >-
      object("ConfigMap", "tickets").data.page != ""
      && request("http://" + object("ConfigMap", "tickets").data.page + ":8080/",
      deployment("tickets").exists ? "tickets" : "raffle").body.contains("Welcome")
    within: 10s
    near:
      local: 'deployment("tickets").exists && object("ConfigMap", "tickets").data.page == "localhost"'
      by-name: 'object("ConfigMap", "tickets").data.page == "page"'
      replaced: >-
        object("ConfigMap", "tickets").data.page.startsWith("10.")
        && !pods("raffle").exists(p, p.ip == object("ConfigMap", "tickets").data.page)
  single:
    do:
      - kubectl scale deployment raffle --replicas={count}
      - kubectl rollout status deployment raffle --timeout=90s
      # A copy is ready before its tickets container listens.
      - wait 10s
      - >-
        for pod in $(kubectl get pods -o name);
        do kubectl exec $pod -c tickets -- curl -s "localhost:9000/?n=[1-3]"; done
      - wait 5s
    expect: >-
      deployment("raffle").ready == {count}
      && objects("Pod").filter(p, log(p.metadata.name, "tickets").contains("ticket 3")).size() == 1
    within: 5s
    near:
      copied: deployment("raffle").images.exists(i, i.contains("tickets"))
result:
  checks: [single]
  measure: objects("Pod").filter(p, log(p.metadata.name, "tickets").contains("ticket 3")).size()
solution:
  - &out >-
    kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"tickets","$patch":"delete"}]}}}}'
  - &own kubectl create deployment tickets --image=ghcr.io/shop/tickets:1.0
  - &in >-
    kubectl patch deployment raffle -p '{"spec":{"template":{"spec":{"containers":[{"name":"prize","image":"ghcr.io/shop/prize:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}]}}}}'
  - &delete kubectl delete deployment prize
  - &wait kubectl rollout status deployment raffle --timeout=60s
  - &find IP=$(kubectl get pods -l app=raffle -o 'jsonpath={.items[0].status.podIP}')
  - &address 'kubectl patch configmap tickets -p "{\"data\":{\"page\":\"$IP\"}}"'
also:
  - - *own
    - >-
      kubectl patch deployment raffle --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/1",
      "value":{"name":"prize","image":"ghcr.io/shop/prize:1.0","volumeMounts":[{"name":"shared","mountPath":"/shared"}]}}]'
    - kubectl expose deployment raffle --port=8080
    - >-
      kubectl patch configmap tickets -p '{"data":{"page":"raffle"}}'
partial:
  all-together:
    earns: []
    do:
      - *in
      - *delete
      - &local >-
        kubectl patch configmap tickets -p '{"data":{"page":"localhost"}}'
    says: {single: copied}
  all-apart:
    earns: [reached]
    do: [*out, *own, *wait, *find, *address]
    says: {shared: apart}
  still-local:
    earns: [shared]
    do:
      - *out
      - *own
      - *in
      - *delete
      - *local
    says: {reached: local}
  by-name:
    earns: [shared]
    do:
      - *out
      - *own
      - *in
      - *delete
      - >-
        kubectl patch configmap tickets -p '{"data":{"page":"page"}}'
    says: {reached: by-name}
  too-early:
    earns: [shared]
    do: [*find, *address, *out, *own, *in, *delete]
    says: {reached: replaced}
