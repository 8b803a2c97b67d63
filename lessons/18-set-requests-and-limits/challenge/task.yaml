topic: configuration
level: easy
kind: repair
minutes: 4
lab: {scenario: default, adds: ./lab.yaml, control_plane: 1}
choices:
  app: [cart, pay]
cases:
  - {extra: 200Mi, peak: 264Mi, best: "264"}
  - {extra: 300Mi, peak: 364Mi, best: "364"}
files: [app.yaml]
setup:
  - kubectl apply -f app.yaml
shows: deployment("{app}").ready == 2
healthy: ["{app}"]
checks:
  fits:
    points: 1
    expect: deployment("{app}").ready >= 3 && pods("{app}").all(p, p.ready)
    within: 10s
    near:
      pending: &pending pods("{app}").exists(p, p.node == "")
  peak:
    points: 1
    do: ["leak {app} {extra}", wait 10s]
    expect: >-
      deployment("{app}").ready > 0 && pods("{app}").all(p, p.ready && p.restarts == 0)
      && objects("Pod", "app={app}").all(p, quantity(p.spec.containers[0].resources.requests.memory) >= quantity("{peak}"))
    within: 1s
    near:
      pending: *pending
      killed: &killed pods("{app}").exists(p, p.lastReason == "OOMKilled")
    untested: [pending]
  thrifty:
    points: 1
    expect: >-
      object("Deployment", "{app}").spec.template.spec.containers.all(c,
      quantity(c.resources.requests.memory) <= quantity("{peak}") + quantity("150Mi"))
    within: 1s
  leak:
    points: 1
    do: ["leak {app} 637Mi", wait 5s]
    expect: *killed
    within: 5s
result:
  checks: [fits]
  measure: objects("Pod", "app={app}").map(p, double(quantity(p.spec.containers[0].resources.requests.memory)) / 1048576.0)
  unit: mebibytes
tradeoff:
  checks: [fits]
  measure: object("Deployment", "{app}").spec.template.spec.containers.map(c, double(quantity(c.resources.requests.memory)) / 1048576.0)
  unit: mebibytes
  best: "{best}"
solution:
  - sed -i 's/1200Mi/400Mi/' app.yaml
  - |-
    cat >> app.yaml <<EOF
                limits:
                  memory: 512Mi
    EOF
  - kubectl apply -f app.yaml
also:
  - ["kubectl set resources deploy/{app} --requests=memory={peak} --limits=memory=700Mi"]
partial:
  sized-for-now:
    earns: [fits, thrifty, leak]
    do: ["kubectl set resources deploy/{app} --requests=memory=128Mi --limits=memory=256Mi"]
    says: {peak: killed}
  the-limit-as-the-request:
    earns: [fits, peak, leak]
    do: ["kubectl set resources deploy/{app} --requests=memory=700Mi --limits=memory=700Mi"]
  tiny-request-huge-limit:
    earns: [fits, thrifty]
    do: ["kubectl set resources deploy/{app} --requests=memory=1Mi --limits=memory=8Gi"]
