topic: cluster
level: easy
kind: build
minutes: 5
lab: {scenario: default, adds: ./lab.yaml}
cases:
  - {rush: "760", pods: "4", extra: "2", workers: "3", budget: "210"}
  - {rush: "1140", pods: "6", extra: "4", workers: "4", budget: "280"}
files: [spare.yaml]
setup: [kubectl apply -f spare.yaml]
healthy: [web, cart, "spare?"]
may_break:
  worker: The autoscaler adds and removes workers.
checks:
  # The quiet wait lets the autoscalers undo any scaling that was done by hand.
  web:
    points: 2
    do: [&web load 200/s http://shop.local/, &cart load 200/s http://shop.local/cart, &wait wait 17m, "load {rush}/s http://shop.local/", wait 2m]
    expect: &served answers("web") && answers("cart")
    within: 1s
    near:
      no-request: pods("spare").exists(p, p.reserved == 0)
      equal: objects("Pod", "app=spare").exists(p, !has(p.spec.priority) || p.spec.priority >= 0)
      ignored: objects("Pod", "app=spare").exists(p, p.spec.priority < -10)
  cart:
    points: 2
    do: [*web, *cart, *wait, "load {rush}/s http://shop.local/cart", wait 2m]
    expect: *served
    within: 1s
  cost:
    do: [*web, *cart, *wait]
    expect: machines("worker").size() <= {workers}
    within: 1s
    values: {bill: machines("worker").size() * 70}
  same:
    unchanged:
      - '["web", "cart"].map(n, object("Deployment", n).spec.template.spec.containers)'
result:
  checks: [web]
  measure: failed("shop.local/")
solution:
  - "sed -i 's/replicas: 0/replicas: {extra}/' spare.yaml"
  - |
    cat >> spare.yaml <<EOF
              resources:
                requests: {cpu: 800m}
          priorityClassName: filler
    EOF
  - kubectl apply -f spare.yaml
also:
  - - &size kubectl set resources deployment spare --requests=cpu=800m
    - kubectl scale deployment spare --replicas={extra}
    - wait 5m
    - kubectl -n kube-system patch configmap cluster-autoscaler -p '{"data":{"min-nodes":"{workers}"}}'
    - kubectl delete deployment spare
partial:
  no-priority:
    earns: []
    says: {web: equal}
    do: [*size, "kubectl scale deployment spare --replicas={extra}"]
  lowest-priority:
    earns: []
    says: {web: ignored}
    do:
      - *size
      - kubectl patch deployment spare -p '{"spec":{"replicas":{extra},"template":{"spec":{"priorityClassName":"batch"}}}}'
  both-at-peak:
    earns: []
    do:
      - kubectl patch hpa web -p '{"spec":{"minReplicas":{pods}}}'
      - kubectl patch hpa cart -p '{"spec":{"minReplicas":{pods}}}'
