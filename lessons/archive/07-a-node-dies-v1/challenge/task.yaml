topic: cluster
level: easy
kind: build
minutes: 4
lab: {scenario: default, control_plane: 1}
# Detection takes about 50 seconds, and a new pod needs about 30 more. So one stop of the slider suits each case.
cases:
  - {glitch: "90", deadline: "160", toleration: "60"}
  - {glitch: "140", deadline: "220", toleration: "120"}
  - {glitch: "200", deadline: "280", toleration: "180"}
choices:
  before:
    - >-
      kubectl patch deployment pay -p '{"spec":{"template":{"spec":{"tolerations":[
      {"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":
  after: ["}]}}}}'"]
checks:
  serving:
    points: 1
    # This powers off the worker with the most pay pods, which is the worst case.
    do: [power-off pod/pay, wait 60s]
    # Losing an ingress controller costs up to two seconds of requests, whatever the app does.
    expect: answers("pay") && failed("pay") < 100
    within: 1s
    near:
      alone: deployment("pay").replicas == 1
      together: pods("pay").size() > 1 && pods("pay").all(p, p.node == pods("pay")[0].node)
    values: {lost: 'failed("pay")'}
  replaced:
    points: 1
    do: [power-off pod/pay, "wait {deadline}s"]
    expect: pods("pay").filter(p, p.ready && machine(p.node).on).size() >= deployment("pay").replicas
    within: 1s
    near:
      waiting: pods("pay").exists(p, !machine(p.node).on && p.status != "Terminating")
  patient:
    do: [power-off pod/pay, "wait {glitch}s"]
    expect: pods("pay").all(p, p.age >= seconds())
    within: 1s
    near:
      evicted: pods("pay").exists(p, p.age < seconds())
  budget:
    expect: deployment("pay").replicas <= 3
    within: 1s
    values: {count: 'deployment("pay").replicas'}
solution:
  - "{before}{toleration}{after}"
  - kubectl scale deployment pay --replicas=2
also:
  - [kubectl scale deployment pay --replicas=3, wait 1m, "{before}{toleration}{after}"]
partial:
  only-a-shorter-wait:
    earns: [replaced]
    do: ["{before}{toleration}{after}"]
    says: {serving: alone}
  only-more-pods:
    earns: [serving]
    do: [kubectl scale deployment pay --replicas=2]
    says: {replaced: waiting}
  the-shortest-wait:
    earns: []
    do: ["{before}10{after}", kubectl scale deployment pay --replicas=2]
    says: {patient: evicted}
