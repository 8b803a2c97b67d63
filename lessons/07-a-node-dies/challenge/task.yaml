topic: cluster
level: easy
kind: build
minutes: 4
lab: {scenario: default, control_plane: 1}
files: [pay.yaml]
# Detection takes 40 to 55 seconds, and a new pod needs about 30 more.
cases:
  - {glitch: "180", deadline: "245", toleration: "150", shortest: "135", best: "205"}
  - {glitch: "220", deadline: "285", toleration: "190", shortest: "175", best: "245"}
  - {glitch: "260", deadline: "325", toleration: "230", shortest: "215", best: "286"}
# Without this, the learner's `kubectl apply` would print a long warning.
setup: [kubectl apply set-last-applied -f pay.yaml --create-annotation]
# The time until a failure is detected depends on the worker's last heartbeat.
cycle: 10s
healthy: [pay]
checks:
  serving:
    points: 1
    # This powers off the worker with the most pay pods, which is the worst case.
    do: [power-off pod/pay, wait 60s]
    # Losing an ingress controller costs up to two seconds of requests, whatever the app does.
    # The shop gets 42 payments per second.
    expect: answers("pay") && failed("pay") <= 42 * 3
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
result:
  checks: [replaced]
  measure: failed("pay")
tradeoff:
  do: [power-off pod/pay]
  until: pods("pay").filter(p, p.ready && machine(p.node).on).size() >= deployment("pay").replicas
  measure: seconds()
  unit: seconds
  best: "{best}"
  # Workers send their heartbeats at different times.
  margin: 5
solution:
  - &edit "sed -i 's/Seconds: 300/Seconds: {toleration}/' pay.yaml"
  - &apply kubectl apply -f pay.yaml
  - &scale kubectl scale deployment pay --replicas=2
also:
  - [kubectl scale deployment pay --replicas=3, wait 1m, "sed -i 's/Seconds: 300/Seconds: {shortest}/' pay.yaml", *apply]
partial:
  only-a-shorter-wait:
    earns: [replaced]
    do: [*edit, *apply]
    says: {serving: alone}
  only-more-pods:
    earns: [serving]
    do: [*scale]
    says: {replaced: waiting}
  the-shortest-wait:
    earns: []
    do: ["sed -i 's/Seconds: 300/Seconds: 10/' pay.yaml", *apply, *scale]
    says: {patient: evicted}
  as-long-as-the-reboot:
    earns: [serving]
    do: ["sed -i 's/Seconds: 300/Seconds: {glitch}/' pay.yaml", *apply, *scale]
